// Asks the two services by way of the relay, and the relay itself.
import { parseKeepingData } from './json.js';

const PATIENCE_MS = 10_000;

/** The answer was not what was asked for, or there was none (status 0). */
export class Trouble extends Error {
  constructor(status, body) {
    super(body.detail ?? body.reason ?? `status ${status}`);
    this.status = status;
    this.body = body;
  }
}

export const get = path => ask(path, {});

/** The producer's flow types. In them, `data` and `payload` are ordinary state or event names. */
export const flowTypes = async () => (await ask('api/producer/flow-types', {}, JSON.parse)).items;

/** Up to `limit` items of a list. Pages are also limited in bytes, so this may take several. */
export async function items(path, filter, limit) {
  const found = [];
  const query = new URLSearchParams(filter);
  while (found.length < limit) {
    query.set('limit', limit - found.length);
    const page = await get(`api/${path}?${query}`);
    found.push(...page.items);
    if (!page.next_cursor) break;
    query.set('cursor', page.next_cursor);
  }
  return found;
}

/** The filter for a flow's events, starting at a seq. */
export const eventsFrom = (id, seq) => ({ flow_id: id, after_seq: seq - 1 });

/** Does something: see acts.js for what there is. */
export function send({ method, path, body }) {
  const headers = { 'Content-Type': 'application/json' };
  return ask(path, { method, headers, body: JSON.stringify(body) });
}

/** The answer, or nothing where there is no such thing. */
export async function find(path) {
  try {
    return await get(path);
  } catch (trouble) {
    if (trouble.body?.code === 'not_found') return undefined;
    throw trouble;
  }
}

async function ask(path, options, parse = parseKeepingData) {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  let status = 0;
  let body = { detail: 'the relay is not responding' };
  try {
    const response = await fetch(path, { ...options, signal, cache: 'no-store' });
    body = parse(await response.text());
    status = response.status;
    if (response.ok) return body;
  } catch (failure) {
    console.debug(path, failure);
  }
  throw new Trouble(status, body);
}
