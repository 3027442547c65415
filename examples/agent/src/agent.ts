// Proposes a booking's steps until its flow ends. All its state is in the flow, so you can kill it at any time.
import { setTimeout } from 'node:timers/promises';
import { Conflict, InvalidRequest, InvalidTransition, Producer, Stale } from 'inorder';
import { model } from './model.js';

const REFUSALS_IN_A_ROW = 3;
const [url = '', booking = ''] = process.argv.slice(2);
const producer = new Producer(url);

/** A flow type orders the events, but does not say who may append them. Approving is not for the agent. */
const isOwnStep = (kind: string): boolean => kind.endsWith('_requested');

let refusals: string[] = [];
let flow = await producer.readFlow(booking, 'booking');
console.log(`starts at seq ${flow.seq}, in the state ${flow.state}`);

for (; flow.legal?.length; flow = await producer.readFlow(booking, 'booking')) {
  const legal = flow.legal.filter(isOwnStep);
  if (legal.length === 0) {
    await setTimeout(200);
    continue;
  }
  const step = await model({ history: await producer.readEvents(booking), legal, refusal: refusals.at(-1) });
  try {
    if (!isOwnStep(step.kind)) throw new InvalidRequest(`${step.kind} is not one of the agent's steps`);
    // expectedSeq refuses the step if the flow has moved while the model was thinking.
    const options = { eventId: `${booking}/${flow.seq + 1}`, expectedSeq: flow.seq };
    console.log(`${step.kind} is committed at seq ${await producer.advance(booking, step.kind, step.payload, options)}`);
    refusals = [];
  } catch (error) {
    if (error instanceof Stale || error instanceof Conflict) continue;
    const isModelsFault = error instanceof InvalidTransition || error instanceof InvalidRequest;
    if (!isModelsFault || refusals.push(error.message) === REFUSALS_IN_A_ROW) throw error;
    console.log(`refused: ${error.message}`);
  }
}
console.log(`ends in the state ${flow.state}`);
