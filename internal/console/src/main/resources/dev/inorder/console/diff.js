// A line diff of two events, with the producer's as the old side and the consumer's as the new.
import { el } from './dom.js';
import { indented } from './json.js';
import { plural } from './words.js';

const CONTEXT_LINES = 7;
const MAX_LINES = 400;
const MAX_TABLE_CELLS = 4_000_000;
const CONTEXT_CHARACTERS = 80;
const SIGNS = { del: '- ', ins: '+ ', span: '  ' };

export function diff(ours, theirs) {
  const rows = collapse(compare(lines(ours), lines(theirs)));
  const rest = rows.splice(MAX_LINES);
  return el(
    'pre',
    { class: 'json diff', tabindex: 0, 'data-scroll': `diff ${ours.event_id}` },
    el('del', '--- producer'),
    el('ins', '+++ consumer'),
    rows.map(draw),
    rest.length > 0 ? note(plural(rest.length, 'more line')) : '',
  );
}

const lines = ({ payload, ...envelope }) =>
  indented(`${JSON.stringify(envelope).slice(0, -1)},"payload":${payload}}`).split('\n');

/** The lengths of the common prefix and suffix of two arrays. They do not overlap. */
function commonEnds(a, b) {
  const shorter = Math.min(a.length, b.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  return [head, tail];
}

const unchanged = text => ({ tag: 'span', text });

const replaced = (a, b) => [
  ...a.map((text, i) => ({ tag: 'del', text, other: b[i] })),
  ...b.map((text, i) => ({ tag: 'ins', text, other: a[i] })),
];

function compare(a, b) {
  const [head, tail] = commonEnds(a, b);
  const [left, right] = [a, b].map(side => side.slice(head, side.length - tail));
  return [
    ...a.slice(0, head).map(unchanged),
    ...(left.length * right.length > MAX_TABLE_CELLS ? byPosition : aligned)(left, right),
    ...a.slice(a.length - tail).map(unchanged),
  ];
}

/** Linear in time, but an inserted line makes the following lines differ. */
const byPosition = (a, b) =>
  (a.length > b.length ? a : b).flatMap((_, i) =>
    a[i] === b[i] ? unchanged(a[i]) : replaced(a.slice(i, i + 1), b.slice(i, i + 1)),
  );

/** Keeps a longest common subsequence of lines. */
function aligned(a, b) {
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i][j] =
        a[i] === b[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  const parts = [];
  let [i, j, startA, startB] = [0, 0, 0, 0];
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      parts.push(replaced(a.slice(startA, i), b.slice(startB, j)), unchanged(a[i]));
      [startA, startB] = [++i, ++j];
    } else if (common[i + 1][j] >= common[i][j + 1]) {
      i++;
    } else {
      j++;
    }
  }
  return [...parts, replaced(a.slice(startA), b.slice(startB))].flat();
}

/** Replaces each run of lines that are far from any change with `{skipped}`. */
function collapse(rows) {
  const kept = [];
  rows.forEach((row, i) => {
    const near = rows.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1);
    if (near.some(({ tag }) => tag !== 'span')) kept.push(row);
    else if (kept.at(-1)?.skipped) kept.at(-1).skipped++;
    else kept.push({ skipped: 1 });
  });
  return kept;
}

function draw({ tag, text, other = '', skipped }) {
  if (skipped) return note(plural(skipped, 'identical line'));
  const characters = [...text];
  if (tag === 'span') return el(tag, SIGNS[tag], shortened(characters));
  const [head, tail] = commonEnds(characters, [...other]);
  const end = characters.length - tail;
  return el(
    tag,
    SIGNS[tag],
    shortened(characters.slice(0, head)),
    el('mark', characters.slice(head, end).join('')),
    shortened(characters.slice(end)),
  );
}

function shortened(characters) {
  const excess = characters.length - 2 * CONTEXT_CHARACTERS;
  return (excess > 0 ? characters.toSpliced(CONTEXT_CHARACTERS, excess, '…') : characters).join('');
}

const note = text => el('span', { class: 'quiet' }, `  … ${text}`);
