// The tests need the node that PackagesIT starts, in DATABASE_URL, PRODUCER_URL and CONSUMER_URL.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { inspect } from 'node:util';
import { append, readEvents, transaction, Worker } from 'inorder';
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
  test.after(() => consumer('DELETE', `/subscriptions/${name}`, { force: true }));
  return name;
}

export async function eventually(condition, timeoutMs = 120_000) {
  for (const deadline = performance.now() + timeoutMs; ; await setTimeout(20)) {
    const result = await condition();
    if (result) return result;
    assert.ok(performance.now() < deadline, String(condition));
  }
}

export const ignore = () => undefined;
export const says = pattern => error => pattern.test(inspect(error, { depth: 5 }));

/** Gives a test its own flow, rows and worker. */
export function setUp(t) {
  const flow = newName(t);
  const logged = [];
  return {
    flow, logged, kind: `job.${flow}`,
    row: body => ({ subscription: flow, source: 'app', flowId: flow, seq: 0, body }),
    rows: async () => (await pool.query('SELECT body FROM handled WHERE flow_id = $1 ORDER BY body', [flow])).rows.map(row => row.body),
    seqs: async () => (await readEvents(pool, flow)).map(event => event.seq),
    status: async () => JSON.parse(await consumer('GET', `/subscriptions/${flow}`)),
    add: (id = flow) => transaction(pool, db => append(db, id, `job.${flow}`)),
    start(orm, handler, { database = DATABASE_URL, ...options } = {}) {
      const log = (...parts) => logged.push(inspect(parts, { depth: 5, breakLength: Infinity }));
      // Without a start, the worker is refused if another test deletes its subscription between the event and the subscribe.
      const worker = new Worker(database, flow, { orm, log, start: 'beginning', pollIntervalMs: 20, ...options }).on(`job.${flow}`, handler);
      worker.start();
      t.after(() => worker.close());
      return worker;
    },
  };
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
