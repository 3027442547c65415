// Uses the three services through the types that openapi-typescript generates; see ./run.
import assert from 'node:assert/strict';
import createClient from 'openapi-fetch';
import type { paths as Consumer } from './target/generated/consumer.js';
import type { paths as Producer } from './target/generated/producer.js';
import type { paths as Relay } from './target/generated/relay.js';

const [producerUrl, consumerUrl, relayUrl] = process.argv.slice(2);
const producer = createClient<Producer>({ baseUrl: producerUrl });
const consumer = createClient<Consumer>({ baseUrl: consumerUrl });
const relay = createClient<Relay>({ baseUrl: relayUrl });

/** The body of a successful response. */
async function ok<T>(request: Promise<{ data?: T; error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  assert.ok(data !== undefined, JSON.stringify(error));
  return data;
}

const parcel = {
  params: { path: { type: 'parcel' } },
  body: {
    type: 'parcel',
    initial: 'new',
    states: { new: { on: { sent: 'sent' } }, sent: { final: true } },
    events: { sent: { 1: { type: 'object', required: ['to'] } } },
    projection: 'merge' as const,
  },
};
await ok(producer.PUT('/flow-types/{type}', parcel));
await ok(consumer.PUT('/flow-types/{type}', parcel));

const payload = { to: { city: 'Oslo' }, weights: [1.5, 2], note: null };
const path = { flow_id: 'parcel:1' };
const sent = await ok(
  producer.POST('/flows/{flow_id}/advance', {
    params: { path, query: { wait: 'applied' } },
    body: { event_id: 'sent-1', expected_seq: 0, kind: 'parcel.sent', payload },
  }),
);
assert.equal(sent.result, 'committed');
assert.deepEqual(sent.event.payload.to, payload.to);

const projection = await ok(consumer.GET('/projection/{flow_id}', { params: { path } }));
assert.deepEqual(projection.data?.weights, payload.weights);

const stale = await producer.POST('/flows/{flow_id}/advance', {
  params: { path },
  body: { event_id: 'sent-2', expected_seq: 0, kind: 'parcel.sent', payload },
});
assert.equal(stale.response.status, 412);
assert.equal(stale.error?.current_seq, 1);

const reserved = { kind: 'reserved', payload: { amount: 3 } };
const delivered = await ok(
  consumer.POST('/inbox', {
    body: { event_id: 'A1', flow_id: 'A', seq: 1, schema: 1, ...reserved },
  }),
);
assert.equal(delivered.result, 'accepted');

// Members that have a default can be left out.
await ok(
  consumer.PUT('/subscriptions/{name}', {
    params: { path: { name: 'mail' } },
    body: { webhook: { url: `${relayUrl}/unused`, secrets: [`whsec_${'A'.repeat(32)}`] } },
  }),
);

assert.equal((await ok(relay.GET('/health/live'))).status, 'live');
