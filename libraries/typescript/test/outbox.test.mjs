import assert from 'node:assert/strict';
import { test } from 'node:test';
import { append, Conflict, InvalidRequest, InvalidTransition, readEvents, readFlow, Stale, transaction } from 'inorder';
import { newName, pool } from './support.mjs';

test('an event commits and rolls back with the transaction', async t => {
  const flow = newName(t);
  await assert.rejects(transaction(pool, db => append(db, flow, 'order.placed').then(() => assert.fail('rolled back'))));
  assert.deepEqual(await readFlow(pool, flow, 'order'), { seq: 0, state: 'new', legal: ['order.placed'] });

  const seq = await transaction(pool, db => append(db, flow, 'order.placed', { a: 'é\0' }, { eventId: flow, expectedSeq: 0 }));

  assert.equal(seq + 1, 2);
  assert.deepEqual(await readEvents(pool, flow), [{ seq: 1, eventId: flow, kind: 'order.placed', schema: 1, payload: { a: 'é\0' } }]);
});

test('a pool or a client outside a transaction is refused', async t => {
  const flow = newName(t);
  const client = await pool.connect();
  t.after(() => client.release());
  for (const db of [pool, client]) await assert.rejects(append(db, flow, 'order.placed'), /in a transaction/);
  await client.query('BEGIN');
  assert.equal(await append(client, flow, 'order.placed'), 1);
  await client.query('COMMIT');
});

test('a refusal has its own type', async t => {
  const flow = newName(t);
  await transaction(pool, db => append(db, flow, 'order.placed', {}, { eventId: flow }));
  for (const [error, kind, options] of [
    [InvalidRequest, 'typo.placed', {}],
    [InvalidRequest, 'order.paid', { eventId: '\ud800' }],
    [InvalidRequest, 'order.paid', { expectedSeq: NaN }],
    [Conflict, 'order.paid', { eventId: flow }],
    [Stale, 'order.paid', { expectedSeq: 0 }],
    [InvalidTransition, 'order.placed', {}],
    [TypeError, 'order.paid', { event_id: 'misspelt' }],
  ]) {
    await assert.rejects(transaction(pool, db => append(db, flow, kind, {}, options)), error);
  }
});

test('a payload that JSON would change is refused', async t => {
  const cyclic = {};
  const values = [
    { then() {} }, { toOperationNode() {} }, new Map(), [NaN], [undefined], 2 ** 60, new Error('a'), /a/, new Date(NaN), Buffer.from('a'),
    new Uint8Array(1), new URLSearchParams('a=b'), Symbol('a'), () => 1, Object.assign(cyclic, { cyclic }),
  ];
  for (const payload of [Promise.resolve({}), ...values.map(a => ({ a })), '{"a":"\ud800"}']) {
    await assert.rejects(transaction(pool, db => append(db, newName(t), 'job.a', payload)), InvalidRequest);
  }
});

test('a payload may have dates, instances of classes and members that are undefined', async t => {
  const flow = newName(t);
  const payload = new (class { at = new Date(0); link = new URL('https://example.com/'); note = undefined; })();
  await transaction(pool, db => append(db, flow, 'job.a', payload));
  assert.deepEqual((await readEvents(pool, flow))[0].payload, { at: '1970-01-01T00:00:00.000Z', link: 'https://example.com/' });
});

test('an ID that was made from a missing value is refused', async t => {
  for (const [flow, eventId] of [[`order:${undefined}`], [`order-${null}`], [`order:${{}}`], [newName(t), `${undefined}-paid`]]) {
    await assert.rejects(transaction(pool, db => append(db, flow, 'job.a', {}, { eventId })), /a part of it is missing/);
  }
});

test('a row does not commit before an append that was not awaited', async t => {
  const flow = newName(t);
  await transaction(pool, async db => void append(db, flow, 'job.a'));
  assert.equal((await readEvents(pool, flow)).length, 1);

  const client = await pool.connect();
  t.after(() => client.release());
  await client.query('BEGIN');
  const forgotten = assert.rejects(append(client, flow, 'job.a'));
  await assert.rejects(client.query('COMMIT'), /An append has not finished/);
  await forgotten;
});

test('a missing schema is reported with its remedy', async () => {
  await assert.rejects(readFlow(pool, 'A', 'order', { outbox: 'missing' }), /Start a current Inorder node/);
});

test('a transaction can have another isolation level', async () => {
  const { rows } = await transaction(pool, db => db.query('SHOW transaction_isolation'), 'serializable');
  assert.deepEqual(rows, [{ transaction_isolation: 'serializable' }]);
});

test('nothing commits if the work ends the transaction or swallows an error', async t => {
  const flow = newName(t);
  const ignore = () => undefined;
  for (const [misuse, message] of [
    [db => db.query('SELECT 1; COMMIT'), /Return to commit/],
    [db => db.query('COMMIT').catch(ignore).then(() => db.query(`SELECT outbox.append('${flow}', 'job.a')`)), /has ended/],
    [db => db.query('ROLLBACK').then(() => db.query(`SELECT outbox.append('${flow}', 'job.a')`)), /has ended/],
    [db => db.query('ROLLBACK; BEGIN'), /was ended/],
    [db => append(db, flow, 'order.placed').catch(ignore), /was caught/],
    [db => db.query('SELECT 1 / 0').catch(ignore), /was caught/],
  ]) {
    await assert.rejects(transaction(pool, db => append(db, flow, 'job.a').then(() => misuse(db))), message);
  }
  assert.deepEqual(await readEvents(pool, flow), []);
});

test('a connection that outlives its transaction refuses queries', async () => {
  const leaked = await transaction(pool, async db => db);
  assert.throws(() => leaked.query('SELECT 1'), /await every query/);
});
