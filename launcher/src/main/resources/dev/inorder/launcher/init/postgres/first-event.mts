// Places an order, and bills it exactly once. Run it with: node first-event.mts
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { append, transaction, Worker } from 'inorder';
import { start } from 'inorder-node';
import pg from 'pg';

const { DATABASE_URL } = process.env;
if (!DATABASE_URL) throw new Error('Set DATABASE_URL to the URL of your PostgreSQL database');

// When `inorder node` runs as a process of its own, as it does in production, remove this line and the last one.
const node = await start();

const pool = new pg.Pool({ connectionString: DATABASE_URL }).on('error', console.error);
await pool.query('CREATE TABLE IF NOT EXISTS demo_order (id text PRIMARY KEY, total numeric)');
await pool.query('CREATE TABLE IF NOT EXISTS demo_invoice (order_id text, total numeric)');

// The invoice commits together with the record that the event is handled.
const worker = new Worker(DATABASE_URL, 'demo_billing')
  .on<{ total: number }>('demo_order.placed', async (event, db) => {
    await db.query('INSERT INTO demo_invoice VALUES ($1, $2)', [event.flowId, event.payload.total]);
  });
worker.start();

// The order and its event commit together, or neither does.
const order = `demo_order:${randomUUID().slice(0, 8)}`;
await transaction(pool, async db => {
  await db.query('INSERT INTO demo_order VALUES ($1, 12.5)', [order]);
  await append(db, order, 'demo_order.placed', { total: 12.5 });
});
console.log(`Committed demo_order.placed for ${order}`);

let invoice;
for (let tries = 0; !invoice; tries++) {
  if (tries === 600) throw new Error("There is no invoice after a minute. Check the subscription's kinds, and the node's warnings.");
  await setTimeout(100);
  [invoice] = (await pool.query('SELECT total FROM demo_invoice WHERE order_id = $1', [order])).rows;
}
console.log(`Handled demo_order.placed for ${order}: the invoice is for ${invoice.total}`);

await worker.close();
await pool.end();
await node.stop();
