// Looks at the programs, and shows what the address names.
import { read } from './address.js';
import { flowTypes, get } from './api.js';
import { showBulkRetry } from './bulk.js';
import { forget } from './doing.js';
import { byId, say } from './dom.js';
import { withEarlyEvents } from './early.js';
import { escaped } from './escape.js';
import { showChoice } from './find.js';
import { everything, showFlow } from './flow.js';
import { overview, showFlows, withAnswered } from './flows.js';
import { showAsOf, showPrograms } from './head.js';
import { follow } from './live.js';
import { subscriptions } from './subscription-data.js';
import { showSubscriptions } from './subscriptions.js';
import { showTiles } from './tiles.js';
import { happenings, showTimeline } from './timeline.js';
import { setClock } from './words.js';

/** What was answered last. It is kept, and shown, where a program does not answer any more. */
const last = {};

/** Asks for all that is shown, and shows it unless the address has changed meanwhile. */
async function look() {
  const address = location.hash;
  const { flow } = read();
  const asked = {
    producer: overview().then(timed),
    consumer: get('api/consumer/overview'),
    schemas: get('api/consumer/schemas').then(({ schemas }) => schemas),
    types: flowTypes(),
    ...(flow ? { flow: everything(flow) } : { timeline: happenings(), subscriptions: subscriptions() }),
  };
  if (!flow) asked.flows = asked.producer.then(withAnswered).then(withEarlyEvents);
  const answers = await Promise.all([...Object.entries(asked).map(settle), showPrograms()]);
  if (address === location.hash) {
    answers.filter(Boolean).forEach(([name, answer]) => (last[name] = answer));
    show();
  }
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
  const { flow } = read();
  const { producer, consumer, flows, timeline, schemas = [], types = [] } = last;
  byId('overview').hidden = Boolean(flow);
  byId('flow').hidden = !flow;
  showChoice(types);
  const needsALook = showTiles(producer, consumer);
  document.title = `${needsALook ? '(!) ' : ''}${flow ? `${escaped(flow)} · ` : ''}Inorder`;
  if (producer) showAsOf(producer.as_of);
  showState();
  if (flow && last.flow) showFlow(last.flow, schemas, types);
  byId('flows').hidden = !flows;
  if (flows) showFlows(flows, producer, schemas);
  showBulkRetry(flows);
  showSubscriptions(last.subscriptions);
  if (timeline) showTimeline(timeline, last.subscriptions?.actions);
}

const live = follow(look);

addEventListener('acted', live.now);
addEventListener('hashchange', () => {
  forget();
  // They are another address's.
  delete last.flows;
  delete last.flow;
  delete last.subscriptions?.failing;
  live.now();
});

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
