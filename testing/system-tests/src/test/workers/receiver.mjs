// What receiver.py does, in TypeScript's package. The arguments are the same.
import { readFileSync } from 'node:fs';
import { Webhooks } from 'inorder';
import pg from 'pg';
import { Webhook } from 'standardwebhooks';

const [place, secret, requests] = process.argv.slice(2);
const store = place.includes('://') ? new pg.Pool({ connectionString: place, allowExitOnIdle: true }) : place;

for (const line of readFileSync(requests, 'utf8').trim().split('\n')) {
  const { path, id, body } = JSON.parse(line);
  const webhooks = new Webhooks(store, path.slice(1), { secrets: secret })
    .on('*', async event => console.log('handled', event.eventId));
  const now = new Date();
  const headers = {
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(now / 1000)),
    'webhook-signature': new Webhook(secret).sign(id, now, body),
  };
  if (!(await webhooks.receive(body, headers))) console.log('repeat');
}
