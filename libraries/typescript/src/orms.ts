/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
import { types } from 'node:util';
import { endOf } from './commits.js';
import { codeOf, ENDED } from './errors.js';
import { isPostgresJs3 } from './postgres3.js';
import { handling } from './tracing.js';
import { reportedLate, watches } from './unawaited.js';
import { wrap } from './wrap.js';

type Work = (db: any) => Promise<void>;

interface KnownOrm {
  /** Methods that its root and its transactions have, and those of no ORM above it. */
  methods: string[];
  transaction(root: any, work: Work): Promise<unknown>;
  query(db: any, sql: string, values: string[]): Promise<any>;
  reset?(root: any, db?: any): unknown;
  /** Returns an object, and those of its methods in which the root's lazy queries and transactions begin. */
  builders?(root: any): [object, ...string[]];
}

const ENDING = /^\s*(commit|rollback|abort|end)\s*;?\s*$/i;
const LOST = /^(57P0[12]|CONNECTION_CLOSED|ECONNRESET|EPIPE)$/;

const prisma: KnownOrm = {
  methods: ['$queryRawUnsafe'],
  // By default, Prisma would fail every handler that takes 5 seconds.
  transaction: (root, work) => root.$transaction(work, { maxWait: 60_000, timeout: 2 ** 31 - 1 }),
  query: (db, sql, values) => db.$queryRawUnsafe(sql, ...values),
  builders: root => [root._originalClient ?? root, '_createPrismaPromise', '$executeRaw', '$executeRawUnsafe', '$transaction'],
};

const drizzle: KnownOrm = {
  methods: ['execute', '$with'],
  async transaction(root, work) {
    if (root.$client?.getTransactionStatus) throw new TypeError('Give Drizzle a pg.Pool, because a pg.Client has only one transaction');
    return fenced(callback => root.transaction(callback), (db, fence) => {
      // Otherwise, a late append could be the first to watch Drizzle, and would fail the connection's next transaction.
      endOf(db);
      db.session.client = fence(db.session.client);
      return work(db);
    });
  },
  query: (db, sql, params) => db.execute({ getSQL: () => ({ toQuery: () => ({ sql, params }) }) }),
  reset: (root, db) => root.$client?.begin && postgres.reset?.(root.$client, db?.session.client),
  builders: root => [root, 'insert', 'update', 'delete', 'execute', 'with', 'transaction'],
};

const kysely: KnownOrm = {
  methods: ['executeQuery', 'withoutPlugins'],
  transaction: (root, work) => root.transaction().execute(work),
  query: (db, sql, parameters) => db.withoutPlugins().executeQuery({
    sql, parameters, query: { kind: 'RawNode', sqlFragments: [sql], parameters: [] }, queryId: { queryId: 'inorder' },
  }),
  builders: root => [
    root, 'insertInto', 'updateTable', 'deleteFrom', 'mergeInto', 'with', 'withRecursive', 'withSchema', 'withPlugin', 'withTables',
    'transaction', 'setIsolationLevel', 'setAccessMode', 'execute',
  ],
};

const knex: KnownOrm = {
  methods: ['raw', 'queryBuilder'],
  transaction: (root, work) => root.transaction(work),
  query: (db, sql, values) => db.raw(sql.replace(/\$(\d+)/g, ':p$1'), Object.fromEntries(values.map((value, at) => [`p${at + 1}`, value]))),
  builders: root => [root.client, 'queryBuilder', 'raw', 'transaction'],
};

const postgres: KnownOrm = {
  methods: ['unsafe'],
  transaction: (root, work) => fenced(callback => root.begin(callback), (sql, fence) => work(fence(sql))),
  query: (db, sql, values) => db.unsafe(sql, values).execute(),
  // Closing is graceful, and the next query connects again. Version 3 would never again use the connections that were not open.
  reset: (root, db) => isPostgresJs3(root) || Promise.all([db?.cancel?.(), root.close()]),
  // The root object itself is the template tag, which cannot be wrapped.
  builders: root => [root, 'unsafe', 'begin'],
};

const pgOrTypeOrm: KnownOrm = {
  methods: ['query'],
  transaction: (root, work) => root.transaction((manager: any) => {
    // A query runner gets no view, because subscribers compare it with that of their events.
    wrap(manager.queryRunner, 'query', query => reportingLate(manager.queryRunner, query));
    wrap(manager.dataSource ?? manager.connection, 'query', (query, _, __, runner) => reportingLate(runner, query));
    return work(manager);
  }),
  query: (db, sql, values) => db.query(sql, values),
  builders: root => [root, 'createQueryBuilder'],
};

/** Returns the functions of an `Adapter` for a root object or a transaction. */
export function adapterOf(root: any) {
  const has = (method: string): boolean => typeof root?.[method] === 'function';
  const orm = [prisma, drizzle, kysely, knex, postgres, pgOrTypeOrm].find(({ methods }) => methods.every(has));
  // The query methods of Sequelize and of Prisma 8 have other arguments.
  if (!orm || has('getQueryInterface') || (orm === pgOrTypeOrm && root.orm)) {
    throw new TypeError('Inorder runs in a transaction of pg, @prisma/client, Drizzle, Kysely, Knex, TypeORM or postgres.js. '
      + 'For another ORM, write an Adapter, as docs/develop/typescript-orms.md shows');
  }
  const hasEnded = endOf(root);
  return {
    transaction: (work: Work) => orm.transaction(root, work),
    reset: (db?: any) => orm.reset?.(root, db),
    builders: () => orm.builders?.(root),
    async query(db: any, sql: string, values: string[]): Promise<object[]> {
      if (db === root && hasEnded()) throw refusal(db, 'The transaction has ended, and another one may have its connection');
      const result = await orm.query(db, sql, values);
      return result?.rows ?? result;
    },
  };
}

/** TypeORM refuses a query on a released query runner by itself, with an error that the caller may catch. */
function reportingLate(runner: any, query: () => unknown): unknown {
  if (runner?.isReleased && watches.has(runner)) reportedLate(runner, new Error(ENDED));
  return query();
}

/** Returns the error for a query after the end, and reports it if the query is a handler's. */
function refusal(db: object, message: string): Error {
  return handling.getStore() && watches.has(db) ? reportedLate(db, new Error(message)) : new Error(message);
}

/**
 * Runs a transaction whose client, once passed through `fence`, refuses queries after the end.
 * Drizzle and postgres.js 3 would send them on a connection that is back in the pool.
 */
async function fenced(begin: (work: Work) => Promise<unknown>, work: (db: any, fence: (client: any) => any) => Promise<void>) {
  let hasEnded = false;
  let isLost = false;
  const failed = (error: unknown): void => void (LOST.test(codeOf(error)) && (hasEnded = isLost = true));
  const fence = (client: any, db: object): any => {
    const call = (method: any, self: unknown, parameters: any[]): unknown => {
      const isOwn = method === client.cancel || /^(commit|rollback)$/.test(parameters[0]?.text);
      if (hasEnded && !isOwn) throw refusal(db, ENDED);
      // postgres.js does not show whether its connection is still in the transaction.
      hasEnded ||= ENDING.test(parameters[0]?.raw?.[0] ?? (method === client.unsafe ? parameters[0] : ''));
      const withFence = (value: any): unknown => (typeof value === 'function' ? (nested: any) => value(fence(nested, db)) : value);
      const result = Reflect.apply(method, self, method === client.savepoint ? parameters.map(withFence) : parameters);
      // The query's own then would run it.
      if (types.isPromise(result) && 'strings' in result) Promise.prototype.then.call(result, undefined, failed);
      return result;
    };
    return new Proxy(client, {
      apply: call,
      get: (_, key) => (typeof client[key] === 'function' && key !== 'constructor' && key !== 'release'
        ? new Proxy(client[key], { apply: (method, _, parameters) => call(method, client, parameters) })
        : client[key]),
    });
  };
  // postgres.js 3 ends the process if it writes to a closed socket, even to roll back. It fails the transaction by itself.
  await begin(db => work(db, client => fence(client, db)).finally(() => {
    hasEnded = true;
    return isLost && new Promise(() => undefined);
  })).finally(() => (hasEnded = isLost = true));
}
