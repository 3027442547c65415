// This is only compiled. A handler must get exactly the type that the ORM's own transaction gives.
import { drizzle } from 'drizzle-orm/node-postgres';
import { drizzle as drizzleOnPostgresJs } from 'drizzle-orm/postgres-js';
import { Adapter, append, readFlow, Webhooks, Worker, type TransactionOf } from 'inorder';
import type { Knex } from 'knex';
import type { Kysely, Transaction } from 'kysely';
import type { Pool, PoolClient } from 'pg';
import type { Sql, TransactionSql } from 'postgres';
import { QueryTypes, type Sequelize, type Transaction as SequelizeTransaction } from 'sequelize';
import type { DataSource, EntityManager } from 'typeorm';
import type { PrismaClient } from './target/prisma';

type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends (<T>() => T extends B ? 1 : 2) ? true : false;
declare function same<Expected>(): <Actual>(actual: Actual, ...proof: Same<Actual, Expected> extends true ? [] : [never]) => void;
declare const url: string, pool: Pool, prisma: PrismaClient, kysely: Kysely<Tables>, knex: Knex, dataSource: DataSource;
declare const sql: Sql, sequelize: Sequelize;
interface Tables { invoice: { total: number } }

const plain: Worker = new Worker(url, 'a', { concurrency: 2 }).on('a', async (_, db) => same<PoolClient>()(db));
void plain.close();
new Webhooks(pool, 'a', { secrets: '' }).on('a', async (_, db) => same<PoolClient>()(db));
new Webhooks('folder', 'a', { secrets: '' }).on('a', async (_, db) => same<undefined>()(db));
new Webhooks(kysely, 'a', { secrets: '' }).on('a', async (_, db) => same<Transaction<Tables>>()(db));

const extended = prisma.$extends({ model: { handled: { answer: () => 42 } } });
const [onPg, onPostgresJs] = [drizzle(url), drizzleOnPostgresJs(url)];
const adapter = new Adapter<SequelizeTransaction>({
  transaction: work => sequelize.transaction(work),
  query: (transaction, sql, bind) => sequelize.query(sql, { transaction, bind, type: QueryTypes.SELECT }),
});

void prisma.$transaction(async own => new Worker(url, 'a', { orm: prisma }).on('a', (_, tx) => (same<typeof own>()(tx), append(own, 'A', 'a'))));
void extended.$transaction(async own => new Worker(url, 'a', { orm: extended }).on('a', (_, tx) => (same<typeof own>()(tx), append(own, 'A', 'a'))));
void onPg.transaction(async own => new Worker(url, 'a', { orm: onPg }).on('a', (_, tx) => (same<typeof own>()(tx), append(own, 'A', 'a'))));
void onPostgresJs.transaction(async own =>
  new Worker(url, 'a', { orm: onPostgresJs }).on('a', (_, tx) => (same<typeof own>()(tx), append(own, 'A', 'a'))));
new Worker(url, 'a', { orm: kysely }).on('a', (_, tx) => (same<Transaction<Tables>>()(tx), append(tx, 'A', 'a')));
new Worker(url, 'a', { orm: knex }).on('a', (_, tx) => (same<Knex.Transaction>()(tx), append(tx, 'A', 'a')));
new Worker(url, 'a', { orm: dataSource }).on('a', (_, tx) => (same<EntityManager>()(tx), append(tx, 'A', 'a')));
new Worker(url, 'a', { orm: dataSource.manager }).on('a', (_, tx) => (same<EntityManager>()(tx), append(tx, 'A', 'a')));
new Worker(url, 'a', { orm: sql }).on('a', (_, tx) => (same<TransactionSql>()(tx), append(tx, 'A', 'a')));
new Worker(url, 'a', { orm: adapter }).on('a', (_, tx) => (same<SequelizeTransaction>()(tx), append(adapter.join(tx), 'A', 'a')));
void [pool, prisma, onPg, kysely, knex, dataSource, sql].map(root => readFlow(root, 'A', 'order'));

export const helper = (tx: TransactionOf<PrismaClient>) => tx.handled.count();

// @ts-expect-error Sequelize's transaction needs its adapter.
void sequelize.transaction(tx => append(tx, 'A', 'a'));
// @ts-expect-error A URL is no ORM.
new Worker(url, 'a', { orm: url });
