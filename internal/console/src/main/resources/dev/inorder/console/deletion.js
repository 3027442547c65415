// A flow's deleted events and its erasure, and the action that erases it.
import { el } from './dom.js';
import { bytes, count, plural } from './words.js';

/** The seq up to which a service has deleted the events of a flow or a projection, or 0. */
export const baseSeq = flow => flow?.base?.seq ?? 0;

/** Its state, unless its erasure says more. */
export const stateOf = flow => flow.erasure ?? flow.state;

const ERASURE_HOLDS = {
  relay: () => "the relay's consumer",
  reader: name => `reader ${name}`,
  producer: () => "the producer's own deletion",
};

const waitsFor = holds =>
  holds.map(({ by, name }) => ERASURE_HOLDS[by]?.(name) ?? by).join(', ');

/** Notes on what each service has deleted, given its flow or projection by its name. */
export function deleted(services) {
  const notes = Object.entries(services)
    .filter(([, flow]) => flow)
    .flatMap(([service, flow]) => [erasureNote(service, flow), baseNote(service, flow)])
    .filter(Boolean);
  if (notes.length === 0) return undefined;
  return el(
    'section',
    { class: 'deleted' },
    el('h3', 'Retention and erasure'),
    notes.map(note => el('p', note)),
  );
}

function baseNote(service, { base, erasure }) {
  if (!base) return undefined;
  const state = erasure ? '' : ` They left the state ${base.state}.`;
  return `Events up to seq ${count(base.seq)} are deleted at the ${service}.${state}`;
}

function erasureNote(service, { erasure, erasure_held_by: holds }) {
  if (!erasure) return undefined;
  if (service === 'consumer') return `The flow is ${erasure} at the consumer.`;
  if (erasure === 'erased') return 'The flow is erased at the producer and at every consumer.';
  return `The erasure is unfinished.${holds?.length ? ` It waits for ${waitsFor(holds)}.` : ''}`;
}

/** The built-in flow cannot be erased. */
export const isErasable = flow => Boolean(flow?.type) && flow.seq > 0 && !flow.erasure;

export const erase = ({ flow_id: id }) => ({
  name: 'erase',
  service: 'producer',
  prepare: () => ({
    title: `Erase flow ${id}?`,
    effects: [
      'The flow ends, and takes no more events. This cannot be undone.',
      'The producer and every consumer delete its payloads, once they are delivered and handled there.',
      "The flow's ID, your name and the reason are kept, so put no personal data in the reason.",
      "Backups, Kafka and your handlers' own tables are not changed.",
    ],
    method: 'POST',
    path: `api/producer/flows/${encodeURIComponent(id)}/erase`,
    body: {},
    hasDryRun: true,
    told: response => ({ kind: 'told', text: outcome(id, response) }),
  }),
});

function outcome(id, { result, dry_run: isDryRun, seq, events, bytes: size }) {
  if (result === 'erased') return `Flow ${id} is erased.`;
  if (!isDryRun) return `The erasure of flow ${id} is committed at seq ${count(seq)}.`;
  return `Flow ${id} would be erased. The producer stores ${plural(events, 'event')} of it (${bytes(size)}).`;
}
