import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import * as inorder from 'inorder';
import { CONSUMER_URL, newName, pool, PRODUCER_URL, serve } from './support.mjs';

const producer = new inorder.Producer(`${PRODUCER_URL}/`);

/** Serves a status, a body and headers for each request, or hangs up for undefined. */
function scripted(t, next) {
  return serve(t, async (request, response) => {
    const [status, body, headers] = await next(await text(request)) ?? [];
    if (status) response.writeHead(status, headers).end(body);
    else response.destroy();
  });
}

test('reads over HTTP equal those in SQL', async t => {
  const stream = newName(t);
  const flow = `${stream}/订单 +&?#%`;
  for (const [expectedSeq, kind] of ['order.placed', 'order.paid'].entries()) {
    assert.deepEqual(await producer.readFlow(flow, 'order'), await inorder.readFlow(pool, flow, 'order'));
    assert.equal(await producer.advance(flow, kind, { a: 'é\0' }, { expectedSeq }), expectedSeq + 1);
  }
  assert.deepEqual(await producer.readFlow(flow, 'order'), { seq: 2, state: 'paid', legal: [] });

  assert.deepEqual(await producer.readFlow(stream, 'job'), { seq: 0, state: 'open', legal: null });
  await pool.query('SELECT outbox.append($1, \'job.a\') FROM generate_series(1, 250)', [stream]);
  for (const [each, count] of [[flow, 1], [stream, 249]]) {
    const events = await producer.readEvents(each, 1);
    assert.deepEqual(events, await inorder.readEvents(pool, each, 1));
    assert.equal(events.length, count);
  }
});

test('refusals have the types of those in SQL', async t => {
  const flow = newName(t);
  await producer.advance(flow, 'order.placed', {}, { eventId: flow });
  await assert.rejects(producer.advance(flow, 'order.placed', { a: 1 }, { eventId: flow }), inorder.Conflict);
  await assert.rejects(producer.advance(flow, 'order.paid', {}, { expectedSeq: 0 }), inorder.Stale);
  await assert.rejects(producer.advance(flow, 'order.placed'), inorder.InvalidTransition);
  await assert.rejects(producer.readFlow(flow, 'job'), inorder.InvalidTransition);
  await assert.rejects(producer.readFlow(flow, 'typo'), inorder.InvalidRequest);
  await assert.rejects(producer.advance('.', 'order.placed'), inorder.InvalidRequest);
  await assert.rejects(producer.advance(flow, 'order.paid', '{},"schema":2'), inorder.InvalidRequest);
});

test('a lost response is retried with the same body, and after Retry-After', async t => {
  const flow = newName(t);
  const [bodies, times] = [[], []];
  const url = await scripted(t, async body => {
    bodies.push(body);
    times.push(performance.now());
    const real = await fetch(`${PRODUCER_URL}/flows/${flow}/advance`, { method: 'POST', body, headers: { 'content-type': 'application/json' } });
    return [undefined, [503, '', { 'retry-after': '1' }], [real.status, await real.text()]][bodies.length - 1];
  });

  assert.equal(await new inorder.Producer(url).advance(flow, 'job.a'), 1);
  assert.deepEqual(bodies, Array(3).fill(bodies[0]));
  assert.ok(times[2] - times[1] >= 990);
  assert.equal((await producer.readEvents(flow)).length, 1);
});

test('a refusal is reported only if no attempt can have committed', async t => {
  for (const [name, ...responses] of [
    ['Refused', [401, '{"code":"unauthorized"}']],
    ['Refused', [302, '', { location: '/' }]],
    ['Unavailable', [429, '', { 'retry-after': '3600' }]],
    ['Stale', undefined, [412, '{"code":"stale"}']],
    ['OutcomeUnknown', undefined, [401, '{"code":"unauthorized"}']],
    ['OutcomeUnknown', [503, '', { 'retry-after': 'Fri, 01 Jan 2100 00:00:00 GMT' }]],
    ['OutcomeUnknown', undefined, [412, '{"code":"stale","base_seq":1}']],
    ['Unavailable', [503, '{"code":"restored"}', { 'retry-after': '3600' }]],
    ['OutcomeUnknown', [200, '<html>']],
  ]) {
    await assert.rejects(new inorder.Producer(await scripted(t, () => responses.shift())).advance('A', 'job.a'), { name });
    assert.deepEqual(responses, []);
  }
});

test('a wrong address is not taken for a new flow', async t => {
  const url = await scripted(t, () => [404, '']);
  await assert.rejects(new inorder.Producer(url).readFlow('A', 'order'), /not from an Inorder producer/);
  await assert.rejects(new inorder.Producer(CONSUMER_URL).readFlow('A', 'order'), { name: 'Refused' });
});

test('big integers are exact over HTTP, and reading them as numbers throws', async t => {
  const flow = newName(t);
  const payload = { id: 2n ** 53n + 1n, ['__proto__']: { small: 1 } };
  await producer.advance(flow, 'job.a', payload);
  assert.deepEqual((await producer.readEvents(flow, 0, { bigint: true }))[0].payload, payload);

  const [event] = await producer.readEvents(flow);
  assert.throws(() => event.payload.id, /bigint: true/);
});
