// The numbers at the top. Each that has a filter is a link to the flows that it counts.
import { changed, read } from './address.js';
import { byId, el, list } from './dom.js';
import { UNHANDLED_COUNTED_UP_TO, hasRelay, network, upstreamNamed } from './network.js';
import { ageOf, count, now } from './words.js';

const UNKNOWN = '–';
const LONG_UNSENT_MS = 60_000;

/**
 * Shows what the two sides last said of themselves; either may never have answered.
 *
 * @returns whether something needs a look
 */
export function showTiles(producer, consumer, subscriptions = []) {
  const { source, show: current } = read();
  const own = hasRelay() ? pipeTiles : feedTiles;
  const tiles = source ? sourceTiles(upstreamNamed(source), consumer) : own(producer, consumer);
  tiles.push(...subscriptionTiles(subscriptions));
  const shown = tiles.map(tile => ({ ...tile, isCurrent: tile.show && tile.show === current }));
  list(byId('tiles'), shown, ({ name }) => name, draw);
  return tiles.some(({ level }) => level);
}

/** These count the flows of all sources exactly, and lead to the subscription that has the most. */
function subscriptionTiles(subscriptions) {
  const tile = (name, member, note) => {
    const total = subscriptions.reduce((sum, each) => sum + (each[member] ?? 0), 0);
    const [worst] = subscriptions.toSorted((a, b) => b[member] - a[member]);
    return total > 0 ? [{ name, note, subscription: worst.name, ...stalled(false, total) }] : [];
  };
  return [...tile('failing', 'failing_flows', 'flows in subscriptions'), ...tile('missed', 'missed', 'by subscriptions')];
}

const number = (value, upTo) => (value === undefined ? UNKNOWN : count(value, upTo));

const oldest = (name, show, response, since) => ({
  name,
  show,
  value: response ? 'none' : UNKNOWN,
  since,
  level: since && Date.parse(now()) - Date.parse(since) > LONG_UNSENT_MS ? 'gap' : undefined,
});

const stalled = (show, flows, upTo) => ({
  show,
  value: number(flows, upTo),
  level: flows > 0 && (['gap', 'quarantined'].includes(show) ? show : 'blocked'),
});

const committed = producer => ({
  name: 'committed',
  show: 'all',
  value: number(producer?.events.committed),
  note: producer?.restored && 'restored: run inorder resume',
  level: producer?.restored && 'blocked',
});

function feedTiles(producer) {
  const { events = {}, flows, counted_up_to: most } = producer ?? {};
  const note = 'at readers';
  // Without readers, their zeros would pass for those of this service.
  if (network.readers.items.length === 0) return [committed(producer)];
  return [
    committed(producer),
    { name: 'unread', show: 'to_send', value: number(events.to_send), note: 'slowest reader' },
    oldest('oldest unread', 'to_send', producer, events.oldest_to_send),
    { name: 'gaps', note, ...stalled('gap', flows?.gap, most) },
    { name: 'blocked or parked', note, ...stalled('blocked', flows?.blocked, most) },
    { name: 'unhandled', note, ...stalled('unhandled', flows && (flows.unhandled ?? 0), UNHANDLED_COUNTED_UP_TO) },
  ];
}

function sourceTiles(upstream, consumer) {
  const { events = {}, flows = {}, counted_up_to: most } = consumer ?? {};
  return [
    { name: 'accepted', show: 'all', value: number(events.accepted) },
    { name: 'applied', show: 'all', value: number(events.applied) },
    { name: 'waiting', show: 'to_apply', value: number(events.to_apply, most) },
    oldest('oldest unapplied', 'attention', consumer, events.oldest_to_apply),
    { name: 'gaps', ...stalled('gap', flows.gap, most) },
    { name: 'blocked', ...stalled('blocked', flows.blocked, most) },
    { name: 'parked', ...stalled('parked', upstream?.parked_flows) },
  ];
}

function pipeTiles(producer, consumer) {
  const most = (producer ?? consumer)?.counted_up_to;
  const stuck = name => stalled(name, producer?.flows[name], most);
  const tiles = [
    committed(producer),
    {
      name: 'accepted',
      show: 'to_send',
      value: number(consumer?.events.accepted),
      note: `${number(producer?.events.to_send, most)} to send`,
    },
    {
      name: 'applied',
      show: 'to_apply',
      value: number(consumer?.events.applied),
      note: `${number(consumer?.events.to_apply, most)} waiting`,
    },
    oldest('oldest unsent', 'to_send', producer, producer?.events.oldest_to_send),
    { name: 'gaps', ...stuck('gap') },
    { name: 'blocked', ...stuck('blocked') },
    { name: 'quarantined', ...stuck('quarantined') },
  ];
  const unhandled = producer?.flows.unhandled;
  if (unhandled > 0) {
    const value = count(unhandled, UNHANDLED_COUNTED_UP_TO);
    tiles.push({ name: 'unhandled', show: 'unhandled', value, level: 'blocked' });
  }
  return tiles;
}

function draw({ name, show, subscription, value, note, since, level, isCurrent }) {
  const href = (show && changed({ show })) || (subscription && changed({ subscription }));
  const link = { href, class: level, 'aria-current': isCurrent && 'true' };
  const figure = el('strong', since ? ageOf(since) : value);
  return el('li', el('a', link, el('span', name), figure, el('small', note || '')));
}
