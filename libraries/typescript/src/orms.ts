/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
import { ENDED } from './errors.js';

type Work = (db: any) => Promise<void>;

interface KnownOrm {
  /** Methods that its root and its transactions have, and those of no ORM above it. */
  methods: string[];
  transaction(root: any, work: Work): Promise<unknown>;
  query(db: any, sql: string, values: string[]): Promise<any>;
  reset?(root: any, db?: any): unknown;
}

const ENDING = /^\s*(commit|rollback|abort|end)\s*;?\s*$/i;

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
    return root.transaction((db: any) => fenced(db.session.client, client => {
      db.session.client = client;
      return work(db);
    }));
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
  transaction: (root, work) => root.begin((sql: any) => fenced(sql, work)),
  query: (db, sql, values) => db.unsafe(sql, values).execute(),
  // Closing is graceful, and the next query connects again.
  reset: (root, db) => Promise.all([db?.cancel?.(), root.close()]),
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
  // The query method of Sequelize takes no list of values.
  if (!orm || has('getQueryInterface')) {
    throw new TypeError('Inorder runs in a transaction of pg, Prisma, Drizzle, Kysely, Knex, TypeORM or postgres.js. '
      + 'For another ORM, write an Adapter, as docs/develop/typescript-orms.md shows');
  }
  return {
    transaction: (work: Work) => orm.transaction(root, work),
    reset: (db?: any) => orm.reset?.(root, db),
    async query(db: any, sql: string, values: string[]): Promise<object[]> {
      const result = await orm.query(db, sql, values);
      return result?.rows ?? result;
    },
  };
}

/** Drizzle and postgres.js 3 would run a late query on a connection that is back in the pool. */
async function fenced(client: any, work: Work): Promise<void> {
  let hasEnded = false;
  const call = (method: any, self: unknown, parameters: any[]): unknown => {
    const isEnding = [client.release, client.cancel].includes(method) || /^(commit|rollback)$/.test(parameters[0]?.text);
    if (hasEnded && !isEnding) throw new Error(ENDED);
    // postgres.js does not show whether its connection is still in the transaction.
    hasEnded ||= ENDING.test(parameters[0]?.raw?.[0] ?? (method === client.unsafe ? parameters[0] : ''));
    return Reflect.apply(method, self, parameters);
  };
  await work(new Proxy(client, {
    apply: call,
    get: (_, key) => (typeof client[key] === 'function' && key !== 'constructor'
      ? new Proxy(client[key], { apply: (method, _, parameters) => call(method, client, parameters) })
      : client[key]),
  })).finally(() => (hasEnded = true));
}
