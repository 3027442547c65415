// Places an order over HTTP, and bills it when its webhook arrives. Run it with: node first-event.mts
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { Producer, Webhooks } from 'inorder';
import { start } from 'inorder-node';

// inorder.yaml has the same secret and ports.
const SECRET = process.env.DEMO_WEBHOOK_SECRET || 'whsec_SECRET';
const PRODUCER_URL = 'http://127.0.0.1:8081';
const WEBHOOK_PORT = 8084;

// The folder records each event after its handler, so a crash between the two repeats the call. Make your handler
// idempotent, as this one is. With PostgreSQL, its writes can commit together with that record instead.
const invoices = new Map<string, number>();
const webhooks = new Webhooks('data/received', 'demo_billing', { secrets: SECRET })
  .on<{ total: number }>('demo_order.placed', async event => {
    invoices.set(event.flowId, event.payload.total);
  });
const server = createServer(webhooks.listener).listen(WEBHOOK_PORT, '127.0.0.1');
await once(server, 'listening');

// When `inorder node` runs as a process of its own, as it does in production, remove this line and node.stop().
const node = await start();

const order = `demo_order:${randomUUID().slice(0, 8)}`;
await new Producer(PRODUCER_URL).advance(order, 'demo_order.placed', { total: 12.5 });
console.log(`Committed demo_order.placed for ${order}`);

while (!invoices.has(order)) await setTimeout(100);
console.log(`Handled demo_order.placed for ${order}: the invoice is for ${invoices.get(order)}`);

await node.stop();
server.close();
