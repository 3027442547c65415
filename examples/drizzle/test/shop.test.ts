import { readFile } from 'node:fs/promises';
import { drizzle } from 'drizzle-orm/node-postgres';
import { Tester } from 'inorder/testing';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { billing, invoices, placeOrder } from '../src/shop.js';

const url = String(process.env.DATABASE_URL);
const db = drizzle(url);
const tester = new Tester(url);

beforeEach(async () => {
  await tester.reset();
  await db.execute(await readFile('schema.sql', 'utf8'));
  await db.delete(invoices);
}, 60_000);
afterAll(() => db.$client.end());

test('a placed order is billed', async () => {
  const flowId = await placeOrder(db, 12);
  expect(await tester.appended()).toMatchObject([{ flowId, kind: 'order.placed', payload: { total: 12 } }]);

  await tester.handle(billing(url, db));

  expect(await db.select().from(invoices)).toMatchObject([{ flowId, total: 12 }]);
}, 60_000);
