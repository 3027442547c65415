// Loads the producer's readers and the consumer's upstreams, and decides which need attention.
import { get, host } from './api.js';
import { count, plural } from './words.js';

const SILENT_SECONDS = 30;
const LAGGING_SECONDS = 60;

/** A consumer reports only so many flows that its subscriptions are not handling. */
export const UNHANDLED_COUNTED_UP_TO = 500;

const UNKNOWN = { items: [] };

/** The last responses of `GET /readers` and `GET /upstreams`. They stay while a service is down. */
export const network = { readers: UNKNOWN, upstreams: UNKNOWN };

export const loadNetwork = () =>
  Promise.all([load('producer', 'readers'), load('consumer', 'upstreams')]);

/** A failure shows in the page's header. */
async function load(service, name) {
  network[name] = await get(`api/${service}/${name}`).catch(() => network[name]);
}

/** The text for a missing `reader` or `upstream`, unless their list has never been loaded. */
export const absence = (kind, text) =>
  network[`${kind}s`] === UNKNOWN ? `Could not load the ${kind}s.` : text;

/** Whether the consumer is the other end of the producer's flows. */
export const hasRelay = () => host() !== 'node' && network.readers.relay !== false;

export const hasMap = () =>
  !hasRelay() || network.readers.items.length + network.upstreams.items.length > 0;

export const upstreamNamed = name => network.upstreams.items.find(item => item.name === name);

/** The name under which a node reads its own feed, if it does. */
export const ownFeed = () => (hasRelay() ? undefined : network.upstreams.items.find(({ url }) => !url)?.name);

const isLagging = reader => reader.lag > 0 && reader.oldest_unread_seconds > LAGGING_SECONDS;

const stopped = (word, more) => ({ level: 'blocked', word, ...more });

/** What is wrong with an upstream, worst first, as `{level, word, since, cause}`. */
export function upstreamTroubles(upstream) {
  const {
    state,
    error,
    error_since: since,
    parked_flows: parked,
    blocked_flows: blocked,
    unknown_types: unknown,
  } = upstream;
  return [
    state === 'failing' && stopped('failing', { since, cause: error }),
    parked > 0 && stopped(plural(parked, 'parked flow')),
    blocked > 0 && stopped(plural(blocked, 'blocked flow')),
    unknown && { level: 'gap', word: 'unknown type', cause: `It has no ${unknown.join(' or ')}.` },
    state === 'connecting' && { level: 'gap', word: 'connecting' },
  ].filter(Boolean);
}

/** The same for a reader. */
export function readerTroubles(reader) {
  const { last_contact: since, stalled_flows: stalled, oldest_unread_seconds: oldest } = reader;
  const isSilent = reader.silent_seconds > SILENT_SECONDS;
  const causes = [...new Set(reader.stalled.map(stallCause))].join(', ');
  return [
    isSilent && stopped('silent', { since, cause: 'It is down, or cannot reach this producer.' }),
    reader.ahead && stopped('ahead', { cause: 'It has events that this restored producer lacks.' }),
    stalled > 0 && stopped(`${stalledAt(reader)} stalled flow${stalled > 1 ? 's' : ''}`, { cause: causes }),
    !isSilent && isLagging(reader) && { level: 'gap', word: 'lagging', behind: oldest },
  ].filter(Boolean);
}

/** A reader's number of stalled flows, which may be a lower bound. */
export const stalledAt = reader => count(reader.stalled_flows, UNHANDLED_COUNTED_UP_TO);

export const stallCause = ({ cause, reason }) =>
  reason && reason !== cause ? `${cause}: ${reason}` : cause;
