// Which steps of a long flow are shown, and the links to the others.
import { changed, read } from './address.js';
import { el } from './dom.js';
import { count } from './words.js';

export const PAGE = 10;

/** Applied steps that are shown before the first one that waits. */
const CONTEXT = 3;

/** The seq in the address; otherwise the last page, or the page with the first unapplied step. */
export function firstShown(flow) {
  const { from } = read();
  if (/^[1-9]\d{0,14}$/.test(from)) return Number(from);
  if (!flow) return 1;
  const { committed, applied } = flow.ledgers;
  // A consumer that lacks deleted events gets their base, at the seq of the last one.
  const start = applied < flow.base?.seq ? flow.base.seq - 1 : 0;
  return Math.max(start, Math.min(committed - PAGE, applied - CONTEXT)) + 1;
}

/** A length of `countedUpTo` is a lower bound. */
export function pager(from, length, countedUpTo) {
  if (from === 1 && length <= PAGE) return undefined;
  const to = Math.min(length, from + PAGE - 1);
  const range = from <= to ? `Events ${count(from)} to ${count(to)}` : `No event ${count(from)}`;
  const link = (name, seq) => el('a', { href: changed({ from: Math.max(1, seq) }) }, name);
  return el(
    'nav',
    { class: 'pager', 'aria-label': 'Event pages' },
    el('strong', `${range} of ${count(length, countedUpTo)}`),
    from > 1 ? [link('First', 1), link('Earlier', from - PAGE)] : [],
    to < length ? [link('Later', to + 1), link('Last', length - PAGE + 1)] : [],
    read().from ? el('a', { href: changed({ from: '' }) }, 'Follow') : '',
  );
}
