import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { inspect } from 'node:util';
import { append, InvalidWebhook, transaction, Webhooks } from 'inorder';
import { consumer, eventually, newName, pool, SECRET, serve, signed } from './support.mjs';

const folder = await mkdtemp(join(tmpdir(), 'inorder-'));
after(() => rm(folder, { recursive: true }));

const requestWith = members => signed(1, {
  event: { event_id: 'e1', flow_id: 'A', kind: 'job.a', payload: { iban: 'DE8937' }, schema: 1, seq: 1, ...members },
});

test('a handler without a version gets only the first, also for a wildcard', async t => {
  for (const kind of ['job.a', '*']) {
    const seen = [];
    const webhooks = new Webhooks(folder, newName(t), { secrets: SECRET }).on(kind, async event => seen.push(event.schema));
    await assert.rejects(webhooks.receive(...requestWith({ schema: 2 })), /no handler for version 2 of job.a, only for 1. Add one with/);
    await webhooks.receive(...requestWith({}));
    assert.deepEqual(seen, [1]);
  }
});

test('the error of a validator keeps its path and rule, and loses the values', async t => {
  const failing = members => ({ iban }) => {
    throw Object.assign(new Error(`Received\n    at ${iban}`), members(iban));
  };
  const zod = failing(received => ({ issues: [{ code: 'invalid_enum_value', path: ['iban'], received, message: received }] }));
  const valibot = failing(input => ({ issues: [{ type: 'number', expected: 'number', path: [{ key: 'iban', value: input }], input }] }));
  const yup = failing(value => ({ name: 'ValidationError', inner: [], path: 'iban', type: 'typeError', value }));
  const wrapping = event => Promise.try(zod, event.payload).catch(cause => Promise.reject(new Error(cause.message, { cause })));
  for (const [handler, parse, message] of [
    [assert.fail, zod, 'the payload is invalid: /iban: invalid_enum_value'],
    [assert.fail, valibot, 'the payload is invalid: /iban: number, expected number'],
    [assert.fail, yup, 'the payload is invalid: /iban: typeError'],
    [assert.fail, async ({ iban }) => BigInt(iban), 'the payload is invalid: parse threw SyntaxError'],
    [wrapping, undefined, 'a value is invalid: /iban: invalid_enum_value'],
  ]) {
    const webhooks = new Webhooks(folder, newName(t), { secrets: SECRET }).on('job.a', handler, { parse });
    const error = await webhooks.receive(...requestWith({})).catch(thrown => thrown);
    assert.equal(error.message, message);
    assert.doesNotMatch(inspect(error, { showHidden: true }), /DE8937/);
  }
});

for (const [place, store] of Object.entries({ 'a folder': folder, PostgreSQL: pool })) {
  const receiver = (name, handler = async () => undefined) =>
    new Webhooks(store, name, { secrets: [`whsec_${'B'.repeat(32)}`, SECRET] }).on('job.*', handler);

  test(`with ${place}, a node's webhook is retried until its handler succeeds`, async t => {
    const name = newName(t);
    const events = [];
    const url = await serve(t, receiver(name, async event => assert.ok(events.push(event) > 1)).listener);
    await consumer('PUT', `/subscriptions/${name}`, { kinds: [`job.${name}`], webhook: { url, secrets: [SECRET] } });
    const payload = '{"a":1.50,"payload":"é","schema":2}';
    await transaction(pool, db => append(db, name, `job.${name}`, payload, { eventId: `${name},"payload":` }));

    await eventually(() => events.length === 2);

    assert.deepEqual(events.map(event => [event.source, event.seq, event.json, event.attempt]), [['app', 1, payload, 1], ['app', 1, payload, 2]]);
    assert.equal(events[0].idempotencyKey('a'), events[1].idempotencyKey('a'));
    await eventually(async () => JSON.parse(await consumer('GET', `/subscriptions/${name}`)).lag === 0);
  });

  test(`with ${place}, each event is handled once across restarts, even if its seq is lower`, async t => {
    const name = newName(t);
    for (const [request, isNew] of [
      [signed(1), true],
      [signed(3), true],
      [signed(3), false],
      [signed(1, { committed_at: '2031-01-01T00:00:00.000Z' }), false],
      [signed(2), true],
      [signed(2, { origin: 'replay' }), true],
      [signed(2, { origin: 'replay' }), false],
    ]) {
      assert.equal(await receiver(name).receive(...request), isNew, request[0]);
    }
  });

  test(`with ${place}, a replayed miss is handled unless the event was and no history precedes it`, async t => {
    const name = newName(t);
    const events = [];
    const replayed = (seq, day, is_history) =>
      signed(seq, { origin: `replay${day}`, replayed_at: `2031-01-0${day}T00:00:00.000Z`, is_history, original_id: `msg_${seq}` });
    for (const [request, isNew] of [
      [signed(1), true],
      [replayed(1, 1, false), false],
      [replayed(2, 1, false), true],
      [replayed(2, 2, false), false],
      [signed(2), false],
      [replayed(2, 3, true), true],
      [replayed(2, 3, true), false],
      [replayed(1, 4, true), true],
      [replayed(2, 4, false), true],
      [replayed(2, 4, false), false],
      [replayed(3, 4, false), true],
      [replayed(2, 5, true), true],
      [signed(3, { after_replay: '2031-01-05T00:00:00.000Z' }), true],
      [signed(3, { after_replay: '2031-01-05T00:00:00.000Z' }), false],
      [signed(4, { after_replay: '2031-01-05T00:00:00.000Z' }), true],
      [signed(4), false],
    ]) {
      assert.equal(await receiver(name, async event => events.push(event)).receive(...request), isNew, request[0]);
    }
    assert.deepEqual(events.map(event => [event.replayedAt?.getUTCDate(), event.isHistory]),
      [[undefined, false], [1, false], [3, true], [4, true], [4, true], [4, false], [5, true], [undefined, true], [undefined, false]]);
  });

  test(`with ${place}, an event from before a rebuild is handled once more, as history`, async t => {
    const name = newName(t);
    const manual = await readFile(`${process.env.CHECKOUT}/docs/develop/packages.md`, 'utf8');
    const snippet = word => manual.split(/```\w*/).find(each => each.includes(word)).replaceAll('stock', name);
    const events = [];
    assert.ok(await receiver(name).receive(...signed(1)));
    for (let rebuild = 0; rebuild < 2; rebuild++) {
      if (store === pool) await pool.query(`LOCK inorder_webhook; ${snippet("'outdated '")}`);
      else execSync(snippet('mkdir -p outdated'), { cwd: folder });
      for (const seq of [1, 1, 2, 2]) await receiver(name, async event => events.push(event)).receive(...signed(seq));
    }
    assert.deepEqual(events.map(event => [event.seq, event.isHistory]), [[1, true], [2, false], [1, true], [2, true]]);
  });

  test(`with ${place}, a retry is refused while the first request is running`, async t => {
    const name = newName(t);
    const retry = () => (store === pool ? receiver(name) : webhooks).receive(...signed(1));
    const webhooks = receiver(name, () => assert.rejects(retry(), /still being handled/));
    assert.equal(await webhooks.receive(...signed(1)), true);
    assert.equal(await retry(), false);
  });
}

test('a handler can ask for big integers', async t => {
  const name = newName(t);
  const payloads = [];
  const webhooks = new Webhooks(folder, name, { secrets: SECRET }).on('*', async event => payloads.push(event.payload), { bigint: true });
  const url = await serve(t, webhooks.listener);
  await consumer('PUT', `/subscriptions/${name}`, { kinds: [`job.${name}`], webhook: { url, secrets: [SECRET] } });
  await transaction(pool, db => append(db, name, `job.${name}`, { id: 2n ** 53n + 1n }));

  assert.deepEqual(await eventually(() => payloads[0]), { id: 2n ** 53n + 1n });
});

test('an unsigned, changed or old request is refused', async t => {
  const webhooks = new Webhooks(folder, 'a', { secrets: SECRET }).on('*', () => assert.fail('handled'));
  const [body, headers] = signed(1);
  for (const request of [[body, {}], [`${body} `, headers], signed(1, {}, new Date(Date.now() - 400_000))]) {
    await assert.rejects(webhooks.receive(...request), InvalidWebhook);
  }
  assert.equal((await fetch(await serve(t, webhooks.listener), { method: 'POST', body })).status, 401);
});
