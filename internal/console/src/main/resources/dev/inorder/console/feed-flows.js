// This service's own flows, with the progress of each reader.
import { link } from './address.js';
import { cellRows } from './cells.js';
import { el, table } from './dom.js';
import { stallText } from './peer.js';
import { ageOf, count, plural } from './words.js';

/** The list shows only the slowest readers of a flow. */
const LISTED_READERS = 4;

const slowestFirst = ({ readers = [] }) =>
  readers.toSorted(
    (a, b) => !a.stalled - !b.stalled || a.applied - b.applied || a.name.localeCompare(b.name),
  );

/** The flow's status at its slowest reader, as `{word, where}`; nothing if all have applied it. */
export function readerStatus(flow) {
  const [slowest] = slowestFirst(flow);
  if (!slowest) return undefined;
  const { name, stalled, accepted, applied } = slowest;
  if (stalled) return { word: stalled.cause, where: `event ${count(stalled.seq)} at ${name}` };
  if (applied >= flow.seq) return undefined;
  return {
    word: applied < accepted ? 'to apply' : 'to fetch',
    where: `event ${count(applied + 1)} at ${name}`,
  };
}

/** The status of a flow that only readers get. */
export const feedStatus = flow =>
  flow.explain.action === 'repair'
    ? { word: 'damaged', where: `event ${count(flow.explain.seq)}` }
    : (readerStatus(flow) ?? { word: 'at rest' });

function readerRow(reader, committed) {
  const { name, accepted, applied, stalled } = reader;
  const { voided_seqs: voided = [], acknowledged_seqs: acknowledged = [] } = reader;
  function stateOf(seq) {
    if (seq === stalled?.seq) return stalled.cause === 'gap' ? 'missing' : 'stopped';
    if (acknowledged.includes(seq)) return 'acknowledged';
    if (stalled?.cause === 'unhandled' && seq > stalled.seq && seq <= accepted) return 'waiting';
    if (seq <= applied) return voided.includes(seq) ? 'voided' : 'done';
    return seq <= accepted ? 'waiting' : 'yet';
  }
  const special = [stalled?.seq ?? [], voided, acknowledged].flat();
  return { label: name, stateOf, ends: [accepted, applied, committed], special };
}

function committedRow({ seq: length, explain }) {
  const damaged = explain.action === 'repair' ? [explain.seq] : [];
  const stateOf = seq => (damaged.includes(seq) ? 'damaged' : seq <= length ? 'done' : 'yet');
  return { label: 'committed', stateOf, ends: [length], special: damaged };
}

/** A row of cells for each of the slowest readers. */
export function readerCells(flow, first = []) {
  const readers = slowestFirst(flow);
  const rows = readers.slice(0, LISTED_READERS).map(reader => readerRow(reader, flow.seq));
  const others = readers.length - rows.length;
  return el(
    'div',
    cellRows([...first, ...rows]),
    others > 0 ? el('p', el('small', `and ${plural(others, 'reader')} more`)) : '',
  );
}

export const feedCells = flow => readerCells(flow, [committedRow(flow)]);

/** The table of all readers for a flow's page. */
export function readerProgress(flow) {
  const rows = slowestFirst(flow).map(({ name, accepted, applied, stalled }) =>
    el(
      'tr',
      { class: stalled?.cause },
      el('th', { scope: 'row' }, el('a', { href: link({ reader: name }) }, name)),
      el('td', `accepted ${count(accepted)}, applied ${count(applied)} of ${count(flow.seq)}`),
      el(
        'td',
        { class: 'why' },
        stalled ? stallText(stalled) : applied >= flow.seq ? 'has applied all' : 'behind',
      ),
      el('td', { class: 'for' }, stalled && ageOf(stalled.since)),
    ),
  );
  return table(['reader', 'progress', 'status', 'age'], rows, 'listing readers-of-flow');
}
