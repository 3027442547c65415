// What happened to a flow in which ledger, from the first moment down to now.
import { cell, standing } from './cells.js';
import { baseSeq } from './deletion.js';
import { el } from './dom.js';
import { isRival } from './steps.js';
import { ageOf, dayAndTime, duration, timeOfDay } from './words.js';

const LEDGERS = ['committed', 'accepted', 'applied'];

/** A table with a line for each moment and a column for each ledger. */
export function moments({ flow, outbox, inbox = [], effects = [] }) {
  const foreign = new Set(
    inbox
      .filter(entry => outbox && entry.event.seq > baseSeq(flow) && isRival(entry, outbox))
      .map(({ event }) => event.event_id),
  );
  const mark = (ledger, { event_id: id, seq, kind }, at, exception) => ({
    ledger,
    seq,
    kind,
    at,
    exception,
    isForeign: ledger !== 'committed' && foreign.has(id),
  });
  const stored = (ledger, { event, damaged }, at) => mark(ledger, event, at, damaged && 'damaged');
  const marks = [
    ...(outbox ?? []).map(entry => stored('committed', entry, entry.committed_at)),
    ...inbox.map(entry => stored('accepted', entry, entry.received_at)),
    ...effects.map(effect => mark('applied', effect, effect.at, effect.voided && 'voided')),
  ];
  const known = marks.filter(({ at }) => at).sort((a, b) => a.at.localeCompare(b.at));
  return el(
    'table',
    { class: 'axis' },
    el(
      'thead',
      el(
        'tr',
        ['time (UTC)', ...LEDGERS].map(name => el('th', { scope: 'col' }, name)),
      ),
    ),
    el(
      'tbody',
      known.map((mark, i) => line(mark, known[i - 1])),
      flow ? nowLine(flow) : '',
    ),
  );
}

function line(mark, before) {
  const { ledger, at } = mark;
  const later = before ? Date.parse(at) - Date.parse(before.at) : undefined;
  const time =
    before && before.at.slice(0, 10) === at.slice(0, 10) ? timeOfDay(at, 12) : dayAndTime(at);
  return el(
    'tr',
    el('th', { scope: 'row' }, time, el('small', later === undefined ? '' : `+${duration(later)}`)),
    LEDGERS.map(name => el('td', name === ledger ? labelled(mark) : '')),
  );
}

function labelled({ seq, kind, exception, isForeign }) {
  if (exception) return [cell(seq, exception), ` ${exception}`];
  if (isForeign) return [cell(seq, 'stopped'), ' not from this producer'];
  const name = kind.slice(kind.indexOf('.') + 1);
  return [cell(seq, 'done'), el('span', { class: 'kind' }, ` ${name}`)];
}

/** Where it stands still, if it does. */
function nowLine(flow) {
  const states = standing(flow);
  const open = LEDGERS.map(ledger =>
    states[ledger].find(({ state }) => ['waiting', 'stopped', 'missing', 'damaged'].includes(state)),
  );
  if (!open.some(Boolean)) return '';
  const { since } = flow.explain;
  return el(
    'tr',
    { class: 'now' },
    el('th', { scope: 'row' }, 'now', el('small', since ? ['for ', ageOf(since)] : '')),
    open.map(first => el('td', first ? [cell(first.from, first.state), ` ${first.state}`] : '')),
  );
}
