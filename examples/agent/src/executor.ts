// Carries out a booking's steps, one at a time and in order. A step that throws is retried, and later ones wait.
import { createServer } from 'node:http';
import { Webhooks, type Event } from 'inorder';

const [port = '', toolUrl = '', folder = ''] = process.argv.slice(2);

async function callTool(action: string, event: Event): Promise<void> {
  const response = await fetch(`${toolUrl}/${action}`, {
    method: 'POST',
    headers: { 'idempotency-key': event.idempotencyKey(action) },
    body: event.json,
    signal: AbortSignal.timeout(5000),
  });
  if (!response.ok) throw new Error(`The tool responded with ${response.status}`);
}

const webhooks = new Webhooks(folder, 'executor', { secrets: process.env.WEBHOOK_SECRET ?? '' })
  .on('booking.room_requested', event => callTool('hold', event), { external: true })
  .on('booking.payment_requested', event => callTool('charge', event), { external: true })
  .on('booking.receipt_requested', event => callTool('mail', event), { external: true })
  .on('booking.release_requested', event => callTool('release', event), { external: true });

createServer(webhooks.listener).listen(Number(port), '127.0.0.1');
