// The tests need the node that PackagesIT starts, in DATABASE_URL, PRODUCER_URL and CONSUMER_URL.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import pg from 'pg';
import { Webhook } from 'standardwebhooks';

export const { DATABASE_URL, PRODUCER_URL, CONSUMER_URL } = process.env;
export const pool = new pg.Pool({ connectionString: DATABASE_URL });
after(() => pool.end());

export async function consumer(method, path, body) {
  const headers = body ? { 'content-type': 'application/json' } : {};
  return (await fetch(CONSUMER_URL + path, { method, headers, body: JSON.stringify(body) })).text();
}

/** Names the test's flow, table and subscription. */
export function newName(test) {
  const name = `t${randomBytes(12).toString('hex')}`;
  test.after(() => consumer('DELETE', `/subscriptions/${name}`));
  return name;
}

export async function eventually(condition, timeoutMs = 120_000) {
  for (const deadline = performance.now() + timeoutMs; ; await setTimeout(20)) {
    const result = await condition();
    if (result) return result;
    assert.ok(performance.now() < deadline, String(condition));
  }
}

export async function serve(test, listener) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  test.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

export const SECRET = `whsec_${'A'.repeat(32)}`;

export function signed(seq, { origin = '', ...members } = {}, sent = new Date()) {
  const event = { event_id: `e${seq}`, flow_id: 'A', kind: 'job.a', payload: {}, schema: 1, seq };
  const body = JSON.stringify({ source: 'app', event, ...members });
  const id = `msg_${seq}${origin}`;
  const signature = new Webhook(SECRET).sign(id, sent, body);
  return [body, new Headers({ 'webhook-id': id, 'webhook-timestamp': Math.floor(sent / 1000), 'webhook-signature': signature })];
}
