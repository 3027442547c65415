import { randomUUID } from 'node:crypto';
import { types } from 'node:util';
import { parse as parseExactly } from 'lossless-json';
import { InvalidRequest } from './errors.js';
import { warnOnce } from './warnings.js';

/** Writes a `bigint` as a number. Refuses what JSON would turn into {} or null, such as a promise that was not awaited. */
export function encode(payload: object): string {
  let marker: string | undefined;
  const json = JSON.stringify(payload, (key, value: unknown) => {
    if (['then', 'toOperationNode'].some(method => typeof Object(value)[method] === 'function')) {
      throw new InvalidRequest(`the payload has a promise or a query at "${key}", which JSON cannot hold; await its result`);
    }
    const isLost = [types.isMap, types.isSet].some(is => is(value))
      || (typeof value === 'number' && !Number.isFinite(value));
    if (isLost) throw new InvalidRequest(`the payload has ${String(value)} at "${key}", which JSON cannot hold`);
    return typeof value === 'bigint' ? `${marker ??= randomUUID()}${value}` : value;
  });
  return marker ? json.replace(new RegExp(`"${marker}(-?\\d+)"`, 'g'), '$1') : json;
}

/** Parses JSON. An integer that is not safe as a number becomes a `bigint`, or else is rounded with a warning. */
export function decode(json: string, bigint: boolean | undefined, warn = warnOfRead): unknown {
  if (!/\d{16}/.test(json)) return JSON.parse(json);
  return parseExactly(json, null, text => {
    if (!/^-?\d+(\.0+)?$/.test(text) || Number.isSafeInteger(Number(text))) return Number(text);
    if (bigint) return BigInt(text.replace(/\..*/, ''));
    warn('got an integer that is too big for a number, and is rounded. Pass the option { bigint: true }');
    return Number(text);
  });
}

function warnOfRead(problem: string): void {
  warnOnce(`Inorder's readEvents ${problem}`);
}

/** Returns undefined if the text is not JSON. */
export function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
