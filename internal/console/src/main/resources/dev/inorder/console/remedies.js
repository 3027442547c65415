// Void, evict and acknowledge, in the form that acts.js uses for operator actions.
import { eventsFrom, items } from './api.js';

const MAX_SEARCHED_EVENTS = 500;
const REMEDIES = {
  void: {
    table: 'consumer/inbox',
    title: id => `Void ${id}?`,
    effects: [
      'The consumer skips this event without executing it, then applies the later events.',
      'The event stays in the history, marked as voided. This cannot be undone.',
    ],
  },
  evict: {
    table: 'consumer/inbox',
    title: id => `Evict ${id} from the consumer's inbox?`,
    effects: [
      "The consumer's copy is removed from the inbox and is kept as evidence.",
      'If the producer has an event with this seq, it is delivered again automatically.',
    ],
  },
  acknowledge: {
    table: 'producer/outbox',
    title: id => `Acknowledge the conflict of ${id}?`,
    effects: [
      'The event that the consumer applied at this seq stays in effect.',
      "The producer's event is never delivered, but its later events are. This cannot be undone.",
      "A later event that does not fit the consumer's state will block the flow.",
    ],
  },
};

const VOID_BASE = {
  ...REMEDIES.void,
  title: () => 'Void the base, and skip the deleted events?',
  effects: [
    'The flow continues from the state of the base, and the later events are applied.',
    'No subscription gets the deleted events. This cannot be undone.',
    'To keep them instead, restore a backup of the consumer that has them.',
  ],
};

const serviceOf = name => REMEDIES[name].table.split('/')[0];

/** The remedy that the flow's explanation names, as a list of at most one action. */
export function recommended(flow) {
  const { action: name, event_id: id } = flow.explain;
  if (!Object.hasOwn(REMEDIES, name)) return [];
  const reason = flow.processing.blocked?.reason;
  const prepare = async () => request(name, id ?? (await rival(flow)), reason);
  return [{ name, service: serviceOf(name), prepare }];
}

/** A remedy for an event that the operator chooses. `reason` is why it is blocked, if it is. */
export const remedy = (name, id, reason) => ({
  name: `${name} this event`,
  service: serviceOf(name),
  prepare: () => request(name, id, reason),
});

/** The inbox event at the refused event's seq; without a refusal, the first one behind the gap. */
async function rival({ flow_id: id, explain, delivery }) {
  const from = (path, seq, limit) => items(path, eventsFrom(id, seq), limit);
  const outbox = await from('producer/outbox', explain.seq, MAX_SEARCHED_EVENTS);
  const seq = outbox.find(({ event }) => event.event_id === delivery.event_id)?.event.seq;
  const [entry] = await from('consumer/inbox', seq ?? explain.seq, 1);
  if (entry && (!delivery.event_id || entry.event.seq === seq)) return entry.event.event_id;
  throw new Error(`Found no event of flow ${id} to evict. The flow's page lists its inbox events.`);
}

function request(name, id, reason) {
  const isBase = name === 'void' && reason === 'history_gone';
  const { table, title, effects } = isBase ? VOID_BASE : REMEDIES[name];
  return {
    title: title(id),
    effects,
    method: 'POST',
    path: `api/${table}/${encodeURIComponent(id)}/${name}`,
    body: {},
    hasDryRun: true,
    told: ({ result, dry_run: isDryRun, flow_id: flow, seq, detail }) => ({
      kind: 'told',
      text: `${id} (seq ${seq} of ${flow}) ${isDryRun ? 'would be' : 'is'} ${result}. ${detail}`,
    }),
  };
}
