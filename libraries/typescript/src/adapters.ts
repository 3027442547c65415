import type { Pool, PoolClient } from 'pg';
import { adapterOf } from './orms.js';

/** Teaches the package an ORM that it does not know. `Db` is the ORM's transaction object. */
export class Adapter<Db> {
  constructor(readonly orm: {
    /** Runs `work` in a new transaction, which commits if that resolves, and rolls back if it rejects. */
    transaction(work: (db: Db) => Promise<void>): PromiseLike<unknown>;
    /** Runs one statement with the parameters $1, $2 and so on, and returns its rows as objects. */
    query(db: Db, sql: string, values: string[]): PromiseLike<object[]>;
    /** Is called after a timeout, to give up connections that the ORM's pool would keep although they are lost. */
    reset?(db?: Db): unknown;
  }) {}

  /** Returns what `append`, `readFlow` and `readEvents` take for this transaction. */
  join(db: Db): Joined {
    return new Joined(Object(db), (sql, values) => this.orm.query(db, sql, values));
  }
}

export class Joined {
  constructor(readonly db: object, readonly query: (sql: string, values: string[]) => PromiseLike<object[]>) {}
}

type Having<Method extends string> = Record<Method, (...parameters: never) => unknown>;

/** A transaction or a root object of pg or TypeORM, Prisma, Drizzle, Kysely, Knex or postgres.js, or an adapter's `join`. */
export type Database =
  Having<'query'> | Having<'$queryRawUnsafe'> | Having<'execute' | '$with'> | Having<'executeQuery'> | Having<'raw'> | Having<'unsafe'>;

/** The root object of Prisma, postgres.js, Drizzle, Kysely, Knex or TypeORM, or an adapter. */
export type Orm = Having<'$transaction'> | Having<'begin'> | (Having<'transaction'> & Database) | Having<'join'> & { orm: object };

/** The type of a handler's second argument. Of overloaded methods, TypeScript infers from the last. */
export type TransactionOf<Root> =
  Root extends Pool ? PoolClient
  : Root extends Adapter<infer Db> ? Db
  : Root extends { $transaction(work: (db: infer Db) => never, ...rest: never): unknown } ? Db
  : Root extends { begin(options: string, work: (db: infer Db) => never): unknown } ? Db
  : Root extends Having<'getRepository'> ? (Root extends { manager: infer Db } ? Db : Root)
  : Root extends { transaction(): { execute(work: (db: infer Db) => never): unknown } } ? Db
  : Root extends { transaction(work: (db: infer Db) => never): unknown } ? Db
  : never;

/** The transactions that have appended an event, each with the end of its last append if that is still running. */
export const appended = new WeakMap<object, Promise<void> | undefined>();

export function joined(given: Database): Joined {
  // The @InjectTransaction() of NestJS is one proxy for all requests, whose methods are bound to the current transaction.
  const db = given?.valueOf?.() ?? given;
  return db instanceof Joined ? db : new Adapter(adapterOf(db)).join(db);
}

/** Returns each row's columns by position, because a plugin may have renamed them. Select only text, which no parser changes. */
export async function select({ query }: Joined, sql: string, values: string[] = []): Promise<string[][]> {
  return Array.from(await query(sql, values) ?? [], row => Object.values(row));
}
