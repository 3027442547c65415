// The kit under Jest, on the empty database in TEST_DATABASE_URL.
const { beforeEach, afterAll, test, expect } = require('@jest/globals');
const { append, Worker } = require('inorder');
const { Tester } = require('inorder/testing');
const knex = require('knex')({ client: 'pg', connection: process.env.TEST_DATABASE_URL });

const URL = process.env.TEST_DATABASE_URL;
const tester = new Tester(URL, { bigint: true });
beforeEach(() => tester.reset());
afterAll(() => knex.destroy());

const place = () => knex.transaction(tx => append(tx, 'A', 'order.placed', { total: 2n ** 63n }));
const bill = (event, tx) => append(tx, event.flowId, 'order.billed');
const billing = (handler = bill) => new Worker(URL, 'billing', { orm: knex }).on('order.placed', handler, { bigint: true });
const kinds = events => events.map(event => event.kind);

test.each([1, 2])('every test starts without events (%d)', async () => {
  expect(await place()).toBe(1);
});

test('handle runs each subscription until nothing waits', async () => {
  const seen = [];
  const audit = new Worker(URL, 'audit').on('*', async event => seen.push([event.source, event.seq]), { bigint: true });
  await place();

  expect(kinds(await tester.handle(audit, billing()))).toEqual(['order.placed', 'order.placed', 'order.billed']);
  expect(seen).toEqual([['shop', 1], ['shop', 2]]);
  expect((await tester.appended('A')).map(event => event.payload)).toEqual([{ total: 2n ** 63n }, {}]);
  expect([await tester.appended('B'), await tester.handle(audit, billing())]).toEqual([[], []]);
});

test('a failure is thrown, rolls back, and leaves the event waiting', async () => {
  await place();

  await expect(tester.handle(billing((event, tx) => bill(event, tx).then(() => Promise.reject(new Error('a test')))))).rejects.toThrow('a test');

  expect(kinds(await tester.appended())).toEqual(['order.placed']);
  expect(kinds(await tester.handle(billing()))).toEqual(['order.placed']);
});

test('a delivered event has its source, version and ID', async () => {
  await tester.deliver('7', 'payment.held');
  await tester.deliver('7', 'payment.charged', { cents: 1 }, { schema: 2, eventId: 'c' });

  expect(await tester.handle(new Worker(URL, 'payments').on('payment.*', async () => undefined, { schema: [1, 2] }))).toMatchObject([
    { source: 'payments', flowId: '7', seq: 1 }, { seq: 2, schema: 2, eventId: 'c', payload: { cents: 1 } },
  ]);
  expect(await tester.appended()).toEqual([]);
});

test('a timeout is appended', async () => {
  await place();

  expect(await tester.appendTimeout('A')).toBe(2);
  expect(kinds(await tester.appended())).toEqual(['order.placed', 'order.expired']);
});

test('a payload is checked against its schema', async () => {
  await expect(knex.transaction(tx => append(tx, 'A', 'order.placed'))).rejects.toThrow("required property 'total'");
});
