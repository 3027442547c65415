// Finds the events that the consumer has accepted beyond a missing one. The producer cannot report
// them, because its accepted ledger ends at the first hole.
import { eventsFrom, get } from './api.js';

const MAX_EVENTS = 100;
const FLOWS_PER_REFRESH = 25;
const MAX_CACHED_FLOWS = 250;

/** By flow ID, least recently read first. */
const cache = new Map();

/** Adds `early: {seqs, isPartial}` to stalled flows. In a long list, the flows take turns. */
export async function withEarlyEvents(flows) {
  const order = [...cache.keys()];
  const due = flows
    .filter(mayHaveEarlyEvents)
    .sort((a, b) => order.indexOf(a.flow_id) - order.indexOf(b.flow_id))
    .slice(0, FLOWS_PER_REFRESH);
  await Promise.allSettled(due.map(refresh));
  const early = ({ flow_id: id }) => cache.get(id) ?? { seqs: [], isPartial: true };
  return flows.map(flow => (mayHaveEarlyEvents(flow) ? { ...flow, early: early(flow) } : flow));
}

const mayHaveEarlyEvents = ({ ledgers, processing: { progress, blocked } }) =>
  progress === 'gap' || (blocked && ledgers.accepted < Math.max(ledgers.committed, blocked.seq));

async function refresh({ flow_id: id, ledgers: { accepted, committed } }) {
  const page = (path, from) =>
    get(`api/${path}?${new URLSearchParams({ ...eventsFrom(id, from), limit: MAX_EVENTS })}`);
  const inbox = await page('consumer/inbox', accepted + 1);
  const first = Math.min(...inbox.items.map(({ event }) => event.seq));
  const outbox = first <= committed ? await page('producer/outbox', first) : { items: [] };
  const ours = new Set(outbox.items.map(({ digest }) => digest));
  // A rival in the place of a committed event does not make that event accepted.
  const seqs = inbox.items
    .filter(({ event, digest }) => event.seq > committed || ours.has(digest))
    .map(({ event }) => event.seq);
  const isPartial = Boolean(
    inbox.next_cursor || (outbox.next_cursor && seqs.length < inbox.items.length),
  );
  cache.delete(id);
  cache.set(id, { seqs, isPartial });
  if (cache.size > MAX_CACHED_FLOWS) cache.delete(cache.keys().next().value);
}
