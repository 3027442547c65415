/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
// Ties an append to a transaction that the application commits, where its ORM would let the two drift apart.
import { watchPostgresJs3 } from './postgres3.js';
import { watches } from './unawaited.js';
import { wrap } from './wrap.js';

/** The statements that a commit waits for, by transaction object or by Prisma's ID of a transaction. */
const awaited = new Map<unknown, Promise<unknown>>();
/** How many transactions have ended on a connection of pg. */
const endings = new WeakMap<object, number>();
const endedSessions = new WeakSet<object>();
/** The session of Drizzle that has appended in a connection's transaction. */
const appenders = new WeakMap<object, { session: object; ending: number | undefined }>();

/**
 * Prisma, Knex and Sequelize drop a query that a commit overtakes, so their commit is made to wait for this one.
 * So is Prisma's rollback, which would let the query out of a nested transaction.
 */
export function aheadOfCommit<T>(db: any, statement: Promise<T>): Promise<T> {
  if (watches.has(db)) return statement;
  let key = db;
  if (db._engine?.transaction && db._createPrismaPromise) {
    db._createPrismaPromise(async (transaction?: { id: string }) => (key = transaction?.id)).then();
    wrap(db._engine, 'transaction', (send, action, _, info) => (action !== 'start' && awaited.get(info?.id)?.then(send)) || send());
  } else if (typeof db.commit === 'function' && !db.executeQuery) {
    wrap(db, 'commit', commit => {
      const committed = awaited.get(db)?.then(commit) ?? commit();
      if (!db.executionPromise) return committed;
      // Knex's commit resolves even if it has failed. Its callers need not await it, because the transaction rejects too.
      const checked = Promise.all([committed, db.executionPromise]).then(([result]) => result);
      checked.catch(() => undefined);
      return checked;
    });
  }
  const sent: Promise<unknown> = Promise.allSettled([awaited.get(key), statement]).then(() => awaited.get(key) === sent && awaited.delete(key));
  awaited.set(key, sent);
  return statement;
}

/** Returns whether the transaction that `db` stands for now has ended. Those of pg, Drizzle and postgres.js 3 stay usable after that. */
export function endOf(db: any): () => boolean {
  const { session } = db;
  const client = session?.client ?? db;
  if (client.unsafe && client.begin) watchPostgresJs3(client);
  if (client.unsafe) return () => watchPostgresJs3(client);
  const { connection, getTransactionStatus } = client;
  if (!getTransactionStatus || !connection) return () => false;
  if (!endings.has(connection)) {
    endings.set(connection, 0);
    connection.on('readyForQuery', ({ status }: any) => status === 'I' && endings.set(connection, Number(endings.get(connection)) + 1));
  }
  const ending = endings.get(connection);
  // The root object of Drizzle has no rollback.
  if (session && db.rollback) {
    watchDrizzle(Object.getPrototypeOf(session));
    if (!endedSessions.has(session)) appenders.set(connection, { session, ending });
  }
  return () => endings.get(connection) !== ending || (db.rollback && endedSessions.has(session));
}

/** A session does not show whether its transaction has ended, so this sees that from now on. */
function watchDrizzle(prototype: object): void {
  wrap(prototype, 'prepareQuery', function (prepare, { sql }) {
    if (/^(begin|start)\b/i.test(sql)) endedSessions.delete(this);
    if (/^(commit|rollback)$/.test(sql)) endedSessions.add(this);
    // The append came through a tx that had ended before the watching began.
    const appender = sql === 'commit' && appenders.get(this.client.connection);
    if (appender && appender.session !== this && appender.ending === endings.get(this.client.connection)) {
      throw new Error('The tx of an earlier transaction has appended in this one. Always await append inside its own transaction');
    }
    return prepare();
  });
}
