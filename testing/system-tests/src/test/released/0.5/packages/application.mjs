// What application.py does, on the TypeScript package.
import { append, Producer, readEvents, readFlow, Refused, transaction, Worker } from 'inorder';
import pg from 'pg';

const [database, producerUrl] = process.argv.slice(2);
const pool = new pg.Pool({ connectionString: database });

function refused(error) {
  if (!(error instanceof Refused)) throw error;
  console.log('> refused', error.constructor.name);
}

const tryAppend = (kind, payload, options) =>
  transaction(pool, db => append(db, 'order:1', kind, payload, options))
    .then(seq => console.log(`> appended ${seq}`), refused);

await tryAppend('order.placed', '{"total":12.50}', { eventId: 'e1' });
await tryAppend('order.placed', '{"total":12.50}', { eventId: 'e1' });
await tryAppend('order.paid', {}, { eventId: 'e1' });
await tryAppend('order.paid', {}, { expectedSeq: 0 });
await tryAppend('order.placed', {});

const producer = new Producer(producerUrl);
console.log(`> advanced ${await producer.advance('order:1', 'order.noted', {}, { eventId: 'e2', expectedSeq: 1 })}`);
await producer.advance('order:1', 'order.paid', {}, { expectedSeq: 1 }).catch(refused);

for (const flow of [await readFlow(pool, 'order:1', 'order'), await producer.readFlow('order:1', 'order')]) {
  console.log(`> flow ${flow.seq} ${flow.state}`, ...flow.legal);
}
for (const events of [await readEvents(pool, 'order:1'), await producer.readEvents('order:1')]) {
  console.log('> events', ...events.map(event => event.eventId));
}
await pool.end();

const worker = new Worker(database, 'billing').on('order.*', async (event, db) => {
  if (event.seq === 1 && event.attempt === 1) throw new Error('the first attempt fails');
  console.log(`> handled ${event.eventId} ${event.kind} ${event.json} attempt ${event.attempt}`);
  if (event.seq === 2) await append(db, event.flowId, 'order.paid', {}, { eventId: 'e3' });
  if (event.seq === 3) worker.stop();
});
await worker.run();
