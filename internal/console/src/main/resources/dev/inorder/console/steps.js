// What both sides have stored of each step, word for word.
import { diff } from './diff.js';
import { button } from './doing.js';
import { el } from './dom.js';
import { folded, formatted, verbatim } from './json.js';
import { remedy } from './remedies.js';
import { dayAndTime } from './words.js';

const NONE = 'No event of this page is stored.';

/**
 * One entry for each event, with its digest, and with what the consumer has where that differs. The
 * bases are the seqs up to which each service has deleted its events.
 */
export function steps({ id, outbox, inbox }, producerBase, consumerBase) {
  if (!outbox || !inbox) return ofOneSide(outbox ?? inbox ?? [], outbox ? 'consumer' : 'producer');
  const committed = outbox.map(entry => ({ entry, other: counterpart(entry, inbox) }));
  const alone = inbox.filter(entry => !committed.some(({ other }) => other === entry));
  const outlived = alone.filter(({ event }) => event.seq <= producerBase);
  const foreign = alone.filter(entry => !outlived.includes(entry));
  const actions = (received, ours = outbox) =>
    remedies(received, ours).map(name => remedyButton(id, name, received));
  if (outbox.length + inbox.length === 0 && producerBase > 0) return same(NONE);
  return el(
    'ol',
    { class: 'steps' },
    outlived.map(entry =>
      el(
        'li',
        title(entry),
        same(`Deleted at the producer; ${status(entry)} at the consumer.`),
        stored(entry),
        actions(entry, [entry]),
      ),
    ),
    committed.map(({ entry, other }) =>
      el('li', title(entry), compared(entry, other, consumerBase), other && actions(other)),
    ),
    foreign.map(entry =>
      el(
        'li',
        title(entry),
        differs(`Only in the consumer's inbox (${status(entry)}):`),
        stored(entry),
        actions(entry),
      ),
    ),
  );
}

/** The events of an outbox or an inbox whose other end is in another service. */
export function ownSteps(id, entries) {
  const items = entries.map(entry => {
    const times = [['Committed', entry.committed_at], ['Accepted', entry.received_at]]
      .filter(([, at]) => at)
      .map(([word, at]) => `${word} at ${dayAndTime(at)} UTC.`);
    const state = entry.state ? [`It is ${status(entry)}.`] : [];
    const names = entry.state ? remedies(entry, [entry]) : [];
    const actions = names.map(name => remedyButton(id, name, entry));
    return el('li', title(entry), same([...times, ...state].join(' ')), stored(entry), actions);
  });
  return el('ol', { class: 'steps' }, items);
}

const remedyButton = (id, name, { event, reason }) => button(id, remedy(name, event.event_id, reason));

function ofOneSide(entries, silent) {
  const items = entries.map(entry => el('li', title(entry), stored(entry)));
  return el('div', same(`Could not load the ${silent}'s events.`), el('ol', { class: 'steps' }, items));
}

/** What the consumer has under the same id or else in the same place. */
const counterpart = ({ event }, inbox) =>
  inbox.find(other => other.event.event_id === event.event_id) ??
  inbox.find(other => other.event.flow_id === event.flow_id && other.event.seq === event.seq);

/** Whether an inbox entry is none of the producer's events. Damaged bodies are matched by ID. */
export const isRival = (received, outbox) =>
  !outbox.some(entry =>
    entry.damaged || received.damaged
      ? entry.event.event_id === received.event.event_id && !isAcknowledged(entry)
      : entry.digest === received.digest,
  );

const isAcknowledged = entry => entry.delivery?.state === 'acknowledged';

function remedies(received, outbox) {
  if (received.damaged) return ['evict'];
  if (received.state === 'applied') return [];
  const isBlocked = received.state === 'blocked';
  return [isBlocked && 'void', isRival(received, outbox) && 'evict'].filter(Boolean);
}

function status({ state, voided }) {
  if (voided) return 'voided';
  return state === 'pending' ? 'accepted and waiting' : state;
}

function compared(entry, other, consumerBase) {
  if (!other && entry.event.seq <= consumerBase) {
    return [same("In the producer's outbox, and deleted at the consumer."), stored(entry)];
  }
  if (!other) return [same("In the producer's outbox, but not in the consumer's inbox."), stored(entry)];
  const both = () => el('div', copy('producer', entry), copy('consumer', other));
  if (entry.damaged || other.damaged) return [both()];
  if (other.digest === entry.digest) {
    return [same(`Identical in outbox and inbox; ${status(other)} at the consumer.`), stored(entry)];
  }
  return [
    differs(`The consumer has a different event with this ID or seq (${status(other)}):`),
    diff(entry.event, other.event),
    folded('Both events in full', `both ${entry.digest}`, both),
  ];
}

const copy = (service, entry) => [
  entry.damaged ? differs(`The ${service}'s copy is damaged:`) : same(`The ${service}'s copy:`),
  stored(entry),
];

const same = text => el('p', { class: 'quiet' }, text);

const differs = text => el('p', { class: 'differs' }, text);

function title(entry) {
  const { seq, kind = '', event_id: id } = entry.event;
  const tags = [
    kind.endsWith('@base') && 'stands in for the deleted events',
    entry.damaged && 'damaged',
    entry.voided && 'voided, not executed',
    isAcknowledged(entry) && 'conflict acknowledged, never accepted',
  ];
  return el(
    'h4',
    `${seq} ${kind} `,
    el('span', { class: 'id' }, id),
    tags.filter(Boolean).map(tag => el('small', { class: 'tag' }, tag)),
  );
}

function stored({ event: { payload, ...envelope }, digest, damaged, stored_body: body }) {
  if (damaged) return verbatim(body, `damaged ${envelope.event_id}`);
  return el(
    'div',
    formatted(payload, digest),
    el('code', JSON.stringify(envelope)),
    el('code', digest),
  );
}

/** The evidence that the consumer keeps of evicted events. */
export const evictions = items => el('ol', { class: 'steps evicted' }, items.map(eviction));

const eviction = ({ body, at, actor, reason, ...event }) =>
  el(
    'li',
    title({ event }),
    same(`Evicted at ${dayAndTime(at)} UTC by ${actor}: ${reason}`),
    body ? verbatim(body, `evicted ${event.event_id} ${at}`) : same('Its body is deleted.'),
  );
