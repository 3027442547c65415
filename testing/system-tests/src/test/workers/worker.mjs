// What ContractWorker and LibraryWorker do, in TypeScript's package. The arguments are the same.
// ORM names one of libraries/typescript/test/orms.mjs.
import { append, Worker } from 'inorder';

const [url, subscriptions, seed, mode] = process.argv.slice(2);
let shouldHold = false;
let calls = Number(BigInt(seed) % 100n);

const pg = {
  insert: (db, row) => db.query(
    'INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES ($1, $2, $3, $4, $5)', Object.values(row)),
  raw: (db, sql) => db.query(sql),
  join: db => db,
};
const database = url.replace('jdbc:', '');
const { ORM } = process.env;
const { orm, raw, join, close, ...table } = ORM ? await (await import('./orms.mjs')).open(ORM, database) : pg;

function create(name) {
  async function insert(event, db) {
    console.log('busy');
    if (shouldHold) await new Promise(() => console.log('holding'));
    const { source, flowId, seq } = event;
    await table.insert(db, { subscription: name, source, flowId, seq, body: `${event.eventId} ${event.kind} ${event.schema} ${event.json}` });
  }

  const insertAnd = then => (event, db) => insert(event, db).then(() => then(db));
  const fail = () => Promise.reject(new Error('a test'));
  const options = { orm, concurrency: 2, batchSize: 100, pollIntervalMs: mode === 'woken' ? 3_600_000 : 100 };
  return new Worker(database, name, options)
    .on('job.noted', insert)
    .on(['*', 'ledger.@erased'], insertAnd(() => ++calls % 100 === 0 && fail()), { schema: '*' })
    .on('job.poisoned', insertAnd(fail))
    .on('job.committing', insertAnd(db => raw(db, 'COMMIT')))
    .on('job.closing', insertAnd(db => raw(db, 'CLOSE ALL').then(() => raw(db, 'COMMIT'))))
    .on('job.swallowing', insertAnd(db => raw(db, 'SELECT 1 / 0').catch(() => undefined)))
    .on('job.refused', insertAnd(db => append(join(db), `reply:${name}`, 'job.noted', {}, { expectedSeq: 9 }).catch(() => undefined)))
    .on('job.asked', (event, db) =>
      append(join(db), `reply:${event.flowId}`, 'order.placed', {}, { eventId: event.idempotencyKey('reply') }))
    .on('job.called', (event, db) => {
      console.log(`call ${event.seq} ${event.idempotencyKey('call')}`);
      return event.seq % 8 === 0 && event.attempt === 1 ? fail() : insert(event, db);
    }, { external: mode === 'external' });
}

process.stdin.on('data', () => (shouldHold = true)).on('end', () => process.exit());
await Promise.all(subscriptions.split(',').map(name => create(name).run()));
await close?.();
process.stdin.destroy();
