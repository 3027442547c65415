import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage } from 'node:http';
import { transaction, Worker } from 'inorder';
import pg from 'pg';
import { addHandlers, pay } from './payments.js';

// Without timeouts, a database that stops answering would hold a request forever.
const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 5_000, query_timeout: 30_000,
});
pool.on('error', error => console.error(`Lost an idle connection: ${error.message}`));
await pool.query(await readFile(new URL('../schema.sql', import.meta.url), 'utf8'));

/** PUT /payments/ORDER stands in for a payment provider's notification. */
async function respond({ method, url = '' }: IncomingMessage): Promise<[status: number, body: object]> {
  const order = Number(/^\/payments\/(\d{1,15})$/.exec(url)?.[1]);
  if (method !== 'PUT' || Number.isNaN(order)) return [404, { detail: 'The only route is PUT /payments/ORDER' }];
  try {
    const payment = await transaction(pool, db => pay(db, order));
    return payment ? [200, payment] : [404, { detail: `Order ${order} has no invoice yet` }];
  } catch (error) {
    console.error(`The payment of order ${order} failed: ${String(error)}`);
    return [503, { detail: 'The payment may not be recorded; retry it' }];
  }
}

const server = createServer(async (request, response) => {
  const [status, body] = await respond(request);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(process.env.PORT ?? 8080), process.env.HOST ?? '127.0.0.1');

// No handler calls anything outside its transaction, so events can share one.
const worker = new Worker({ connectionString: process.env.DATABASE_URL }, 'payments', { batchSize: 100 });
await addHandlers(worker).run();
await new Promise(closed => server.close(closed));
await pool.end();
