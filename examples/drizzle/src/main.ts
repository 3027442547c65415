import { readFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { drizzle } from 'drizzle-orm/node-postgres';
import { billing, invoices, orders, placeOrder } from './shop.js';

const url = process.env.DATABASE_URL;
if (!url) throw new Error('Set DATABASE_URL, such as postgresql://me@localhost/shop');
const db = drizzle(url);
await db.execute(await readFile(new URL('../schema.sql', import.meta.url), 'utf8'));

for (const total of process.argv.slice(2)) console.log(`Placed ${await placeOrder(db, Number(total))}`);

const worker = billing(url, db);
worker.start();
while (await db.$count(invoices) < await db.$count(orders)) await setTimeout(100);
await worker.close();

for (const { flowId, total } of await db.select().from(invoices).orderBy(invoices.flowId)) console.log(`Invoice for ${flowId}: ${total}`);
await db.$client.end();
