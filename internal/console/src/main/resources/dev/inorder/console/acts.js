// What a person can do for a flow: when it can work, what it will and will not do, which request it
// is, and what its answer means.
import { eventsFrom, find, get, items } from './api.js';
import { nextAfter } from './cells.js';
import { recommended } from './remedies.js';
import { plural } from './words.js';

/** What came of an act, and whether that is what was wanted. */
const good = text => ({ kind: 'told', text });
export const bad = text => ({ kind: 'trouble', text });

/** The acts that can work now, each with a name and what prepares it when it is chosen. */
export function offered(flow, schemas) {
  const { delivery, ledgers, processing } = flow;
  // Sending a damaged event again cannot help.
  if (flow.explain.action === 'repair') return [];
  const acts = [];
  // Neither sending nor applying hurries an erasure that the consumer has accepted.
  const isLast = ledgers.accepted === ledgers.committed && ledgers.applied === ledgers.accepted - 1;
  if (flow.erasure && isLast && processing.progress === 'ready') return [];
  // Only the void helps.
  if (processing.blocked?.reason === 'history_gone') return recommended(flow);
  const hasUnsent = nextAfter(ledgers.accepted, flow) <= ledgers.committed;
  // An event that did not come from this producer is nothing to be let through.
  const isOurs = processing.blocked?.seq <= ledgers.committed;
  // A typed flow's schemas come with its definition, and cannot be switched on.
  if (isOurs && !flow.type && processing.blocked.reason === 'unsupported_schema') {
    acts.push({ name: `support ${schemaName(schemas)}`, prepare: () => support(flow) });
  }
  if (delivery.state === 'quarantined') {
    acts.push({ name: 'release quarantine', service: 'producer', prepare: () => release(flow) });
  } else if (hasUnsent || processing.waiting_for <= ledgers.committed) {
    acts.push({ name: 'send now', service: 'producer', prepare: () => sendNow(flow) });
  } else if (processing.progress === 'ready') {
    // The consumer may have lost it.
    acts.push({ name: 'send again', service: 'producer', prepare: () => sendNow(flow) });
  }
  if (processing.blocked || processing.progress === 'ready') {
    acts.push(applyNow(flow));
  }
  return [...acts, ...recommended(flow)];
}

export const applyNow = flow => ({ name: 'apply now', prepare: () => lookAgain(flow) });

/** Its number, where only one can be meant. */
function schemaName(schemas) {
  const wanted = schemas.filter(({ supported, blocked_flows }) => !supported && blocked_flows > 0);
  return wanted.length === 1 ? `schema ${wanted[0].schema}` : 'its schema';
}

async function sendNow(flow) {
  const { accepted, committed } = flow.ledgers;
  const { waiting_for: missing } = flow.processing;
  const wanted = missing <= committed ? missing : Math.min(nextAfter(accepted, flow), committed);
  const [next] = await items('producer/outbox', eventsFrom(flow.flow_id, wanted), 1);
  if (!next) throw new Error(`Event ${wanted} is deleted. Its base is sent automatically.`);
  const { event_id: id, seq } = next.event;
  return {
    title: `Send event ${seq} of flow ${flow.flow_id} now?`,
    effects: [
      `${id} is sent to the consumer immediately, with the same ID, seq and body.`,
      'No event is skipped. If the consumer already has this one, it is deduplicated.',
    ],
    ...redelivery(id),
  };
}

async function release(flow) {
  const { event_id: id, reason } = flow.delivery;
  return {
    title: `Release ${flow.flow_id} from quarantine?`,
    effects: [
      `${id} is sent again unchanged. If the consumer accepts it, delivery resumes.`,
      `This does not fix the cause. If the consumer returns ${reason} again, the flow stays quarantined.`,
    ],
    ...redelivery(id),
  };
}

const redelivery = id => ({
  method: 'POST',
  path: `api/producer/outbox/${encodeURIComponent(id)}/redeliver`,
  body: {},
  told({ accepted, delivery }) {
    if (accepted) return good(`${id} was sent and accepted.`);
    return delivery.state === 'quarantined'
      ? bad(`${id} was sent and rejected again: ${delivery.reason}.`)
      : good(`No result for ${id} yet. It will be sent as soon as its flow can proceed.`);
  },
});

async function lookAgain({ flow_id: id }) {
  return {
    title: `Apply the pending events of flow ${id} now?`,
    effects: [
      'The consumer tries to apply the next event of this flow, then the later ones.',
      'No event is skipped. An event that still cannot be applied stays in the inbox.',
    ],
    method: 'POST',
    path: `api/consumer/projection/${encodeURIComponent(id)}/apply`,
    body: {},
    told: ({ applied, stopped }) =>
      (ENDS[stopped].isBad ? bad : good)(
        `${plural(applied, 'event')} applied. ${ENDS[stopped].text}`,
      ),
  };
}

/** What an apply run ended at. */
const ENDS = {
  idle: { text: 'No more events are pending.' },
  limit: { text: 'More events are pending.' },
  gap: { text: 'The next event is missing.', isBad: true },
  blocked: { text: 'The next event still cannot be applied.', isBad: true },
};

async function support({ processing }) {
  const [entry, { schemas }] = await Promise.all([
    find(`api/consumer/inbox/${encodeURIComponent(processing.blocked.event_id)}`),
    get('api/consumer/schemas'),
  ]);
  const schema = entry?.event.schema;
  const known = schemas.find(item => item.schema === schema);
  if (!known)
    throw new Error(`The consumer cannot decode schema ${schema}. Upgrade the consumer.`);
  const flows = plural(known.blocked_flows, 'flow');
  return {
    title: `Support schema ${schema}?`,
    effects: [
      `The consumer starts decoding events of schema ${schema}. This unblocks ${flows} immediately.`,
      'Flows that are blocked for another reason stay blocked. No event is changed.',
    ],
    method: 'PUT',
    path: `api/consumer/schemas/${schema}`,
    body: { supported: true },
    told: () => good(`Schema ${schema} is now supported; ${flows} can proceed.`),
  };
}
