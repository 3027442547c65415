// One flow: the three ledgers on one time axis, what is stored of each step, and who did what.
import { isId } from './address.js';
import { eventsFrom, find, items } from './api.js';
import { baseSeq, deleted, erase, isErasable, stateOf } from './deletion.js';
import { answer, answerOf, button } from './doing.js';
import { byId, el, list } from './dom.js';
import { readerProgress } from './feed-flows.js';
import { actionsOf, handlerNotes, isAwaitingHandler, one, progressOf, received, statusOf, withProjection } from './flows.js';
import { moments } from './axis.js';
import { diagram } from './diagram.js';
import { withEarlyEvents } from './early.js';
import { formatted } from './json.js';
import { hasRelay, ownFeed } from './network.js';
import { PAGE, firstShown, pager } from './pager.js';
import { evictions, ownSteps, steps } from './steps.js';
import { subscriptionProgress } from './subscriptions.js';
import { ageOf, dayAndTime, plural } from './words.js';

const NOTHING = { flow: null, outbox: [], inbox: [], effects: [], redeliveries: [], changes: [] };
const NO_STEP = 'The producer has committed no event of this flow.';
export const MOST_ACTS = 100;
export const MAX_EVICTIONS = 20;
let seen = {};

/** All that both sides have of it; of a side that does not answer, what it said before. */
export async function everything(id) {
  if (!isId(id)) return { id, from: 1, ...NOTHING };
  const flow = await one(id)
    .then(async found => (hasRelay() ? (await withEarlyEvents([found]))[0] : found))
    .catch(missing)
    .catch(() => (seen.id === id ? seen.flow : undefined));
  const from = firstShown(flow);
  // Beyond the page, an event that arrived early would look as if only the consumer had it.
  const isShown = ({ seq }) => seq < from + PAGE || !(seq <= flow?.seq);
  const page = async path =>
    (await items(path, eventsFrom(id, from), PAGE)).filter(item => isShown(item.event ?? item));
  const asked = {
    outbox: page('producer/outbox'),
    redeliveries: items('producer/acts', { flow_id: id }, MOST_ACTS),
    // Without a relay, a flow of this ID in the consumer is another service's.
    ...(hasRelay() && atConsumer(id, flow, page)),
    ...(ownFeed() && { inOwnFeed: received(id) }),
  };
  const before = seen.id === id && seen.from === from ? seen : {};
  const answers = Object.entries(asked).map(async ([name, answer]) => [
    name,
    await answer.catch(() => before[name]),
  ]);
  seen = { id, flow, from, ...Object.fromEntries(await Promise.all(answers)) };
  seen.inbox?.push(...(await holder(seen)));
  return seen;
}

function atConsumer(id, flow, page) {
  const effects = page('consumer/effects');
  const isAtConsumer = flow?.ledgers[flow.type ? 'accepted' : 'applied'] > 0;
  // A subscription also gets events that this producer does not know.
  const projection = async () =>
    isAtConsumer || (await effects).length > 0
      ? find(`api/consumer/projection/${encodeURIComponent(id)}`)
      : undefined;
  return {
    inbox: page('consumer/inbox'),
    effects,
    changes: items('consumer/acts', { flow_id: id }, MOST_ACTS),
    evicted: items('consumer/evicted', { flow_id: id }, MAX_EVICTIONS),
    projection: projection(),
  };
}

function missing(trouble) {
  if (trouble.body?.code === 'not_found') return null;
  throw trouble;
}

/** What the consumer has under the id of a refused event, where that is of another flow. */
async function holder({ flow, inbox }) {
  const { event_id: id, reason } = flow?.delivery ?? {};
  if (reason !== 'id_conflict' || inbox.some(({ event }) => event.event_id === id)) return [];
  const entry = await find(`api/consumer/inbox/${encodeURIComponent(id)}`).catch(() => undefined);
  return entry ? [entry] : [];
}

export function showFlow(all, schemas, types) {
  const definition = types.find(({ type }) => type === all.flow?.type);
  const shown = { all, schemas, definition, answer: answerOf(all.id) };
  list(
    byId('flow'),
    [shown],
    () => all.id,
    () => draw(all, schemas, definition),
  );
}

function draw(all, schemas, definition) {
  const { id, flow, from, projection } = all;
  const here = projection ?? all.inOwnFeed;
  return el(
    'div',
    el(
      'p',
      { class: 'back bar' },
      el('a', { href: '#' }, '← All flows'),
      isErasable(flow) ? button(id, erase(flow)) : '',
    ),
    el('h2', { class: 'id' }, id),
    flow ? standing(withProjection(flow, here), schemas) : el('p', flow === null ? NO_STEP : 'Could not load this flow.'),
    consumersViolation(flow, projection),
    answer(id),
    deleted({ producer: flow, consumer: projection }),
    flow?.readers?.length > 0 ? part('Readers', readerProgress(flow)) : '',
    here?.subscriptions && part('Subscriptions', subscriptionProgress(id, here.subscriptions, here.last_seq)),
    el(
      'div',
      { class: 'two' },
      definition && part(`Flow type ${flow.type}`, diagram(definition, flow, projection)),
      projection && mergedData(projection),
    ),
    pager(from, flow?.seq ?? 0),
    hasRelay() ? bothEnds(all) : producerOnly(all),
  );
}

const bothEnds = ({ id, flow, projection, outbox, inbox, effects, redeliveries, changes, evicted }) => [
  el(
    'div',
    { class: 'two' },
    part('Event history', moments({ flow, outbox, inbox, effects })),
    part('Operator actions', audit({ producer: redeliveries, consumer: changes })),
  ),
  part('Stored events', steps({ id, outbox, inbox }, baseSeq(flow), baseSeq(projection))),
  evicted?.length > 0 ? part('Evicted from the inbox', evictions(evicted)) : '',
];

const producerOnly = ({ id, outbox, redeliveries }) => [
  part('Stored events', outbox ? ownSteps(id, outbox) : "Could not load the producer's events."),
  part('Operator actions', audit({ producer: redeliveries })),
];

export const part = (title, ...content) => el('section', el('h3', title), content);

/** The consumer's schema can be stricter than the producer's, which then has nothing to name. */
function consumersViolation(flow, projection) {
  const detail = projection?.blocked?.detail;
  if (!detail || flow?.explain.why.includes(detail)) return undefined;
  return el('p', { class: 'differs' }, `The consumer reports: ${detail}`);
}

export function mergedData({ data, data_error: error, last_seq: seq }) {
  if (!data && !error) return undefined;
  return el(
    'section',
    { class: 'merged' },
    el('h3', `Merged data after ${plural(seq, 'applied event')}`),
    error ? el('p', { class: 'differs' }, error) : formatted(data, 'merged'),
  );
}

function standing(flow, schemas) {
  const { explain, delivery } = flow;
  const { word, where } = statusOf(flow);
  const since = explain.since ? [' for ', ageOf(explain.since)] : [];
  const tried = explain.attempts > 1 ? ` Delivery attempts: ${explain.attempts}.` : '';
  const refused = delivery.refusals
    ? ` Rejected ${plural(delivery.refusals, 'time')}, last at ${dayAndTime(delivery.last)} UTC.`
    : '';
  return el(
    'div',
    { class: `standing ${word.replace(' ', '-')}` },
    progressOf(flow),
    el(
      'div',
      { class: 'why' },
      el(
        'p',
        { class: 'look' },
        word === 'at rest' ? stateOf(flow) : `${word}: ${where}`,
        since,
      ),
      handlerNotes(flow),
      el('p', el('strong', explain.why), tried, refused),
      explain.holder === 'nobody' || isAwaitingHandler(flow)
        ? ''
        : el('p', { class: 'moved-by' }, explain.moved_by, el('br'), 'Then: ', explain.then),
    ),
    el('div', { class: 'acts' }, actionsOf(flow, schemas)),
  );
}

/** What people did at either side, the last first. */
export function audit(sides) {
  const acts = Object.values(sides)
    .flatMap(acts => acts ?? [])
    .sort((a, b) => b.at.localeCompare(a.at));
  const silent = Object.keys(sides).filter(name => !sides[name]);
  const notes = silent.map(name => `Could not load the ${name}'s operator actions.`);
  if (acts.length + notes.length === 0) notes.push('None.');
  return el(
    'div',
    el('ol', { class: 'audit' }, acts.map(intervention)),
    notes.map(note => el('p', { class: 'quiet' }, note)),
  );
}

const intervention = ({ at, act, event_id: event, subscription, seq, actor, reason }) =>
  el(
    'li',
    el('time', { datetime: at }, dayAndTime(at)),
    ' ',
    el('strong', actor),
    ` ${[act.replaceAll('_', ' '), event].filter(Boolean).join(' ')}`,
    subscription && ` event ${seq} for ${subscription}`,
    ': ',
    reason,
  );
