// The actions on subscriptions, in the form that acts.js uses for operator actions.
import { send } from './api.js';
import { el } from './dom.js';
import { invalidate } from './subscription-data.js';
import { plural } from './words.js';

export const told = text => ({ kind: 'told', text });

export const action = (name, subscription, path, details) => ({
  name,
  prepare: () => ({
    method: 'POST',
    path: `api/consumer/subscriptions/${encodeURIComponent(subscription)}/${path}`,
    body: {},
    send: request => send(request).finally(invalidate),
    ...details,
  }),
});

export const pauseOrResume = subscription =>
  subscription.state === 'paused' ? resume(subscription) : pause(subscription);

const pause = ({ name }) =>
  action('pause', name, 'pause', {
    title: `Pause subscription ${name}?`,
    effects: [
      `${name} gets no further events until it is resumed. Events in flight may still be handled.`,
      'Events are still applied, and wait for it. None is skipped.',
    ],
    told: ({ result }) =>
      told(`Subscription ${name} is ${result === 'unchanged' ? 'already ' : ''}paused.`),
  });

const resume = ({ name, reason }) =>
  action('resume', name, 'resume', {
    title: `Resume subscription ${name}?`,
    effects: [`It was paused because: ${reason}`, `${name} gets all its unhandled events, in order.`],
    told: ({ result }) =>
      told(`Subscription ${name} ${result === 'unchanged' ? 'was not paused' : 'is resumed'}.`),
  });

/** The request names the count that is shown, so it cannot clear a later miss. */
export const acknowledge = ({ name, missed }) =>
  action('acknowledge', name, 'acknowledge', {
    title: `Acknowledge ${plural(missed, 'missed event')} of ${name}?`,
    effects: [
      `The record of the missed events is cleared, and ${name} does not get them. This cannot be undone.`,
      'Replay those that are still stored first.',
    ],
    body: { events: missed },
    told: ({ events }) => told(`Acknowledged ${plural(events, 'missed event')} of ${name}.`),
  });

/** Each dialog starts with fresh options. */
export const replay = subscription => ({
  name: 'replay',
  prepare: () => action('replay', subscription.name, 'replay', replayDialog(subscription)).prepare(),
});

function replayDialog({ name, missed, skipped }) {
  const body = missed > 0 || !skipped ? { missed: missed > 0 } : { skipped: true };
  const field = (label, member, valueOf, attributes) => {
    const oninput = ({ target }) => (body[member] = valueOf(target) || undefined);
    return el('label', label, el('input', { name: member, oninput, ...attributes }));
  };
  const checkbox = (label, member) =>
    field(label, member, ({ checked }) => checked, { type: 'checkbox', checked: Boolean(body[member]) });
  // A value that is no number is sent as it is, so that the consumer says what is wrong with it.
  const seq = ({ value }) => (/^\s*[1-9]\d*\s*$/.test(value) ? Number(value) : value.trim());
  const time = ({ value }) => value.trim();
  const example = { placeholder: '2026-03-01T09:30:00Z' };
  return {
    title: `Replay events for ${name}?`,
    effects: [
      `Stored events of all sources are queued for ${name} again, in order within each flow.`,
      'Unless you choose only missed or skipped events, this includes handled ones, which you must then confirm.',
      'The dry run counts the events, those that would arrive late, and those no longer stored.',
    ],
    options: el(
      'div',
      checkbox('Only missed events ', 'missed'),
      skipped > 0 ? checkbox('Only skipped events ', 'skipped') : '',
      field('Flow ID (optional) ', 'flow_id', ({ value }) => value),
      field('Kinds (optional, comma-separated) ', 'kinds', ({ value }) => value.match(/[^\s,]+/g)),
      field('First seq (optional) ', 'first_seq', seq),
      field('Last seq (optional) ', 'last_seq', seq),
      field('Applied since (optional) ', 'since', time, example),
      field('Applied before (optional) ', 'until', time, example),
    ),
    body,
    hasDryRun: true,
    told: replayPlan,
  };
}

function replayPlan(plan) {
  const { name, result, events, after_later_events: late, not_stored: gone } = plan;
  const sentences = [
    result === 'unchanged'
      ? `There is nothing to replay for ${name}.`
      : `${plan.dry_run ? 'Would replay' : 'Replaying'} ${plural(events, 'event')} for ${name}.`,
    plan.repeated > 0 && `Handled before, and so repeated: up to ${plural(plan.repeated, 'event')}.`,
    late > 0 &&
      `The handler gets ${plural(late, 'event')} after it has handled a later event of the same flow.`,
    gone > 0 && `No longer stored, and so not replayed: up to ${plural(gone, 'event')}.`,
    !plan.counted_all && 'Counting stopped at its limit, so the real numbers may be higher.',
    ...(plan.warnings ?? []),
  ];
  return told(sentences.filter(Boolean).join(' '));
}

export const cancelReplay = ({ name }) =>
  action('cancel replay', name, 'cancel', {
    title: `Cancel the replays of ${name}?`,
    effects: [
      'The events that replays have queued, and that are not yet handled, leave the queue.',
      'Missed and skipped ones are listed as such again. Events that were waiting anyway stay.',
      'A flow that is partly replayed stops at an old event, and a rebuild stays incomplete.',
    ],
    hasDryRun: true,
    told: ({ result, events, dry_run: isDryRun }) =>
      told(
        `${isDryRun ? 'Would take' : 'Took'} ${plural(events, 'event')} out of the queue of ${name}.` +
          (result === 'cancelling' ? ' Some are left, so cancel again.' : ''),
      ),
  });

/** Both name the source and seq that are shown, so they cannot hit another event. */
export function retryAndSkip({ name, state }, { source, flow_id: id, seq }) {
  const event = `event ${seq} of flow ${id}`;
  const query = source ? `?${new URLSearchParams({ source })}` : '';
  const onEvent = (verb, details) =>
    action(verb, name, `flows/${encodeURIComponent(id)}/${verb}${query}`, {
      body: { seq },
      ...details,
    });
  const when = { paused: 'once it is resumed', down: 'when its endpoint is next probed' }[state];
  return [
    onEvent('retry', {
      title: `Retry ${event} for ${name}?`,
      effects: [
        `The backoff ends, and ${name} can get the event again ${when ?? 'immediately'}.`,
        'No event is skipped. If this one fails again, its flow keeps waiting.',
      ],
      told: () => told(`The retry of ${event} for ${name} is scheduled.`),
    }),
    onEvent('skip', {
      title: `Skip ${event} for ${name}?`,
      effects: [
        `This event will never be delivered to ${name}, unless you replay it.`,
        'An earlier attempt, or one in flight, may have had an effect at the receiver.',
        "The flow's later events follow. The event stays applied, and other subscriptions still get it.",
      ],
      hasDryRun: true,
      told: ({ dry_run: isDryRun }) =>
        told(`${isDryRun ? 'Would skip' : 'Skipped'} ${event} for ${name}.`),
    }),
  ];
}
