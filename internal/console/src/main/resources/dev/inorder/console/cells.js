// How far a flow has come in each of the three ledgers, as rows of numbered cells. Each state has a
// colour and a shape.
import { el } from './dom.js';
import { count } from './words.js';

const BUILT_IN_STEPS = 3;
const MOST_SINGLE_CELLS = 6;
const MAX_CELLS_PER_LINE = 8;

export const STATES = {
  done: 'done',
  waiting: 'pending',
  stopped: 'stalled',
  missing: 'missing',
  yet: 'not yet',
  voided: 'voided',
  acknowledged: 'conflict acknowledged',
  damaged: 'damaged',
  missed: 'missed',
  skipped: 'skipped',
  unwanted: 'not wanted',
  passed: 'handled or not wanted',
  unknown: 'not checked',
};

/** The cells of each ledger, as `{from, to, state}`. In a long flow a cell covers many steps. */
export const standing = flow =>
  Object.fromEntries(aligned(ledgerRows(flow), flow.type ? 1 : BUILT_IN_STEPS));

function ledgerRows(flow) {
  const { rules, special } = classify(flow);
  const ends = Object.values(flow.ledgers);
  return Object.entries(rules).map(([label, stateOf]) => ({ label, stateOf, ends, special }));
}

/**
 * Cuts rows into the same columns, and returns `[label, cells]` for each. A row is `{label, stateOf,
 * ends, special}`: its state may change after each of the `ends`, and around each `special` seq.
 */
function aligned(rows, shortest = 1) {
  const ends = rows.flatMap(row => [...row.ends, ...row.special.flatMap(seq => [seq - 1, seq])]);
  const length = Math.max(shortest, ...ends);
  const endsRange = seq =>
    seq === length || rows.some(({ stateOf }) => stateOf(seq) !== stateOf(seq + 1));
  const columns = ranges(
    length <= MOST_SINGLE_CELLS ? Array.from({ length }, (_, i) => i + 1) : ends.filter(endsRange),
  );
  const row = stateOf => columns.map(range => ({ ...range, state: stateOf(range.from) }));
  return rows.map(({ label, stateOf }) => [label, row(stateOf)]);
}

/** For each ledger, a function from seq to state; and the seqs that these treat specially. */
function classify(flow) {
  const { delivery, processing, explain } = flow;
  const { voided_seqs: voided = [], acknowledged_seqs: acknowledged = [] } = flow;
  const { committed, accepted, applied } = flow.ledgers;
  const { seqs: early = [], isPartial } = flow.early ?? {};
  const refused = delivery.state === 'quarantined' ? nextAfter(accepted, flow) : undefined;
  const damaged = explain.action === 'repair' ? explain.seq : undefined;
  const blocked = processing.blocked?.seq;
  const missing = processing.waiting_for;
  const isAccepted = seq => seq <= accepted || early.includes(seq);
  const rules = {
    committed(seq) {
      if (seq === damaged) return 'damaged';
      return seq <= committed ? 'done' : 'yet';
    },
    accepted(seq) {
      if (acknowledged.includes(seq)) return 'acknowledged';
      if (seq === blocked && processing.blocked.reason === 'damaged') return 'damaged';
      if (isAccepted(seq)) return 'done';
      if (seq === refused) return 'stopped';
      if (isPartial && seq !== missing) return 'unknown';
      return seq <= committed ? 'waiting' : 'yet';
    },
    applied(seq) {
      if (acknowledged.includes(seq)) return 'acknowledged';
      if (seq <= applied) return voided.includes(seq) ? 'voided' : 'done';
      if (seq === blocked) return 'stopped';
      if (seq === missing) return 'missing';
      return isAccepted(seq) ? 'waiting' : 'yet';
    },
  };
  const special = [refused, damaged, blocked, missing, voided, acknowledged, early];
  return { rules, special: special.flat().filter(Boolean) };
}

/** The next seq that a ledger can reach. Acknowledged events never enter one. */
export function nextAfter(seq, { acknowledged_seqs: acknowledged = [] }) {
  let next = seq + 1;
  while (acknowledged.includes(next)) next++;
  return next;
}

/** Splits the steps from 1 on into ranges that end at the given seqs. */
const ranges = ends =>
  [...new Set(ends)]
    .filter(seq => seq > 0)
    .sort((a, b) => a - b)
    .map((to, i, sorted) => ({ from: (sorted[i - 1] ?? 0) + 1, to }));

const described = ({ from, to, state }) =>
  `${from === to ? 'event' : `events ${count(from)} to`} ${count(to)}: ${STATES[state]}`;

export function cell(from, state, to = from) {
  const title = described({ from, to, state });
  return el('i', { class: `cell ${state}`, title }, (from === to ? '' : '…') + count(to));
}

/** All three rows. */
export const cells = flow => draw(Object.entries(standing(flow)));

/** The cell for each state of an event in a subscription, where their names differ. */
const CELLS = { handled: 'done', failing: 'stopped', acknowledged: 'skipped' };

/** A subscription's row. */
export function handlerRow({ name, states, last_error: last }, applied) {
  function stateOf(seq) {
    if (seq === last?.seq) return 'stopped';
    if (seq > applied) return 'yet';
    const { state } = states.find(range => range.first_seq <= seq && seq <= range.last_seq) ?? {};
    return CELLS[state] ?? (Object.hasOwn(STATES, state) ? state : 'unknown');
  }
  const ends = [applied, ...states.map(range => range.last_seq)];
  return { label: name, stateOf, ends, special: last ? [last.seq] : [] };
}

/** Any rows, in the form that `aligned` takes. */
export const cellRows = rows => draw(aligned(rows));

function draw(labelled) {
  const rows = labelled.map(([ledger, row]) => {
    const label = `${ledger}: ${row.map(described).join(', ')}`;
    const marks = row.map(({ from, to, state }) => cell(from, state, to));
    const wraps = row.length > MAX_CELLS_PER_LINE && 'wraps';
    return [
      el('span', { 'aria-hidden': 'true', title: ledger }, ledger),
      el('span', { class: wraps, role: 'img', 'aria-label': label }, marks),
    ];
  });
  return el('div', { class: 'cells' }, rows.flat());
}

export const legend = () =>
  Object.entries(STATES).map(([state, name]) =>
    el('li', el('i', { class: `cell ${state}`, 'aria-hidden': 'true' }, '1'), name),
  );
