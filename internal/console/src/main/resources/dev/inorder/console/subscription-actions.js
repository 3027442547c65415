// Pause, resume, retry and skip, in the form that acts.js uses for operator actions.
import { send } from './api.js';
import { invalidate } from './subscription-data.js';

const told = text => ({ kind: 'told', text });

const action = (name, subscription, path, details) => ({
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
        `This event will never be delivered to ${name}. This cannot be undone.`,
        'An earlier attempt, or one in flight, may have had an effect at the receiver.',
        "The flow's later events follow. The event stays applied, and other subscriptions still get it.",
      ],
      hasDryRun: true,
      told: ({ dry_run: isDryRun }) =>
        told(`${isDryRun ? 'Would skip' : 'Skipped'} ${event} for ${name}.`),
    }),
  ];
}
