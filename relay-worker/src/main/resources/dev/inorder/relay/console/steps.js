// What both sides have stored of each step, word for word.
import { el } from './dom.js';
import { formatted } from './json.js';

/** One entry for each event, with its digest, and with what the consumer has where that differs. */
export function steps({ outbox, inbox }) {
  if (!outbox || !inbox) return ofOneSide(outbox ?? inbox ?? [], outbox ? 'consumer' : 'producer');
  const committed = outbox.map(entry => ({ entry, other: counterpart(entry, inbox) }));
  const foreign = inbox.filter(entry => !committed.some(({ other }) => other === entry));
  return el(
    'ol',
    { class: 'steps' },
    committed.map(({ entry, other }) => el('li', title(entry), compared(entry, other))),
    foreign.map(entry =>
      el('li', title(entry), differs('Only the consumer has it:'), stored(entry)),
    ),
  );
}

function ofOneSide(entries, silent) {
  const items = entries.map(entry => el('li', title(entry), stored(entry)));
  return el('div', same(`The ${silent} does not say what it has.`), el('ol', { class: 'steps' }, items));
}

/** What the consumer has under the same id or else in the same place. */
const counterpart = ({ event }, inbox) =>
  inbox.find(other => other.event.event_id === event.event_id) ??
  inbox.find(other => other.event.flow_id === event.flow_id && other.event.seq === event.seq);

function compared(entry, other) {
  if (!other) return [same('The producer has it; the consumer has not.'), stored(entry)];
  if (other.digest === entry.digest) {
    return [same(`The same on both sides; ${other.state} at the consumer.`), stored(entry)];
  }
  const begin = 'The consumer has another event in its place. The producer has:';
  return [differs(begin), stored(entry), differs('The consumer has:'), stored(other)];
}

const same = text => el('p', { class: 'quiet' }, text);

const differs = text => el('p', { class: 'differs' }, text);

const title = ({ event }) =>
  el('h4', `${event.seq} ${event.kind} `, el('span', { class: 'id' }, event.event_id));

function stored({ event: { payload, ...envelope }, digest }) {
  return el(
    'div',
    formatted(payload, digest),
    el('code', JSON.stringify(envelope)),
    el('code', digest),
  );
}
