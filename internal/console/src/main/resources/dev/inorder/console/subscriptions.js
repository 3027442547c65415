// Subscriptions in the overview, their misses and failing flows, and their progress on a flow's page.
import { changed, link, read } from './address.js';
import { cellRows, handlerRow } from './cells.js';
import { answer, answerOf, button } from './doing.js';
import { byId, el, list, say, table } from './dom.js';
import { retryMany, showErrorGroups, stackTrace } from './error-groups.js';
import { upstreamNamed } from './network.js';
import { plotOf } from './plots.js';
import { acknowledge, cancelReplay, pauseOrResume, replay, retryAndSkip } from './subscription-actions.js';
import { ageOf, count, dayAndTime, plural, timeOfDay } from './words.js';

/** Stands in for a flow ID as the key of the overview's result. */
const RESULT = Symbol('subscription action');
const LAG_COUNTED_UP_TO = 1_000_000;
const MAX_MISSES = 10;
const CAUSES = {
  kind_absent: 'They were applied while the subscription or its workers lacked their kind.',
  stray_response: 'The receiver sent more responses than it got requests, so it may not have handled them.',
  source_lost: 'The database of this source has vanished. How many events it still had is unknown, and handled ones may arrive again.',
  deleted_at_producer: 'The producer deleted them before this consumer had them.',
  deleted_at_consumer: 'This consumer deleted them before the subscription asked for them.',
  erased: 'The producer erased them before this consumer had them.',
};

/** The subscription whose failing flows are shown. */
let opened;

export function showSubscriptions({ items = [], own, failing } = {}) {
  byId('subscriptions').hidden = items.length === 0;
  const rows = items.map(each => ({ subscription: { ...each, arrived: undefined }, own }));
  list(byId('subscription-rows'), rows, ({ subscription }) => subscription.name, overviewRow);
  const results = [answerOf(RESULT)].filter(Boolean);
  list(byId('subscription-result'), results, () => 'result', () => answer(RESULT));
  byId('failing').hidden = !failing;
  if (failing) showFailing(items.find(({ name }) => name === failing.name), failing, own);
  showElsewhere(items);
  if (failing && failing.name !== opened) byId('failing').scrollIntoView({ block: 'nearest' });
  opened = failing?.name;
}

/** A list of flows covers one source, and only some of its failing or missed flows. */
function showElsewhere(subscriptions) {
  const isWanted = ['attention', 'unhandled'].includes(read().show) || byId('flows').hidden;
  const notes = subscriptions.flatMap(({ name, state, lag, failing_flows: failing, missed }) => {
    const troubles = [
      failing > 0 && plural(failing, 'failing flow'),
      missed > 0 && plural(missed, 'missed event'),
      state !== 'active' && lag > 0 && `${plural(lag, 'event')} waiting while it is ${state}`,
    ].filter(Boolean);
    return isWanted && troubles.length > 0 ? [{ name, text: troubles.join(', ') }] : [];
  });
  const note = ({ name, text }) =>
    el('li', el('a', { href: changed({ subscription: name }) }, `Subscription ${name} needs attention: ${text}.`));
  list(byId('elsewhere'), notes, ({ name }) => name, note);
}

function showFailing({ name, state, failing_flows: total }, { items: failures, errors }, own) {
  showErrorGroups({ name, state }, errors, RESULT);
  say(byId('failing-title'), `Failing flows of ${name}`);
  byId('failing-close').href = changed({ subscription: '' });
  const rows = failures.map(failure => ({ subscription: { name, state }, failure, own }));
  const key = ({ failure }) => `${failure.source}/${failure.flow_id}`;
  list(byId('failing-rows'), rows, key, failingRow);
  byId('failing-table').hidden = rows.length === 0;
  const more = total > rows.length ? `Showing ${rows.length} of ${count(total)}.` : '';
  say(byId('failing-note'), rows.length === 0 ? 'No flow is failing.' : more);
}

/** The table for a flow's page. With the last applied seq, each row has cells. */
export function subscriptionProgress(id, subscriptions, applied) {
  const headings = ['subscription', 'progress', 'status', 'oldest unhandled', 'actions'];
  const rows = subscriptions.map(subscription => progressRow(id, subscription, applied));
  return table(headings, rows, 'listing subscriptions');
}

function kafka({ kafka: { topic }, changed_topics: held }) {
  return `Kafka: ${topic}${held ? `. Changed, and held until you decide with inorder topics: ${held.join(', ')}` : ''}`;
}

function overviewRow({ subscription, own }) {
  const { name, failing_flows: failing, last_error: last, missed, incidents } = subscription;
  const acts = [
    pauseOrResume,
    last && retryMany,
    replay,
    subscription.to_replay > 0 && cancelReplay,
    missed > 0 && acknowledge,
  ];
  return row(subscription, {
    progress: [
      el('small', subscription.kafka ? kafka(subscription) : (subscription.webhook?.url ?? 'SQL')),
      plotOf(name),
    ],
    status: last && [
      el('a', { href: changed({ subscription: name }) }, plural(failing, 'failing flow')),
      el('p', 'Last: ', flowName(last, own), `, ${attempts(last)}`),
      error(last),
    ],
    misses: incidents?.map(each => incident(each, own)),
    buttons: acts.filter(Boolean).map(act => button(RESULT, act(subscription))),
  });
}

function incident({ source, cause, at, events, upper_bound: isUpperBound, flows }, own) {
  const counted = `${isUpperBound ? 'up to ' : ''}${plural(events, 'event')}`;
  const amount = flows.length > 0 ? counted : `events of ${source}`;
  const range = ({ flow_id, first_seq: first, last_seq: last }) =>
    el('li', flowName({ flow_id, source }, own), `: seq ${first}`, last > first ? ` to ${last}` : '');
  return el(
    'div',
    el('p', `Missed ${amount}, recorded at ${dayAndTime(at)} UTC. ${CAUSES[cause] ?? cause}`),
    el('ul', flows.slice(0, MAX_MISSES).map(range)),
    flows.length > MAX_MISSES ? el('a', { href: 'api/consumer/missed' }, 'More, as JSON') : '',
  );
}

function progressRow(id, subscription, applied) {
  const { handled_seq: seq, last_error: last } = subscription;
  return row(subscription, {
    progress: [
      el('p', el('small', seq > 0 ? `last handled: event ${seq}` : 'nothing handled')),
      applied > 0 ? cellRows([handlerRow(subscription, applied)]) : '',
    ],
    status: last && [el('p', attempts(last)), stackTrace(last.error)],
    misses: el('a', { href: '#' }, 'Replay or acknowledge the missed events in the overview'),
    buttons: last && retryAndSkip(subscription, last).map(act => button(id, act)),
  });
}

function row(subscription, { progress, status, misses, buttons }) {
  const { name, state, since, reason, lag, oldest_unhandled_at: oldest } = subscription;
  const { missed, skipped, to_replay: toReplay, waiting_for: running = [] } = subscription;
  const problem = subscription.last_error ? 'failing' : missed > 0 && 'missed';
  const look = state === 'active' && problem ? problem : state;
  // An outage's reason is often the last error, which is shown anyway.
  const why = reason === subscription.last_error?.error ? undefined : reason;
  const duration = since ? [' for ', ageOf(since)] : [];
  return el(
    'tr',
    { class: look },
    el('th', { scope: 'row' }, name, el('span', { class: 'look' }, look, duration)),
    el(
      'td',
      el('p', `${count(lag, LAG_COUNTED_UP_TO)} unhandled`),
      toReplay > 0 ? el('p', `replaying: ${count(toReplay)} still to queue`) : '',
      missed > 0 ? el('p', { class: 'differs' }, el('strong', `${count(missed)} missed`)) : '',
      skipped > 0 ? el('p', `${count(skipped)} skipped`) : '',
      running.map(({ detail }) => el('p', `waiting for ${detail}`)),
      progress,
    ),
    el('td', { class: 'why' }, why && el('p', why), status, missed > 0 ? misses : ''),
    el('td', { class: 'for' }, oldest && [el('small', 'oldest '), ageOf(oldest)]),
    el('td', { class: 'acts' }, buttons),
  );
}

const failingRow = ({ subscription, failure, own }) =>
  el(
    'tr',
    { class: 'failing' },
    el('th', { scope: 'row' }, flowName(failure, own)),
    el('td', { class: 'why' }, el('p', attempts(failure)), error(failure)),
    el(
      'td',
      { class: 'acts' },
      retryAndSkip(subscription, failure).map(act => button(RESULT, act)),
    ),
  );

/** Only the flows of this relay's producer and of upstreams have a page. */
function flowName({ flow_id: id, source }, own) {
  if (source === own) return el('a', { class: 'id', href: link({ flow: id }) }, id);
  const name = upstreamNamed(source)
    ? el('a', { class: 'id', href: link({ source, flow: id }) }, id)
    : el('span', { class: 'id' }, id);
  return el('span', name, el('small', ` of source ${source}`));
}

const attempts = ({ seq, attempts, at }) =>
  `event ${seq} failed ${plural(attempts, 'time')}, last at ${timeOfDay(at)} UTC`;

const error = ({ summary }) => el('p', { class: 'error' }, summary);
