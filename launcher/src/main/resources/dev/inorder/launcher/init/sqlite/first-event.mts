// Places an order over HTTP, and bills it when its webhook arrives. Run it with: node first-event.mts
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout } from 'node:timers/promises';
import { Producer, Webhooks } from 'inorder';
import { start } from 'inorder-node';

// inorder.yaml has the same secret and ports, and defines the subscription.
const SECRET = readFileSync('demo_webhook.secret', 'utf8').trim();
const PRODUCER_URL = 'http://127.0.0.1:8081';
const WEBHOOK_PORT = 8084;

const db = new DatabaseSync('first_event.db');
db.exec('CREATE TABLE IF NOT EXISTS demo_invoice (order_id text PRIMARY KEY, total numeric)');

// A handler must store its effect before it returns. The folder then records the event, so a crash between the two
// repeats the call, and the insert must tolerate that. With PostgreSQL, both can commit in one transaction instead.
const webhooks = new Webhooks('first_event.received', 'demo_billing', { secrets: SECRET })
  .on<{ total: number }>('demo_order.placed', async event => {
    db.prepare('INSERT INTO demo_invoice VALUES (?, ?) ON CONFLICT DO NOTHING').run(event.flowId, event.payload.total);
  });
const server = createServer(webhooks.listener).listen(WEBHOOK_PORT, '127.0.0.1');
await once(server, 'listening');

// When `inorder node` runs as a process of its own, as it does in production, remove this line and node.stop().
const node = await start();

const order = `demo_order:${randomUUID().slice(0, 8)}`;
await new Producer(PRODUCER_URL).advance(order, 'demo_order.placed', { total: 12.5 });
console.log(`Committed demo_order.placed for ${order}`);

let invoice;
for (let tries = 0; !invoice; tries++) {
  if (tries === 600) throw new Error("There is no invoice after a minute. Check the subscription's kinds, and the node's warnings.");
  await setTimeout(100);
  invoice = db.prepare('SELECT total FROM demo_invoice WHERE order_id = ?').get(order);
}
console.log(`Handled demo_order.placed for ${order}: the invoice is for ${invoice.total}`);

await node.stop();
server.close();
