// Checks a payload against a stored JSON Schema, with the producer's rules for numbers and patterns.
import { createContext, Script } from 'node:vm';
import { Ajv2020, type AnySchema } from 'ajv/dist/2020.js';
import { canonical, isExact } from './json.js';

const PATTERN_MS = 2000;
/** The producer refuses longer numbers. */
const NUMBER_DIGITS = 400;

const BOUNDS: Record<string, [string, (value: bigint, bound: bigint) => boolean]> = {
  minimum: ['at least', (value, bound) => value >= bound],
  maximum: ['at most', (value, bound) => value <= bound],
  exclusiveMinimum: ['above', (value, bound) => value > bound],
  exclusiveMaximum: ['below', (value, bound) => value < bound],
  multipleOf: ['a multiple of', (value, bound) => value % bound === 0n],
};

const POSIX_CLASSES: Record<string, string> = {
  alnum: '0-9A-Za-z', alpha: 'A-Za-z', ascii: '\\x00-\\x7f', blank: '\\t ', cntrl: '\\x00-\\x1f\\x7f', digit: '0-9', graph: '!-~',
  lower: 'a-z', print: ' -~', punct: '!-/:-@[-`{-~', space: '\\t-\\r ', upper: 'A-Z', word: '\\w', xdigit: '0-9A-Fa-f',
};

/** Replaces each number that a double cannot hold by a double that stands for it, and is an integer only if it is one. */
class Numbers {
  constructor(readonly standIns = new Map<string, number>(), readonly texts = new Map<number, string>()) {}

  parse(json: string): unknown {
    return JSON.parse(json, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
      (typeof value !== 'number' || isExact(source) ? value : this.#standIn(canonical(source))));
  }

  copy(): Numbers {
    return new Numbers(new Map(this.standIns), new Map(this.texts));
  }

  /** Returns a number times 10 to the power of NUMBER_DIGITS. */
  scaled(value: number): bigint {
    const [digits = '', exponent] = (this.texts.get(value) ?? canonical(String(value))).split('e');
    return BigInt(digits) * 10n ** BigInt(NUMBER_DIGITS + Number(exponent));
  }

  #standIn(text: string): number {
    const exponent = Number(text.split('e')[1]);
    if (Math.abs(exponent) > NUMBER_DIGITS) throw new RangeError(`a number has more than ${NUMBER_DIGITS} digits`);
    const standIn = this.standIns.get(text) ?? (this.standIns.size + Math.PI) * (exponent < 0 ? 1e-290 : 1e290);
    this.standIns.set(text, standIn);
    this.texts.set(standIn, text);
    return standIn;
  }
}

/** Returns how a payload violates the schema, or undefined if it is valid. */
export type Check = (payload: string) => string | undefined;

/** An unknown kind or version is left to the producer. */
export function compile(definition: string, kind: string, version: number): Check {
  const numbers = new Numbers();
  const schema: AnySchema | undefined = Object(numbers.parse(definition)).events?.[kind.slice(kind.indexOf('.') + 1)]?.[version];
  if (schema === undefined) return () => undefined;
  const text = JSON.stringify(schema);
  const misread = /"(\$dynamicRef|unevaluatedItems)":/.exec(text) ?? (text.includes('"if":') && /"(unevaluatedProperties)":/.exec(text));
  if (misread) throw new Error(`it misreads ${misread[1]}`);
  const validate = validator(numbers).compile(schema);
  const check: Check = payload => {
    const own = numbers.copy();
    if (validate.call(own, own.parse(payload))) return undefined;
    return validate.errors?.slice(0, 5).map(({ instancePath, message, params }) =>
      `/payload${instancePath}: ${message} ${params.additionalProperty ?? params.unevaluatedProperty ?? ''}`.trim().slice(0, 300)).join('; ');
  };
  const limited = /"pattern(Properties)?":/.test(text) ? withTimeout(check) : check;
  return payload => {
    try {
      return limited(payload);
    } catch (error) {
      return `/payload cannot be validated: ${(error as Error).message}`;
    }
  };
}

function validator(numbers: Numbers): Ajv2020 {
  const ajv = new Ajv2020({
    strict: false, validateFormats: false, validateSchema: false, meta: false, logger: false, ownProperties: true,
    passContext: true, code: { regExp: Object.assign(translated, { code: 'translated' }) },
  });
  for (const [keyword, [rule, holds]] of Object.entries(BOUNDS)) {
    ajv.removeKeyword(keyword).addKeyword({
      keyword, type: 'number', errors: false, error: { message: ({ schema }) => `must be ${rule} ${numbers.texts.get(schema) ?? schema}` },
      validate(this: Numbers, bound: number, value: number) {
        return holds(this.scaled(value), this.scaled(bound));
      },
    });
  }
  // Ajv's own search is quadratic.
  return ajv.removeKeyword('uniqueItems').addKeyword({
    keyword: 'uniqueItems', type: 'array', errors: false, error: { message: 'must not have duplicate items' },
    validate: (isWanted: boolean, items: unknown[]) =>
      !isWanted || new Set(items.map(item => JSON.stringify(item, sortedMembers))).size === items.length,
  });
}

function sortedMembers(_key: string, value: unknown): unknown {
  const isObject = value !== null && typeof value === 'object' && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
}

/** The producer's \s is ASCII, its dot matches all but a line feed, and it is lenient about escapes, braces and brackets. */
function translated(pattern: string): RegExp {
  const classes: Record<string, string> = { '\\s': '\\t\\n\\f\\r ', '\\S': '\\0-\\x08\\v\\x0e-\\x1f!-\\u{10ffff}' };
  const escape = (text: string): string => {
    if (/^\\p\{\w{3,}\}$/i.test(text) && !isValid(text)) return text.replace('{', '{Script=');
    return classes[text] ?? (/^\\[^\da-z]$/iu.test(text) ? `\\u{${text.codePointAt(1)?.toString(16)}}` : text);
  };
  const escapes = /\\[pPu]\{[^}]*\}|\\./gsu;
  const tokens = /\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]\\])*\]|\\[pPu]\{[^}]*\}|\\.|\{\d+(?:,\d*)?\}|[.{}\]]/gsu;
  return new RegExp(pattern.replace(tokens, token => {
    if (token.length === 1) return token === '.' ? '[^\\n]' : `\\${token}`;
    const source = token.replace(/^(\[\^?)\](?!$)/, '$1\\]').replace(/(?<=\\[dws]|.\[:[a-z]+:\])-(?!\])/gi, '\\-')
      .replace(/(?!^)\[:([a-z]+):\](?!$)/g, (all, name: string) => POSIX_CLASSES[name] ?? all).replace(escapes, escape);
    return token in classes ? `[${source}]` : source;
  }), 'u');
}

function isValid(pattern: string): boolean {
  try {
    return Boolean(new RegExp(pattern, 'u'));
  } catch {
    return false;
  }
}

/** A pattern can take exponential time in JavaScript, and only a script's timeout interrupts it. */
function withTimeout(check: Check): Check {
  const [script, context] = [new Script('check(payload)'), createContext({ check })];
  return payload => script.runInContext(Object.assign(context, { payload }), { timeout: PATTERN_MS });
}
