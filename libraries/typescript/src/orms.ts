/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
import { types } from 'node:util';
import { codeOf, ENDED } from './errors.js';

type Work = (db: any) => Promise<void>;

interface KnownOrm {
  /** Methods that its root and its transactions have, and those of no ORM above it. */
  methods: string[];
  transaction(root: any, work: Work): Promise<unknown>;
  query(db: any, sql: string, values: string[]): Promise<any>;
  reset?(root: any, db?: any): unknown;
}

const ENDING = /^\s*(commit|rollback|abort|end)\s*;?\s*$/i;
/** How many transactions have ended on a connection of pg. */
const endings = new WeakMap<object, number>();
const LOST = /^(57P0[12]|CONNECTION_CLOSED|ECONNRESET|EPIPE)$/;

const prisma: KnownOrm = {
  methods: ['$queryRawUnsafe'],
  // By default, Prisma would fail every handler that takes 5 seconds.
  transaction: (root, work) => root.$transaction(work, { maxWait: 60_000, timeout: 2 ** 31 - 1 }),
  query: (db, sql, values) => db.$queryRawUnsafe(sql, ...values),
};

const drizzle: KnownOrm = {
  methods: ['execute', '$with'],
  async transaction(root, work) {
    if (root.$client?.getTransactionStatus) throw new TypeError('Give Drizzle a pg.Pool, because a pg.Client has only one transaction');
    return fenced(callback => root.transaction(callback), work, root.$client);
  },
  query: (db, sql, params) => db.execute({ getSQL: () => ({ toQuery: () => ({ sql, params }) }) }),
  reset: (root, db) => root.$client?.begin && postgres.reset?.(root.$client, db?.session.client),
};

const kysely: KnownOrm = {
  methods: ['executeQuery', 'withoutPlugins'],
  transaction: (root, work) => root.transaction().execute(work),
  query: (db, sql, parameters) => db.withoutPlugins().executeQuery({
    sql, parameters, query: { kind: 'RawNode', sqlFragments: [sql], parameters: [] }, queryId: { queryId: 'inorder' },
  }),
};

const knex: KnownOrm = {
  methods: ['raw', 'queryBuilder'],
  transaction: (root, work) => root.transaction(work),
  query: (db, sql, values) => db.raw(sql.replace(/\$(\d+)/g, ':p$1'), Object.fromEntries(values.map((value, at) => [`p${at + 1}`, value]))),
};

const postgres: KnownOrm = {
  methods: ['unsafe'],
  transaction: (root, work) => fenced(callback => root.begin(callback), work, root),
  query: (db, sql, values) => db.unsafe(sql, values).execute(),
  // Closing is graceful, and the next query connects again. Version 3 would never again use the connections that were not open.
  reset: (root, db) => isPostgresJs3(root) || Promise.all([db?.cancel?.(), root.close()]),
};

const pgOrTypeOrm: KnownOrm = {
  methods: ['query'],
  transaction: (root, work) => root.transaction(work),
  query: (db, sql, values) => db.query(sql, values),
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
    async query(db: any, sql: string, values: string[]): Promise<object[]> {
      if (db === root && hasEnded()) throw new Error('The transaction has ended, and another one may have its connection');
      const result = await orm.query(db, sql, values);
      return result?.rows ?? result;
    },
  };
}

/** Returns whether the transaction that `db` stands for now has ended. Those of pg and Drizzle stay usable after that. */
function endOf(db: any): () => boolean {
  const { connection, getTransactionStatus } = db.session?.client ?? db;
  if (!getTransactionStatus || !connection) return () => false;
  if (!endings.has(connection)) {
    endings.set(connection, 0);
    connection.on('readyForQuery', ({ status }: any) => status === 'I' && endings.set(connection, Number(endings.get(connection)) + 1));
  }
  const ending = endings.get(connection);
  return () => endings.get(connection) !== ending;
}

function isPostgresJs3(sql: any): boolean {
  return typeof sql?.unsafe === 'function' && 'canceller' in sql.unsafe('');
}

/**
 * Gives the work a view of its transaction that refuses queries after the end.
 * Drizzle and postgres.js 3 would send them on a connection that is back in the pool.
 */
async function fenced(begin: (work: Work) => Promise<unknown>, work: Work, driver: unknown): Promise<void> {
  let hasEnded = false;
  let isLost = false;
  const failed = (error: unknown): void => void (LOST.test(codeOf(error)) && isPostgresJs3(driver) && (hasEnded = isLost = true));
  const fence = (db: any): any => {
    const call = (method: any, parameters: any[]): unknown => {
      if (hasEnded && method !== db.cancel) throw new Error(ENDED);
      // postgres.js does not show whether its connection is still in the transaction.
      const [first] = parameters;
      const text = first?.raw?.[0] ?? first?.queryChunks?.[0]?.value?.[0] ?? (method === (db.unsafe ?? db.execute) && first);
      hasEnded ||= typeof text === 'string' && ENDING.test(text);
      const withFence = (value: any): unknown => (typeof value === 'function' ? (nested: any) => value(fence(nested)) : value);
      const result = Reflect.apply(method, db, method === (db.savepoint ?? db.transaction) ? parameters.map(withFence) : parameters);
      // The query's own then would run it.
      if (types.isPromise(result) && 'strings' in result) Promise.prototype.then.call(result, undefined, failed);
      return result;
    };
    return new Proxy(db, {
      apply: (method, _, parameters) => call(method, parameters),
      get: (_, key) => (typeof db[key] === 'function' && !(key in Object.prototype)
        ? new Proxy(db[key], { apply: (method, _, parameters) => call(method, parameters) })
        : db[key]),
    });
  };
  await begin(db => {
    const result = work(fence(db));
    result.catch(failed);
    return result.finally(() => {
      hasEnded = true;
      // postgres.js 3 ends the process if it writes to a closed socket, even to roll back. It fails the transaction by itself.
      return isLost && new Promise(() => undefined);
    });
  }).finally(() => (hasEnded = isLost = true));
}
