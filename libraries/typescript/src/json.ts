// Converts payloads to JSON and back. A value that would not survive that is an error.
import { InorderError, InvalidRequest } from './errors.js';

const { rawJSON } = JSON as unknown as { rawJSON(text: string): object };
/** From here on, JavaScript writes a number with an exponent, so nobody takes it for an exact integer. */
const EXPONENT_FROM = 1e21;

/** Writes a `bigint` as a number, and leaves out a member that is `undefined`. */
export function encode(payload: object): string {
  try {
    return JSON.stringify(payload, function (this: Record<string, unknown>, key, value: unknown) {
      if (typeof value === 'bigint') return rawJSON(String(value));
      const isHeld = value === undefined ? !Array.isArray(this) : fitsJson(value) && survivesToJson(this[key], value);
      if (isHeld) return value;
      throw new InvalidRequest(`the payload has ${described(this[key])} at "${key}", which JSON cannot hold`);
    });
  } catch (cause) {
    throw cause instanceof InvalidRequest ? cause : new InvalidRequest(`the payload is not JSON: ${Object(cause).message}`, { cause });
  }
}

function fitsJson(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER || (Math.abs(value) >= EXPONENT_FROM && isFinite(value));
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Array.isArray(value)) return true;
  return tagOf(value) === 'Object' && !isQuery(value);
}

/** The `toJSON` of an invalid date returns null, and that of a Buffer an object that nothing turns into bytes again. */
function survivesToJson(original: unknown, value: unknown): boolean {
  return original === value || (value !== null && !ArrayBuffer.isView(original) && !isQuery(original));
}

function isQuery(value: unknown): boolean {
  return ['then', 'toOperationNode'].some(method => typeof Object(value)[method] === 'function');
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function described(value: unknown): string {
  if (typeof value === 'number') return isFinite(value) ? 'a rounded integer (pass a bigint or a string)' : String(value);
  return isQuery(value) ? 'a promise or a query (await its result)' : `a value of the type ${tagOf(value)}`;
}

/** A number that has no exact value in JavaScript, with the way to get one. */
class Inexact {
  constructor(readonly remedy: string) {}
}

/** Parses JSON. A member whose number would be rounded throws when it is read, so the others stay usable. */
export function decode(json: string, bigint: boolean | undefined): unknown {
  if (!/[\d.]{16}|\d[eE][+-]?\d{3}/.test(json)) return JSON.parse(json);
  return JSON.parse(json, (_, value: unknown, { source = '' }: { source?: string } = {}) => {
    if (typeof value === 'number') return numberOf(source, bigint);
    for (const [key, member] of typeof value === 'object' && value ? Object.entries(value) : []) {
      if (member instanceof Inexact) refuseReading(Object(value), key, member);
    }
    return value;
  });
}

function numberOf(text: string, bigint: boolean | undefined): number | bigint | Inexact {
  if (/^-?\d+(\.0+)?$/.test(text) && !Number.isSafeInteger(Number(text))) {
    if (bigint) return BigInt(text.replace(/\..*/, ''));
    // The producer stores a number without its exponent.
    return fitsJson(Number(text)) && isExact(text) ? Number(text) : new Inexact('Pass the option { bigint: true }');
  }
  return isExact(text) ? Number(text) : new Inexact("A handler's event has the exact text in json");
}

function refuseReading(parent: object, key: string, { remedy }: Inexact): void {
  Object.defineProperty(parent, key, {
    get() {
      throw new InorderError(`The payload's number at "${key}" has more digits than JavaScript can hold. ${remedy}`);
    },
    set: (value: unknown) => Object.defineProperty(parent, key, { value, writable: true }),
  });
}

/** Returns whether a number of JSON has the same value once JavaScript has read and written it. */
export function isExact(text: string): boolean {
  return isFinite(Number(text)) && canonical(text) === canonical(String(Number(text)));
}

/** Returns a number's significant digits and their exponent, such as -15e-1. */
export function canonical(text: string): string {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text) ?? [];
  const padded = (whole + fraction).replace(/^0+/, '');
  const digits = padded.replace(/(?<!0)0+$/, '');
  return digits ? `${sign}${digits}e${Number(exponent) - fraction.length + padded.length - digits.length}` : '0e0';
}

/** Returns undefined if the text is not JSON. */
export function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
