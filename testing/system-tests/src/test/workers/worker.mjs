// What ContractWorker and LibraryWorker do, in TypeScript's package. The arguments are the same.
import { append, Worker } from 'inorder';

const [url, subscriptions, seed, mode] = process.argv.slice(2);
let shouldHold = false;
let calls = Number(BigInt(seed) % 100n);

function create(name) {
  async function insert(event, db) {
    console.log('busy');
    if (shouldHold) await new Promise(() => console.log('holding'));
    await db.query(
      'INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES ($1, $2, $3, $4, $5)',
      [name, event.source, event.flowId, event.seq, `${event.eventId} ${event.kind} ${event.schema} ${event.json}`]);
  }

  const insertAnd = then => (event, db) => insert(event, db).then(() => then(db));
  const fail = () => Promise.reject(new Error('a test'));
  const options = { concurrency: 2, batchSize: 100, pollIntervalMs: mode === 'woken' ? 3_600_000 : 100 };
  return new Worker(url.replace('jdbc:', ''), name, options)
    .on('job.noted', insert)
    .on(['*', 'ledger.@erased'], insertAnd(() => ++calls % 100 === 0 && fail()))
    .on('job.poisoned', insertAnd(fail))
    .on('job.committing', insertAnd(db => db.query('COMMIT')))
    .on('job.swallowing', insertAnd(db => db.query('SELECT 1 / 0').catch(() => undefined)))
    .on('job.refused', insertAnd(db => append(db, `reply:${name}`, 'job.noted', {}, { expectedSeq: 9 }).catch(() => undefined)))
    .on('job.asked', (event, db) =>
      append(db, `reply:${event.flowId}`, 'order.placed', {}, { eventId: event.idempotencyKey('reply') }))
    .on('job.called', (event, db) => {
      console.log(`call ${event.seq} ${event.idempotencyKey('call')}`);
      return event.seq % 8 === 0 && event.attempt === 1 ? fail() : insert(event, db);
    }, { external: mode === 'external' });
}

process.stdin.on('data', () => (shouldHold = true)).on('end', () => process.exit());
await Promise.all(subscriptions.split(',').map(name => create(name).run()));
process.stdin.destroy();
