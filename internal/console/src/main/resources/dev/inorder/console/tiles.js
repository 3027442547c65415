// The numbers at the top. Each is a link to the flows that it counts.
import { changed, read } from './address.js';
import { byId, el, list } from './dom.js';
import { ageOf, count, now } from './words.js';

const UNKNOWN = '–';
const LONG_UNSENT_MS = 60_000;
const UNHANDLED_COUNTED_UP_TO = 500;

/**
 * Shows what the two sides last said of themselves; either may never have answered.
 *
 * @returns whether something needs a look
 */
export function showTiles(producer, consumer) {
  const most = (producer ?? consumer)?.counted_up_to;
  const number = (value, upTo) => (value === undefined ? UNKNOWN : count(value, upTo));
  const stuck = name => {
    const flows = producer?.flows[name];
    return { show: name, value: number(flows, most), level: flows > 0 ? name : undefined };
  };
  const unsent = producer?.events.oldest_to_send;
  const tiles = [
    {
      name: 'committed',
      show: 'all',
      value: number(producer?.events.committed),
      note: producer?.restored && 'restored: run inorder resume',
      level: producer?.restored && 'blocked',
    },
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
    {
      name: 'oldest unsent',
      show: 'to_send',
      value: producer ? 'none' : UNKNOWN,
      since: unsent,
      level: unsent && Date.parse(now()) - Date.parse(unsent) > LONG_UNSENT_MS ? 'gap' : undefined,
    },
    { name: 'gaps', ...stuck('gap') },
    { name: 'blocked', ...stuck('blocked') },
    { name: 'quarantined', ...stuck('quarantined') },
  ];
  const unhandled = producer?.flows.unhandled;
  if (unhandled > 0) {
    const value = count(unhandled, UNHANDLED_COUNTED_UP_TO);
    tiles.push({ name: 'unhandled', show: 'unhandled', value, level: 'blocked' });
  }
  const current = read().show;
  const shown = tiles.map(tile => ({ ...tile, isCurrent: tile.show === current }));
  list(byId('tiles'), shown, ({ name }) => name, draw);
  return tiles.some(({ level }) => level);
}

function draw({ name, show, value, note, since, level, isCurrent }) {
  const link = { href: changed({ show }), class: level, 'aria-current': isCurrent && 'true' };
  const figure = el('strong', since ? ageOf(since) : value);
  return el('li', el('a', link, el('span', name), figure, el('small', note ?? '')));
}
