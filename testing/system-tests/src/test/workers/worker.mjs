// What ContractWorker and LibraryWorker do, in TypeScript's package. The arguments are the same.
// ORM names one of libraries/typescript/test/orms.mjs.
import { AsyncLocalStorage } from 'node:async_hooks';
import { append, Worker } from 'inorder';
import { Pool } from 'pg';

const [url, subscriptions, seed, mode] = process.argv.slice(2);
const tenant = new AsyncLocalStorage();
let conflicts = 0;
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
const other = new Pool({ connectionString: database });
const { orm, root, raw, join, close, ...table } = ORM ? await (await import('./orms.mjs')).open(ORM, database) : pg;

function create(name) {
  async function insert(event, db) {
    console.log('busy');
    if (shouldHold) await new Promise(() => console.log('holding'));
    const { source, flowId, seq } = event;
    await table.insert(db, { subscription: name, source, flowId, seq, body: `${event.eventId} ${event.kind} ${event.schema} ${event.json}` });
  }

  const insertAnd = then => (event, db) => insert(event, db).then(() => then(db));
  const fail = () => Promise.reject(new Error('a test'));
  async function writeTenant({ source, flowId, seq, attempt, kind }, db) {
    console.log(`call ${flowId} ${seq} ${attempt}`);
    // The worker's own connection must not keep this for the next event.
    if (!orm) await raw(db, "SELECT 1 / (current_setting('search_path') <> 'pg_catalog')::integer; SET search_path = pg_catalog");
    await table.insert(db, { subscription: name, source, flowId, seq, body: tenant.getStore() ?? 'none' });
    if (kind === 'job.conflicting' && ++conflicts <= 3) await raw(db, "DO 'BEGIN RAISE serialization_failure; END'");
    if (kind === 'job.flaky' && attempt === 1) await raw(db, 'SELECT 1 FROM pg_sleep(0.05)').then(fail);
  }

  const single = { concurrency: 4, pollIntervalMs: 5 };
  const options = {
    defaults: single,
    limited: { ...single, timeLimitMs: 3000 },
    tenants: { ...single, around: (event, transaction) => tenant.run(event.flowId, transaction) },
  }[mode] ?? { concurrency: 2, batchSize: 100, pollIntervalMs: mode === 'woken' ? 3_600_000 : 100 };
  return new Worker(database, name, { orm, ...options })
    .on(['job.flaky', 'job.scoped', 'job.conflicting'], writeTenant)
    .on('job.hanging', (event, db) => insert(event, db).then(() => event.attempt === 1 && new Promise(() => undefined)))
    .on('job.sleeping', (event, db) => insert(event, db).then(() => raw(db, `SELECT 1 FROM pg_sleep(${event.attempt === 1 ? 3600 : 0})`)))
    .on('job.noted', insert)
    .on(['*', 'ledger.@erased'], insertAnd(() => ++calls % 100 === 0 && fail()), { schema: '*' })
    .on('job.poisoned', insertAnd(fail))
    .on('job.committing', insertAnd(db => raw(db, 'COMMIT')))
    .on('job.closing', insertAnd(db => raw(db, 'CLOSE ALL').then(() => raw(db, 'COMMIT'))))
    .on('job.swallowing', insertAnd(db => raw(db, 'SELECT 1 / 0').catch(() => undefined)))
    .on('job.refused', insertAnd(db => append(join(db), `reply:${name}`, 'job.noted', {}, { expectedSeq: 9 }).catch(() => undefined)))
    .on('job.careless', insertAnd(db => append(join(db), `reply:${undefined}`, 'job.noted').catch(() => undefined)))
    .on('job.echoed', (event, db) => append(join(db), `reply:${event.flowId}`, 'order.placed', event.payload))
    .on('job.straying', event => (root && !ORM.includes('postgres.js') ? insert(event, root) : pg.insert(other, [name, 'app', event.flowId, 1, ''])))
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
