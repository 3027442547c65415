// One flow of an upstream: its status, its handlers and the events in this service's inbox.
import { isId, link, read } from './address.js';
import { eventsFrom, find, items } from './api.js';
import { deleted, stateOf } from './deletion.js';
import { diagram } from './diagram.js';
import { answer, answerOf } from './doing.js';
import { byId, el, list } from './dom.js';
import { MAX_EVICTIONS, MOST_ACTS, audit, mergedData, part } from './flow.js';
import { PAGE, firstShown, pager } from './pager.js';
import { SEARCHED, explanation, parkedFlows, projectionOf } from './source-flows.js';
import { holds, sourceButtons, sourceCells } from './source-status.js';
import { evictions, ownSteps } from './steps.js';
import { subscriptionProgress } from './subscriptions.js';
import { ageOf } from './words.js';

export async function sourceFlow(source, id) {
  if (!isId(id))
    return { flow: { flow_id: id, last_seq: 0 }, from: 1, inbox: [], acts: [], evicted: [] };
  const [projection, parked] = await Promise.all([projectionOf(source, id), parking(source, id)]);
  const { last_seq: applied, progress } = projection;
  const isWaiting = progress && progress !== 'idle';
  const from = firstShown({ ledgers: { applied, committed: isWaiting ? Infinity : applied } });
  const [inbox, acts, evicted] = await Promise.all([
    // One more than a page tells whether later events wait.
    items('consumer/inbox', { source, ...eventsFrom(id, from) }, PAGE + 1),
    items('consumer/acts', { source, flow_id: id }, MOST_ACTS),
    items('consumer/evicted', { source, flow_id: id }, MAX_EVICTIONS),
  ]);
  return { flow: { ...projection, parked }, from, inbox, acts, evicted, isWaiting };
}

async function parking(source, id) {
  const first = await parkedFlows(source);
  if (first.length < SEARCHED) return first.find(flow => flow.flow_id === id);
  return find(`api/consumer/parked/${encodeURIComponent(id)}?${new URLSearchParams({ source })}`);
}

/** `all` is missing if the consumer has not responded for this flow yet. */
export function showSourceFlow(all, types) {
  const { source, flow: id } = read();
  const definition = types.find(({ type }) => type === all?.flow.type);
  const draw = () =>
    el(
      'div',
      el(
        'p',
        { class: 'back why' },
        el('a', { href: link({ source }) }, `← All flows from ${source}`),
      ),
      el('h2', { class: 'id' }, id),
      all ? content(all, definition) : el('p', 'Could not load this flow.'),
    );
  list(byId('flow'), [{ all, definition, answer: answerOf(id) }], () => id, draw);
}

function content({ flow, from, inbox, acts, evicted, isWaiting }, definition) {
  const { flow_id: id, subscriptions, last_seq: applied } = flow;
  const length = Math.max(applied, ...inbox.map(({ event }) => event.seq));
  const page = inbox.filter(({ event }) => event.seq < from + PAGE);
  const isKnown = flow.progress || flow.parked;
  return [
    isKnown ? standing(flow) : el('p', 'This service has accepted no event of this flow.'),
    answer(id),
    deleted({ consumer: flow }),
    subscriptions && part('Subscriptions', subscriptionProgress(id, subscriptions)),
    el(
      'div',
      { class: 'two' },
      definition && part(`Flow type ${flow.type}`, diagram(definition, {}, flow)),
      mergedData(flow),
    ),
    pager(from, length, isWaiting && inbox.length > PAGE ? length : Infinity),
    page.length > 0 ? part('Stored events', ownSteps(id, page)) : '',
    part('Operator actions', audit({ consumer: acts })),
    evicted.length > 0 ? part('Evicted from the inbox', evictions(evicted)) : '',
  ];
}

function standing(flow) {
  const [{ word, since } = { word: 'at rest' }] = holds(flow);
  return el(
    'div',
    { class: `standing ${word.replace(' ', '-')}` },
    sourceCells(flow),
    el(
      'div',
      { class: 'why' },
      el(
        'p',
        { class: 'look' },
        word === 'at rest' ? stateOf(flow) : word,
        since ? [' for ', ageOf(since)] : [],
      ),
      explanation(flow),
    ),
    el('div', { class: 'acts' }, sourceButtons(flow)),
  );
}
