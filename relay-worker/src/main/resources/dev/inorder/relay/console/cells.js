// How far a flow has come in each of the three ledgers, as rows of numbered cells. Each state has a
// colour and a shape.
import { el } from './dom.js';
import { count } from './words.js';

const BUILT_IN_STEPS = 3;
const MOST_SINGLE_CELLS = 6;

export const STATES = {
  done: 'done',
  waiting: 'waits to get here',
  stopped: 'stopped here',
  missing: 'missing',
  yet: 'not yet',
};

/** The cells of each ledger, as `{from, to, state}`. In a long flow a cell covers many steps. */
export function standing({ type, ledgers, delivery, processing }) {
  const { committed, accepted, applied } = ledgers;
  const refused = delivery.state === 'quarantined' ? accepted + 1 : undefined;
  const blocked = processing.blocked?.seq;
  const missing = processing.waiting_for;
  const length = Math.max(type ? 1 : BUILT_IN_STEPS, committed, blocked ?? missing ?? 0);
  const stops = [refused, blocked, missing].filter(Boolean).flatMap(seq => [seq - 1, seq]);
  const columns = ranges(
    length <= MOST_SINGLE_CELLS
      ? Array.from({ length }, (_, i) => i + 1)
      : [applied, accepted, committed, ...stops],
  );
  const row = stateOf => columns.map(range => ({ ...range, state: stateOf(range.from) }));
  return {
    committed: row(seq => (seq <= committed ? 'done' : 'yet')),
    accepted: row(seq => {
      if (seq <= accepted) return 'done';
      if (seq === refused) return 'stopped';
      return seq <= committed ? 'waiting' : 'yet';
    }),
    applied: row(seq => {
      if (seq <= applied) return 'done';
      if (seq === blocked) return 'stopped';
      if (seq === missing) return 'missing';
      return seq <= accepted ? 'waiting' : 'yet';
    }),
  };
}

/** Splits the steps from 1 on into ranges that end at the given seqs. */
const ranges = ends =>
  [...new Set(ends)]
    .filter(seq => seq > 0)
    .sort((a, b) => a - b)
    .map((to, i, sorted) => ({ from: (sorted[i - 1] ?? 0) + 1, to }));

const described = ({ from, to, state }) =>
  `${from === to ? 'step' : `steps ${count(from)} to`} ${count(to)}: ${STATES[state]}`;

export function cell(from, state, to = from) {
  const title = described({ from, to, state });
  return el('i', { class: `cell ${state}`, title }, (from === to ? '' : '…') + count(to));
}

/** All three rows. */
export function cells(flow) {
  const rows = Object.entries(standing(flow)).map(([ledger, row]) => {
    const label = `${ledger}: ${row.map(described).join(', ')}`;
    const marks = row.map(({ from, to, state }) => cell(from, state, to));
    return [
      el('span', { 'aria-hidden': 'true' }, ledger),
      el('span', { role: 'img', 'aria-label': label }, marks),
    ];
  });
  return el('div', { class: 'cells' }, rows.flat());
}

export const legend = () =>
  Object.entries(STATES).map(([state, name]) =>
    el('li', el('i', { class: `cell ${state}`, 'aria-hidden': 'true' }, '1'), name),
  );
