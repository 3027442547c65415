// What happened to a flow in which ledger, from the first moment down to now.
import { cell, standing } from './cells.js';
import { el } from './dom.js';
import { ageOf, dayAndTime, duration, timeOfDay } from './words.js';

const LEDGERS = ['committed', 'accepted', 'applied'];

/** A table with a line for each moment and a column for each ledger. */
export function moments({ flow, outbox, inbox = [], effects = [] }) {
  const ours = new Set((outbox ?? inbox).map(({ digest }) => digest));
  const foreign = new Set(
    inbox.filter(({ digest }) => !ours.has(digest)).map(({ event }) => event.event_id),
  );
  const mark = (ledger, { event_id: id, seq, kind }, at) => ({
    ledger,
    seq,
    kind,
    at,
    isForeign: ledger !== 'committed' && foreign.has(id),
  });
  const marks = [
    ...(outbox ?? []).map(({ event, committed_at: at }) => mark('committed', event, at)),
    ...inbox.map(({ event, received_at: at }) => mark('accepted', event, at)),
    ...effects.map(effect => mark('applied', effect, effect.at)),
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

function line({ ledger, seq, kind, at, isForeign }, before) {
  const later = before ? Date.parse(at) - Date.parse(before.at) : undefined;
  const time =
    before && before.at.slice(0, 10) === at.slice(0, 10) ? timeOfDay(at, 12) : dayAndTime(at);
  const mark = isForeign
    ? [cell(seq, 'stopped'), ' not from here']
    : [cell(seq, 'done'), el('span', { class: 'kind' }, ` ${kind.slice(kind.indexOf('.') + 1)}`)];
  return el(
    'tr',
    el('th', { scope: 'row' }, time, el('small', later === undefined ? '' : `+${duration(later)}`)),
    LEDGERS.map(name => el('td', name === ledger ? mark : '')),
  );
}

/** Where it stands still, if it does. */
function nowLine(flow) {
  const states = standing(flow);
  const open = LEDGERS.map(ledger =>
    states[ledger].find(({ state }) => !['done', 'yet'].includes(state)),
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
