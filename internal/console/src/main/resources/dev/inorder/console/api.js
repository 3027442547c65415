// Asks the two services by way of the relay or node that serves this page, and that host itself.
import { read } from './address.js';
import { parseKeepingData } from './json.js';

const PATIENCE_MS = 10_000;
const SOURCE_REUSE_MS = 5000;
const PER_SOURCE =
  /^api\/consumer\/(overview|schemas|projection|inbox|effects|acts|evicted|parked|flow-types|retention)\b/;

/** The answer was not what was asked for, or there was none (status 0). */
export class Trouble extends Error {
  constructor(status, body) {
    super(body.detail ?? body.reason ?? `status ${status}`);
    this.status = status;
    this.body = body;
  }
}

export const get = path => ask(path, {});

let hostName;

/** What serves this page: `relay` or `node`. */
export const host = () => hostName ?? 'server';

export async function loadHost() {
  hostName ??= (await get('api/host').catch(() => undefined))?.host;
}

/** A service's flow types. In them, `data` and `payload` are ordinary state or event names. */
export const flowTypes = async service =>
  (await ask(`api/${service}/flow-types`, {}, JSON.parse)).items;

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

let source;
let sourceLookup;
let sourceExpires = 0;

/** The source ID of this relay's producer; undefined until the producer has responded once. */
export async function ownSource() {
  if (performance.now() >= sourceExpires) {
    sourceExpires = Infinity;
    sourceLookup = get('api/producer/epoch')
      .then(epoch => (source = epoch.source))
      .catch(() => undefined)
      .finally(() => (sourceExpires = source ? performance.now() + SOURCE_REUSE_MS : 0));
  }
  return source ?? sourceLookup;
}

/**
 * Names the chosen upstream, or else the producer's source, in a consumer's path, which would
 * otherwise mean its default source.
 */
export async function withOwnSource(path) {
  if (!PER_SOURCE.test(path) || /[?&]source=/.test(path)) return path;
  if (!read().source && host() === 'node') return path;
  const own = read().source || (await ownSource());
  if (own) return `${path}${path.includes('?') ? '&' : '?'}source=${encodeURIComponent(own)}`;
  if ((await get('api/consumer/sources')).sources.length === 1) return path;
  throw new Trouble(409, { detail: 'the producer is not responding, so its source is unknown' });
}

async function ask(address, options, parse = parseKeepingData) {
  const path = await withOwnSource(address);
  const signal = AbortSignal.timeout(PATIENCE_MS);
  let status = 0;
  let body = { detail: `the ${host()} is not responding` };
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
