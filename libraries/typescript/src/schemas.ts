// Checks a payload against a stored JSON Schema, with the producer's rules for numbers and patterns.
import { createContext, Script } from 'node:vm';
import { Ajv2020, type AnySchema } from 'ajv/dist/2020.js';
import type { DataValidationCxt } from 'ajv/dist/types/index.js';

const PATTERN_MS = 2000;
/** The producer refuses longer numbers. */
const NUMBER_DIGITS = 400;

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const BOUND = /([{,]"(?:minimum|maximum|exclusiveMinimum|exclusiveMaximum|multipleOf)":)(-?[\d.]+)/g;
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

/** The payload again, with each number as its exact text after a #, and each string after a $. */
interface Exact { tree: unknown }

/** Returns how a payload violates the schema, or undefined if it is valid. */
export type Check = (payload: string) => string | undefined;

/** An unknown kind or version is left to the producer. */
export function compile(definition: string, kind: string, version: number): Check {
  // A bound that a double cannot hold is kept as text.
  const exact = definition.replace(BOUND, (all, key: string, text: string) => (text.length > 15 ? `${key}"${text}"` : all));
  const schema: AnySchema | undefined = JSON.parse(exact).events?.[kind.slice(kind.indexOf('.') + 1)]?.[version];
  if (schema === undefined) return () => undefined;
  const text = JSON.stringify(schema);
  const misread = /"(\$dynamicRef|unevaluatedItems)":/.exec(text) ?? (text.includes('"if":') && /"(unevaluatedProperties)":/.exec(text));
  if (misread) throw new Error(`it would refuse valid payloads because of ${misread[1]}`);
  const validate = validator().compile(schema);
  const check: Check = payload => {
    if (validate.call({ tree: exactTree(payload) }, JSON.parse(payload))) return undefined;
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

function validator(): Ajv2020 {
  const ajv = new Ajv2020({
    strict: false, validateFormats: false, validateSchema: false, meta: false, logger: false, ownProperties: true,
    passContext: true, code: { regExp: Object.assign(translated, { code: 'translated' }) },
  });
  for (const [keyword, [rule, holds]] of Object.entries(BOUNDS)) {
    ajv.removeKeyword(keyword).addKeyword({
      keyword, type: 'number', errors: false, error: { message: ({ schema }) => `must be ${rule} ${schema}` },
      validate(this: Exact, bound: number | string, _value: number, _schema: unknown, at?: DataValidationCxt) {
        return holds(scaled(String(find(this, at)).slice(1)), scaled(String(bound)));
      },
    });
  }
  return ajv.removeKeyword('uniqueItems').addKeyword({
    keyword: 'uniqueItems', type: 'array', errors: false, error: { message: 'must not have duplicate items' },
    validate(this: Exact, isWanted: boolean, items: unknown[], _schema: unknown, at?: DataValidationCxt) {
      return !isWanted || new Set((find(this, at) as unknown[]).map(item => JSON.stringify(item, canonical))).size === items.length;
    },
  });
}

function exactTree(payload: string): unknown {
  return JSON.parse(payload.replace(STRING_OR_NUMBER, token => (token[0] === '"' ? `"$${token.slice(1)}` : `"#${token}"`)));
}

function find({ tree }: Exact, at?: DataValidationCxt): unknown {
  return (at?.instancePath ?? '').split('/').slice(1).reduce((parent, step) => (
    Array.isArray(parent) ? parent[Number(step)] : Reflect.get(Object(parent), `$${step.replaceAll('~1', '/').replaceAll('~0', '~')}`)
  ), tree);
}

function canonical(_key: string, value: unknown): unknown {
  if (typeof value === 'string') return value[0] === '#' ? `#${scaled(value.slice(1)).toString(32)}` : value;
  const isObject = value !== null && typeof value === 'object' && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
}

/** Returns a number times 10 to the power of NUMBER_DIGITS. */
function scaled(text: string): bigint {
  const [, whole = '', fraction = '', exponent = '0'] = /^(-?\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text) ?? [];
  const shift = Number(exponent) - fraction.length;
  if (Math.abs(shift) > NUMBER_DIGITS) throw new RangeError(`a number has more than ${NUMBER_DIGITS} digits`);
  return BigInt(whole + fraction) * 10n ** BigInt(NUMBER_DIGITS + shift);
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
