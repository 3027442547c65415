import { append, Stale, transaction, Worker } from 'inorder';
import { Pool } from 'pg';

test('Jest appends and handles an event', async () => {
  const name = String(process.env.NAME);
  const pool = new Pool({ connectionString: process.env.DATABASE_URL });
  const worker = new Worker(String(process.env.DATABASE_URL), name);
  const handled = new Promise(resolve => worker.on(`job.${name}`, async event => resolve(event.payload.total)));
  worker.start();

  await transaction(pool, db => append(db, name, `job.${name}`, { total: 12 }));

  expect(await handled).toBe(12);
  await expect(transaction(pool, db => append(db, name, 'job.a', {}, { expectedSeq: 0 }))).rejects.toBeInstanceOf(Stale);
  await Promise.all([worker.close(), pool.end()]);
}, 120_000);
