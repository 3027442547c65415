// The status of an upstream's flow in this service, and its remedies. A flow here is its projection
// with the progress of each subscription, plus `parked` while it is parked.
import { applyNow } from './acts.js';
import { cellRows, handlerRow } from './cells.js';
import { button } from './doing.js';
import { remedy } from './remedies.js';
import { retryAndSkip } from './subscription-actions.js';
import { count, plural } from './words.js';

const TO_APPLY = { word: 'to apply', why: 'Accepted events wait to be applied.' };
const ERASING = {
  word: 'erasing',
  why: "The erasure is applied once every subscription has handled the flow's events, and they are deleted.",
};

const failing = ({ subscriptions = [] }) => subscriptions.filter(({ last_error: error }) => error);

/** Everything that holds a flow, as `{word, seq, since, why, advice}`, worst first. */
export function holds(flow) {
  const { parked, blocked, progress, since, last_seq: applied, subscriptions = [] } = flow;
  return [
    parked && { ...parked, word: 'parked', ...explained(parked) },
    blocked && { word: 'blocked', seq: blocked.seq, since, ...explained(blocked) },
    progress === 'gap' && {
      word: 'gap',
      seq: flow.waiting_for,
      since,
      why: `Event ${count(flow.waiting_for)} is missing, and later ones wait for it.`,
    },
    ...failing(flow).map(({ name, oldest_unhandled_at: oldest, last_error: last }) => ({
      word: 'unhandled',
      seq: last.seq,
      since: oldest,
      why: `${name} failed ${plural(last.attempts, 'time')} at event ${count(last.seq)}: ${last.summary}`,
    })),
    ...subscriptions
      .filter(({ missed }) => missed > 0)
      .map(({ name, missed }) => ({
        word: 'missed',
        why: `${name} has missed ${plural(missed, 'event')}.`,
      })),
    progress === 'ready' && { seq: applied + 1, ...(flow.erasure ? ERASING : TO_APPLY) },
    ...subscriptions
      .filter(({ lag, last_error: error }) => lag > 0 && !error)
      .map(({ name, state, lag, oldest_unhandled_at: oldest }) => ({
        word: 'to handle',
        since: oldest,
        why: `${name} ${state === 'active' ? '' : `is ${state} and `}has ${plural(lag, 'event')} to handle.`,
      })),
  ].filter(Boolean);
}

const remediesOf = stall => stall?.explanation.remedies ?? [];

const explained = ({ explanation: { why, remedies } }) => ({
  why,
  advice: remedies.map(({ advice }) => advice).join(' '),
});

const EXCEPTIONS = {
  skipped: 'skipped',
  acknowledged: 'missed and acknowledged',
  voided: 'voided',
  unwanted: 'not wanted',
};

/** A sentence for each subscription and way in which it has passed events without handling them. */
export const exceptions = (subscriptions = []) =>
  subscriptions.flatMap(({ name, states }) =>
    Object.entries(EXCEPTIONS).flatMap(([word, text]) => {
      const ranges = states.filter(({ state }) => state === word);
      const events = ranges.reduce((sum, range) => sum + range.last_seq - range.first_seq + 1, 0);
      return events > 0 ? [`${name}: ${plural(events, 'event')} ${text}.`] : [];
    }),
  );

/** What is true of a flow that nothing holds. It is called handled only if every event is. */
export function atRest({ erasure, subscriptions = [] }) {
  if (erasure) return 'The flow is erased, and its payloads are deleted here.';
  const isHandled = ({ states }) => states.every(({ state }) => state === 'handled');
  const andHandled = subscriptions.length > 0 && subscriptions.every(isHandled) ? ' and handled' : '';
  return [`All accepted events are applied${andHandled}.`, ...exceptions(subscriptions)].join(' ');
}

/** A row of cells for what is applied, and one for each subscription. */
export function sourceCells(flow) {
  const { last_seq: applied, parked, blocked, waiting_for: missing, subscriptions = [] } = flow;
  const next = flow.progress === 'ready' ? applied + 1 : undefined;
  function stateOf(seq) {
    if (seq === blocked?.seq || seq === parked?.seq) return 'stopped';
    if (seq === missing) return 'missing';
    if (seq === next) return 'waiting';
    return seq <= applied ? 'done' : 'yet';
  }
  const special = [blocked?.seq, parked?.seq, missing, next].filter(Boolean);
  const handlers = subscriptions.map(subscription => handlerRow(subscription, applied));
  return cellRows([{ label: 'applied', stateOf, ends: [applied], special }, ...handlers]);
}

/** The remedies for a parked or blocked flow. */
export function sourceButtons(flow) {
  const { flow_id: id, parked, blocked } = flow;
  const canApply = blocked ? blocked.reason !== 'history_gone' : flow.progress === 'ready' && !flow.erasure;
  const offered = stall =>
    remediesOf(stall).map(({ action, event_id: event }) => {
      if (action === 'acknowledge') return acknowledgement(id);
      const act = ['evict', 'void'].includes(action) && remedy(action, event, stall.reason);
      return act && stall === parked ? { ...act, name: action } : act;
    });
  const acts = [...offered(parked), canApply && applyNow(flow), ...offered(blocked)];
  return acts.filter(Boolean).map(act => button(id, act));
}

/** Retry and skip, where it is clear which subscription they are for. */
export function handlerButtons(flow) {
  const [only, other] = failing(flow);
  if (!only || other) return [];
  return retryAndSkip(only, only.last_error).map(act => button(flow.flow_id, act));
}

const acknowledgement = id => ({
  name: 'acknowledge',
  prepare: () => ({
    title: `Acknowledge the conflict of flow ${id}?`,
    effects: [
      "The events that this service has applied stay in effect, in place of the producer's.",
      "The producer's later events are fetched and applied. This cannot be undone.",
      "A later event that does not fit this service's state will block the flow.",
    ],
    method: 'POST',
    path: `api/consumer/parked/${encodeURIComponent(id)}/acknowledge`,
    body: {},
    hasDryRun: true,
    told: ({ dry_run: isDryRun, detail }) => ({
      kind: 'told',
      text: `The conflict of flow ${id} ${isDryRun ? 'would be' : 'is'} acknowledged. ${detail}`,
    }),
  }),
});
