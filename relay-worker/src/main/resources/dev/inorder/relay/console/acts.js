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
  const hasUnsent = nextAfter(ledgers.accepted, flow) <= ledgers.committed;
  // An event that did not come from this producer is nothing to be let through.
  const isOurs = processing.blocked?.seq <= ledgers.committed;
  // A typed flow's schemas come with its definition, and cannot be switched on.
  if (isOurs && !flow.type && processing.blocked.reason === 'unsupported_schema') {
    acts.push({ name: `support ${schemaName(schemas)}`, prepare: () => support(flow) });
  }
  if (delivery.state === 'quarantined') {
    acts.push({ name: 'release quarantine', prepare: () => release(flow) });
  } else if (hasUnsent || processing.waiting_for <= ledgers.committed) {
    acts.push({ name: 'send now', prepare: () => sendNow(flow) });
  } else if (processing.progress === 'ready') {
    // The consumer may have lost it.
    acts.push({ name: 'send again', prepare: () => sendNow(flow) });
  }
  if (processing.blocked || processing.progress === 'ready') {
    acts.push({ name: 'look again', prepare: () => lookAgain(flow) });
  }
  return [...acts, ...recommended(flow)];
}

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
  const { event_id: id, seq } = next.event;
  return {
    title: `Send step ${seq} of ${flow.flow_id} now?`,
    effects: [
      `${id} is sent to the consumer at once, as it is: same id, same step, same body.`,
      'Nothing is skipped, and nothing is done twice: a consumer that has it says so.',
    ],
    ...redelivery(id),
  };
}

async function release(flow) {
  const { event_id: id, reason } = flow.delivery;
  return {
    title: `Release ${flow.flow_id} from quarantine?`,
    effects: [
      `${id} is sent again as it is. If the consumer takes it now, the flow goes on.`,
      `Nothing is corrected by it: where the consumer still says ${reason}, the flow stays aside.`,
    ],
    ...redelivery(id),
  };
}

const redelivery = id => ({
  method: 'POST',
  path: `api/producer/outbox/${encodeURIComponent(id)}/redeliver`,
  body: {},
  told({ accepted, delivery }) {
    if (accepted) return good(`${id} was sent: the consumer has it.`);
    return delivery.state === 'quarantined'
      ? bad(`${id} was sent and refused again: ${delivery.reason}.`)
      : good(`${id} is not answered yet. It is sent as soon as its flow may go on.`);
  },
});

async function lookAgain({ flow_id: id }) {
  return {
    title: `Have the consumer look at ${id} again?`,
    effects: [
      'It tries the next step of this flow now, and those behind it.',
      'Nothing is stepped over: a step that still cannot be applied stays where it is.',
    ],
    method: 'POST',
    path: `api/consumer/projection/${encodeURIComponent(id)}/apply`,
    body: {},
    told: ({ applied, stopped }) =>
      (ENDS[stopped].isBad ? bad : good)(
        `${plural(applied, 'step')} applied. ${ENDS[stopped].text}`,
      ),
  };
}

/** What an apply run ended at. */
const ENDS = {
  idle: { text: 'Nothing else of it waits.' },
  limit: { text: 'There are more.' },
  gap: { text: 'The next step is missing.', isBad: true },
  blocked: { text: 'The next step still cannot be applied.', isBad: true },
};

async function support({ processing }) {
  const [entry, { schemas }] = await Promise.all([
    find(`api/consumer/inbox/${encodeURIComponent(processing.blocked.event_id)}`),
    get('api/consumer/schemas'),
  ]);
  const schema = entry?.event.schema;
  const known = schemas.find(item => item.schema === schema);
  if (!known)
    throw new Error(`This consumer cannot decode schema ${schema}: it needs a newer one.`);
  const flows = plural(known.blocked_flows, 'flow');
  return {
    title: `Support schema ${schema}?`,
    effects: [
      `The consumer decodes events of schema ${schema} from now on. This frees ${flows} at once.`,
      'Flows that are blocked for another reason stay blocked. No event is changed.',
    ],
    method: 'PUT',
    path: `api/consumer/schemas/${schema}`,
    body: { supported: true },
    told: () => good(`Schema ${schema} is supported now; ${flows} can go on.`),
  };
}
