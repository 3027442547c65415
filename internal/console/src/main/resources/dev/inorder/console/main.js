// Looks at the programs, and shows what the address names.
import { loadAccess } from './access.js';
import { read } from './address.js';
import { flowTypes, get, loadHost } from './api.js';
import { showBulkRetry } from './bulk.js';
import { forget } from './doing.js';
import { byId, say } from './dom.js';
import { withEarlyEvents } from './early.js';
import { escaped } from './escape.js';
import { showChoice } from './find.js';
import { everything, showFlow } from './flow.js';
import { overview, showFlows, withAnswered, withHandlers } from './flows.js';
import { showAsOf, showPrograms } from './head.js';
import { follow } from './live.js';
import { showMap } from './map.js';
import { hasMap, hasRelay, loadNetwork, upstreamNamed } from './network.js';
import { showPeer, stalledFlows } from './peer.js';
import { offerRetention } from './retention.js';
import { showSourceFlow, sourceFlow } from './source-flow.js';
import { showSourceFlows, sourceFlows } from './source-flows.js';
import { subscriptions } from './subscription-data.js';
import { showSubscriptions } from './subscriptions.js';
import { showTiles } from './tiles.js';
import { happenings, showTimeline } from './timeline.js';
import { setClock } from './words.js';

const REST_MS = 5000;

/** Only the producer's own flows wake the page, so upstreams, handlers and readers are polled. */
const NETWORK_REST_MS = 1500;

/** What was answered last. It is kept, and shown, where a program does not answer any more. */
const last = {};

/** Asks for all that is shown, and shows it unless the address has changed meanwhile. */
async function look() {
  const address = location.hash;
  await Promise.all([loadHost(), loadAccess()]);
  const network = loadNetwork();
  // What else to ask depends on the network. Later looks at a pipe need not wait for it.
  if (!last.producer || hasMap()) await network;
  const asked = read().source ? ofSource() : ofProducer();
  const answers = await Promise.all([...Object.entries(asked).map(settle), showPrograms()]);
  await network;
  if (address === location.hash) {
    answers.filter(Boolean).forEach(([name, answer]) => (last[name] = answer));
    show();
  }
}

function ofProducer() {
  const { flow } = read();
  const asked = {
    producer: overview().then(timed),
    types: flowTypes('producer'),
    ...(hasRelay() && {
      consumer: get('api/consumer/overview'),
      schemas: get('api/consumer/schemas').then(({ schemas }) => schemas),
    }),
  };
  if (flow) return { ...asked, flow: everything(flow) };
  const handlers = subscriptions();
  // The producer's flows are shown even while the consumer is down.
  const flows = Promise.all([asked.producer.then(withAnswered), handlers.catch(() => ({ items: [] }))]).then(
    ([own, known]) => withHandlers(own, known),
  );
  return {
    ...asked,
    flows: hasRelay() ? flows.then(withEarlyEvents) : flows,
    timeline: happenings(),
    subscriptions: handlers,
    stalled: stalledFlows(),
  };
}

/** Follow-up requests name the source, because the address may have changed by then. */
function ofSource() {
  const { source, flow } = read();
  const producer = get('api/producer/overview?limit=1').then(timed);
  if (!upstreamNamed(source)) return { producer };
  const asked = { producer, consumer: get('api/consumer/overview'), types: flowTypes('consumer') };
  if (flow) return { ...asked, flow: sourceFlow(source, flow) };
  const handlers = subscriptions();
  const flows = Promise.all([asked.consumer, handlers]).then(([totals, { items }]) =>
    sourceFlows(source, totals, items),
  );
  return { ...asked, subscriptions: handlers, flows };
}

const settle = ([name, promise]) =>
  promise.then(
    answer => [name, answer],
    () => undefined,
  );

/** Ages are told by the clock of the producer. */
function timed(answer) {
  setClock(answer.as_of);
  return answer;
}

function show() {
  const { flow, source } = read();
  const { producer, consumer, flows, timeline, schemas = [], types = [] } = last;
  byId('overview').hidden = Boolean(flow);
  byId('flow').hidden = !flow;
  showChoice(types);
  const projection = source ? last.flow?.flow : last.flow?.projection;
  const handlers = flow ? projection?.subscriptions : last.subscriptions?.items;
  const needsALook = [showMap(producer), showTiles(producer, consumer, handlers)].includes(true);
  showPeer(last.stalled);
  document.title = `${needsALook ? '(!) ' : ''}${flow ? `${escaped(flow)} · ` : ''}Inorder`;
  if (producer) showAsOf(producer.as_of);
  showState();
  byId('flows').hidden = !flows;
  byId('activity').hidden = Boolean(source);
  byId('columns').classList.toggle('single', Boolean(source));
  // Otherwise the title and legend of another source's list would stay.
  byId('columns').hidden = !flows && hasMap();
  if (source) {
    if (flow) showSourceFlow(last.flow, types);
    if (flows) showSourceFlows(flows);
  } else {
    if (flow && last.flow) showFlow(last.flow, schemas, types);
    if (flows) showFlows(flows, producer, schemas);
  }
  showBulkRetry(source ? [] : flows);
  showSubscriptions(last.subscriptions);
  if (timeline) showTimeline(timeline, last.subscriptions?.actions);
}

const live = follow(look, () => (hasMap() ? NETWORK_REST_MS : REST_MS));
let shownSource = read().source;

addEventListener('acted', live.now);
addEventListener('hashchange', () => {
  forget();
  // They are another address's.
  delete last.flows;
  delete last.flow;
  delete last.stalled;
  if (shownSource !== read().source) {
    delete last.consumer;
    delete last.types;
  }
  shownSource = read().source;
  delete last.subscriptions?.failing;
  live.now();
});

offerRetention();

let isPaused = false;
byId('pause').addEventListener('click', ({ currentTarget }) => {
  isPaused = !isPaused;
  say(currentTarget, isPaused ? 'Resume' : 'Pause');
  showState();
  live.pause(isPaused);
});

function showState() {
  const state = isPaused ? 'paused' : last.producer ? 'live' : 'connecting';
  say(byId('state'), state);
  byId('state').className = state;
}
