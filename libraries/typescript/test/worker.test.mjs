// WorkerContract has the scenarios that the workers of all languages share.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { trace } from '@opentelemetry/api';
import { append, transaction, Worker } from 'inorder';
import pg from 'pg';
import { consumer, DATABASE_URL, eventually, newName, pool, PRODUCER_URL } from './support.mjs';

function setUp(t, options) {
  const name = newName(t);
  const logged = [];
  const worker = new Worker(DATABASE_URL, name, { log: message => logged.push(message), ...options });
  return {
    name, worker, logged,
    add: (kind, ...rest) => transaction(pool, db => append(db, name, `job.${name}.${kind}`, ...rest)),
    async runUntil(condition) {
      const running = worker.run();
      await eventually(condition).finally(() => worker.stop());
      await running;
    },
    failed: async message => (await consumer('GET', `/projection/${name}?source=app`)).includes(message),
  };
}

test('the worker subscribes, and the most specific handler gets the parsed payload', async t => {
  const { name, worker, add, runUntil } = setUp(t);
  const seen = [];
  worker.on(`job.${name}.*`, async event => seen.push([event.seq + 1, event.json, event.committedAt > new Date(0)]));
  worker.on(`job.${name}.priced`, async event => seen.push(event.payload), { parse: payload => payload.total });
  await add('priced', { total: 12 });
  await add('other', '{"a":1.50}');

  await runUntil(() => seen.length === 2);

  assert.deepEqual(seen, [12, [3, '{"a":1.50}', true]]);
});

test('an added kind gets the events between subscribe and the start', async t => {
  const { name, worker, add, runUntil } = setUp(t);
  await pool.query('SELECT inbox.subscribe($1, $2)', [name, [`job.${name}.old`]]);
  const seen = [];
  worker.on(`job.${name}.new`, async event => seen.push(event.kind));

  await worker.subscribe();
  await add('new', {});
  await eventually(async () => JSON.parse(await consumer('GET', `/subscriptions/${name}`)).lag === 1);
  await runUntil(() => seen.length > 0);

  assert.deepEqual(seen, [`job.${name}.new`]);
});

test('a new name is refused until the worker states the former one', async t => {
  const old = setUp(t);
  const seen = [];
  const handling = made => made.worker.on(`job.${old.name}.*`, async event => seen.push(event.seq));
  handling(old);
  await old.add('a');
  await old.runUntil(() => seen.length > 0);
  await old.add('b');

  await assert.rejects(handling(setUp(t)).subscribe(), new RegExp(`subscription ${old.name} has handled`));
  const renamed = setUp(t, { formerly: old.name });
  handling(renamed);
  await renamed.runUntil(() => seen.includes(2));

  assert.deepEqual(seen, [1, 2]);
});

test('a kind that never arrives is an outage while the others are handled', async t => {
  const { name, worker, add } = setUp(t);
  const kinds = [`job.${name}.a`, `job.${name}.lacking`];
  await consumer('PUT', `/subscriptions/${name}`, { kinds: kinds.slice(0, 1) });
  const seen = [];
  worker.on(kinds, async event => seen.push(event.seq)).start();
  t.after(() => worker.close());
  await add('a');

  await eventually(() => seen.length > 0);
  assert.match(worker.outage, /lacking is never called/);
  await consumer('PUT', `/subscriptions/${name}`, { kinds });
  await eventually(() => worker.outage === undefined);
});

test('a handler is refused after subscribe', async t => {
  const { name, worker } = setUp(t);
  await worker.on(`job.${name}.a`, async () => undefined).subscribe();

  assert.throws(() => worker.on(`job.${name}.b`, async () => undefined), /before subscribe\(\)/);
});

test('a serializable subscribe succeeds beside another one', async t => {
  const name = newName(t);
  const worker = new Worker({ connectionString: DATABASE_URL, options: '-c default_transaction_isolation=serializable' }, name);
  const waiting = `SELECT FROM pg_locks JOIN pg_locks AS held USING (transactionid)
    WHERE NOT pg_locks.granted AND held.pid = pg_backend_pid()`;
  await pool.query('SELECT inbox.subscribe($1, $2)', [name, ['unused.a']]);

  let subscribing;
  await transaction(pool, async db => {
    await db.query('SELECT inbox.subscribe($1, $2)', [name, ['unused.b']]);
    subscribing = worker.on('unused.c', async () => undefined).subscribe();
    await eventually(async () => (await db.query(waiting)).rowCount > 0);
  });
  await subscribing;

  assert.deepEqual(JSON.parse(await consumer('GET', `/subscriptions/${name}`)).kinds, ['unused.a', 'unused.b', 'unused.c']);
});

test('subscribe rejects without a handler or the grant', async t => {
  const name = newName(t);
  const worker = new Worker(DATABASE_URL.replace('user=app', 'user=appender'), name);

  await assert.rejects(worker.subscribe(), /needs a handler/);
  await assert.rejects(worker.on(`job.${name}`, async () => undefined).subscribe(), /permission denied for schema inbox/);
});

test('a handler can tell a replayed event from a new one', async t => {
  const { name, worker, add, runUntil } = setUp(t);
  const seen = [];
  worker.on(`job.${name}.*`, async event => seen.push(event));
  await add('a', {});
  const running = runUntil(() => seen.length === 3);
  await eventually(async () => seen.length === 1 && JSON.parse(await consumer('GET', `/subscriptions/${name}`)).lag === 0);

  await consumer('POST', `/subscriptions/${name}/replay`, { actor: 'test', reason: 'test', force: true });
  await add('a', {});
  await running;

  assert.deepEqual(seen.map(event => [event.seq, event.isHistory, event.replayedAt !== null]), [[1, false, false], [1, true, true], [2, false, false]]);
  assert.ok(seen[1].replayedAt >= seen[0].committedAt);
});

for (const [message, handler] of Object.entries({
  'status:': () => Promise.reject({ status: 'a\0b' }),
  'is a generator': async function* () { yield; },
  'in an array': async () => [Promise.reject(new Error('in an array'))],
})) {
  test(`an event fails unless its handler finishes: ${message}`, async t => {
    const { name, worker, add, runUntil, failed } = setUp(t);
    worker.on(`job.${name}.a`, handler);
    await add('a');
    await runUntil(() => failed(message));
  });
}

test('a stored error has its stack trace below the first line', async t => {
  const { name, worker, add, runUntil, failed } = setUp(t);
  function callTheBank() {
    throw new Error('the bank\nis down');
  }
  worker.on(`job.${name}.a`, async () => callTheBank());
  await add('a');
  await runUntil(() => failed(String.raw`Error: the bank is down\n  at callTheBank (`));
});

test('the worker subscribes again after its idle connections were replaced', async t => {
  const name = newName(t);
  const worker = new Worker({ connectionString: DATABASE_URL, application_name: name }, name, { log: () => undefined });
  const running = worker.on([`job.${name}.a`, `job.${name}.b`], async () => undefined).run();
  t.after(() => worker.stop() ?? running);
  const hasKind = async () => (await consumer('GET', `/subscriptions/${name}`)).includes(`job.${name}.b`);
  const sessions = 'FROM pg_stat_activity WHERE application_name = $1';
  await eventually(async () => await hasKind() && (await pool.query(`SELECT ${sessions} AND query LIKE 'LISTEN%'`, [name])).rowCount);

  // A restore would undo the kind too.
  await consumer('PUT', `/subscriptions/${name}`, { kinds: [`job.${name}.a`], from: 'beginning' });
  await pool.query(`SELECT pg_terminate_backend(pid) ${sessions}`, [name]);

  // The timeout is shorter than the time to the next renewal.
  await eventually(hasKind, 50_000);
});

test('a wildcard handler does not get an erasure', async t => {
  const { name, worker, add, runUntil, failed } = setUp(t);
  await consumer('PUT', `/subscriptions/${name}`, { kinds: ['job.@erased'], from: 'now' });
  worker.on(['*', 'job.*'], async () => undefined);
  await add('a');
  await pool.query('SELECT outbox.erase($1)', [name]);
  await runUntil(() => failed('no handler for job.@erased'));
});

test('a handler that outlasts the shutdown timeout is rolled back', async t => {
  const { name, worker, add, runUntil, logged } = setUp(t, { shutdownTimeoutMs: 100 });
  let release;
  worker.on(`job.${name}.a`, () => new Promise(resolve => (release = resolve)));
  await add('a');

  await runUntil(() => release);
  release();

  await eventually(() => logged.join().includes('failed'));
  assert.match(logged[0], /roll back/);
  assert.equal((await pool.query('SELECT FROM inbox.peek($1)', [name])).rowCount, 1);
});

test('a handler runs in a child of the appending span', async t => {
  const { name, worker, add, runUntil } = setUp(t);
  const parents = [];
  const startActiveSpan = (title, options, context, run) => run({ end: () => parents.push(trace.getSpanContext(context)) });
  trace.setGlobalTracerProvider({ getTracer: () => ({ startActiveSpan }) });
  t.after(() => trace.disable());
  worker.on(`job.${name}.a`, async () => undefined);
  await add('a', {}, { traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01` });

  await runUntil(() => parents.length);

  assert.deepEqual(parents, [{ traceId: 'a'.repeat(32), spanId: 'b'.repeat(16), traceFlags: 1, isRemote: true }]);
});

test('a handler gets the versions that it names, and another version fails despite a wildcard', async t => {
  const { name, worker, runUntil, failed } = setUp(t);
  const type = `v${name}`;
  const versions = { 1: { type: 'object' }, 2: { type: 'object' }, 3: { type: 'object' } };
  const body = JSON.stringify({ type, initial: 'open', states: { open: { on: { a: 'open', b: 'open' } } }, events: { a: versions, b: versions } });
  await fetch(`${PRODUCER_URL}/flow-types/${type}`, { method: 'PUT', headers: { 'content-type': 'application/json' }, body });
  const seen = [];
  const handler = label => async event => seen.push(`${label} ${event.schema}`);
  worker.on(`${type}.a`, handler('old'), { schema: 1 }).on(`${type}.a`, handler('new'), { schema: [2] });
  worker.on(`${type}.b`, handler('any'), { schema: '*' }).on(`${type}.b`, handler('third'), { schema: 3 });
  worker.on(`${type}.*`, handler('wildcard'));
  for (const [kind, schema] of ['b1', 'b2', 'b2', 'b3', 'a1', 'a2', 'a3']) {
    await transaction(pool, db => append(db, name, `${type}.${kind}`, {}, { schema: Number(schema) }));
  }

  await runUntil(() => seen.length > 6 || failed('no handler for version 3'));

  assert.deepEqual(seen, ['any 1', 'any 2', 'any 2', 'third 3', 'old 1', 'new 2']);
});

test('a take in the transaction of an application must be confirmed', async t => {
  const { name, add } = setUp(t);
  await consumer('PUT', `/subscriptions/${name}`, { kinds: [`job.${name}.a`] });
  await add('a');
  await eventually(async () => (await pool.query('SELECT FROM inbox.peek($1)', [name])).rowCount);

  await assert.rejects(transaction(pool, db => db.query('SELECT FROM inbox.take($1)', [name])), /took 1 events and confirmed 0/);
});

test('a number that JavaScript would round is exact on request, and otherwise throws when it is read', async t => {
  const { name, worker, add, runUntil, failed } = setUp(t);
  const payload = { id: 2n ** 53n + 1n, list: [-(2n ** 64n), Number.MAX_SAFE_INTEGER, 0.1 + 0.2], text: '12345678901234567890' };
  const seen = [];
  worker.on(`job.${name}.exact`, async event => seen.push(event.payload), { bigint: true });
  worker.on(`job.${name}.amount`, async event => {
    assert.throws(() => event.payload.totals[0], /more digits.*text in json/);
    seen.push([event.payload.count, event.payload.huge, event.json]);
  });
  worker.on(`job.${name}.rounded`, async event => seen.push(event.payload), { parse: ({ id }) => id });
  const amount = '{"count":1.5,"huge":1000000000000000000000000,"totals":[1.123456789012345678]}';
  await add('exact', payload);
  await add('amount', amount);
  await add('rounded', payload);

  await runUntil(() => failed('Pass the option { bigint: true }'));

  assert.deepEqual(seen, [payload, [1.5, 1e24, amount]]);
});

test('a handler gets a signal at its time limit, and can no longer write', async t => {
  const { name, worker, add, runUntil, failed } = setUp(t, { timeLimitMs: 100 });
  let late;
  worker.on(`job.${name}.a`, (event, db, signal) => (late ??= once(signal, 'abort').then(() => db.query('SELECT 1'))));
  await add('a');

  await runUntil(() => failed('timeLimitMs of 100'));

  await assert.rejects(late);
});

for (const [message, around] of Object.entries({
  'in the hook': () => Promise.reject(new Error('in the hook')),
  'in the handler': (event, run) => run().catch(() => undefined),
  'must call its second argument': async () => undefined,
})) {
  test(`an event fails whatever its hook does: ${message}`, async t => {
    const { name, worker, add, runUntil, failed } = setUp(t, { around });
    worker.on(`job.${name}.a`, () => Promise.reject(new Error('in the handler')));
    await add('a');
    await runUntil(() => failed(message));
  });
}

test('start leaves the signals alone, and close waits for the running handler', async t => {
  const { name, worker, add } = setUp(t);
  const listeners = process.listenerCount('SIGTERM');
  let release;
  worker.on(`job.${name}.a`, () => new Promise(resolve => (release = resolve)));
  await add('a');
  worker.start();
  await eventually(() => release);
  assert.equal(process.listenerCount('SIGTERM'), listeners);

  const closed = worker.close();
  assert.equal(await Promise.race([closed, pool.query('SELECT').then(() => 'running')]), 'running');
  release();
  await closed;

  assert.equal((await pool.query('SELECT FROM inbox.peek($1)', [name])).rowCount, 0);
});

test("another request's write, which waited for a connection that a handler read on, is not reported", async t => {
  const { name, worker, add, runUntil, logged } = setUp(t);
  const small = new pg.Pool({ connectionString: DATABASE_URL, max: 1 });
  t.after(() => small.end());
  let isHolding = false;
  const write = eventually(() => isHolding).then(() => small.query('DELETE FROM handled WHERE false'));
  let isDone = false;
  worker.on(`job.${name}.a`, async () => {
    const client = await small.connect();
    isHolding = true;
    await eventually(() => small.waitingCount);
    client.release();
    isDone = Boolean(await write);
  });
  await add('a');

  await runUntil(() => isDone);

  assert.deepEqual(logged, []);
});

test('mistakes in the set-up are refused at once', async () => {
  const handler = async () => undefined;
  for (const mistake of [
    () => new Worker(pool, 'a'),
    () => new Worker(undefined, 'a'),
    () => new Worker(DATABASE_URL, 'two words'),
    () => new Worker(DATABASE_URL, 'a', { batchSize: 0 }),
    () => new Worker(DATABASE_URL, 'a', { orm: {} }),
    () => new Worker(DATABASE_URL, 'a').on('job.a', handler, { schema: 0 }),
    () => new Worker(DATABASE_URL, 'a').on('job*', handler),
    () => new Worker(DATABASE_URL, 'a').on('job.a', { external: true }, handler),
    () => new Worker(DATABASE_URL, 'a').on(['job.a', 'job.a'], handler),
  ]) {
    assert.throws(mistake);
  }
  await assert.rejects(new Worker(DATABASE_URL, 'a').run(), /needs a handler/);
});
