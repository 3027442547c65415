// Each ORM as its tutorial sets it up, with its name mapping switched on. They all write rows of the table `handled`.
// `open` takes a URL, and gives the root object, a transaction, a nested one, an insert, raw SQL, and the end.
import { Adapter, transaction } from 'inorder';
import pg from 'pg';

const snakeCase = name => name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`);

async function inSavepoint(raw, work) {
  await raw('SAVEPOINT step');
  return work().catch(error => raw('ROLLBACK TO step').then(() => Promise.reject(error)));
}

async function drizzleOn(driver, url) {
  const [{ drizzle }, { integer, pgTable, text }] = await Promise.all([import(`drizzle-orm/${driver}`), import('drizzle-orm/pg-core')]);
  const handled = pgTable('handled', { subscription: text(), source: text(), flowId: text('flow_id'), seq: integer(), body: text() });
  const root = drizzle(url, { schema: { handled } });
  if (driver === 'node-postgres') root.$client.on('error', () => undefined);
  return {
    root,
    transaction: work => root.transaction(work),
    nested: (tx, work) => tx.transaction(work),
    insert: (tx, row) => tx.insert(handled).values(row),
    raw: (tx, sql) => tx.execute(sql),
    close: () => root.$client.end(driver === 'postgres-js' ? { timeout: 0 } : undefined),
  };
}

async function postgresJs(name, url) {
  const { default: postgres } = await import(name);
  const root = postgres(url, { transform: postgres.camel });
  return {
    root,
    transaction: work => root.begin(work),
    nested: (sql, work) => sql.savepoint(work),
    insert: (sql, row) => sql`INSERT INTO handled ${sql(row)}`,
    raw: (sql, text) => sql.unsafe(text),
    close: () => root.end({ timeout: 0 }),
  };
}

export const ORMS = {
  async pg(url) {
    const root = new pg.Pool({ connectionString: url });
    return {
      root,
      orm: undefined,
      transaction: (work, isolation) => transaction(root, work, isolation),
      nested: (db, work) => inSavepoint(sql => db.query(sql), () => work(db)),
      insert: (db, { subscription, source, flowId, seq, body }) => db.query(
        'INSERT INTO handled (subscription, source, flow_id, seq, body) VALUES ($1, $2, $3, $4, $5)', [subscription, source, flowId, seq, body]),
      raw: (db, sql) => db.query(sql),
      close: () => root.end(),
    };
  },

  async prisma(url) {
    const [{ PrismaPg }, { PrismaClient }] = await Promise.all([import('@prisma/adapter-pg'), import('./target/prisma/index.js')]);
    const root = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }, { schema: 'app' }) })
      .$extends({ model: { handled: { add(data) { return this.create({ data }); } } } });
    return {
      root,
      transaction: work => root.$transaction(work),
      nested: (tx, work) => tx.$transaction(work),
      insert: (tx, row) => tx.handled.add(row),
      raw: (tx, sql) => tx.$executeRawUnsafe(sql),
      close: () => root.$disconnect(),
    };
  },

  drizzle: url => drizzleOn('node-postgres', url),

  'drizzle-postgres.js': url => drizzleOn('postgres-js', url),

  async kysely(url) {
    const { CamelCasePlugin, Kysely, ParseJSONResultsPlugin, PostgresDialect, sql } = await import('kysely');
    const root = new Kysely({
      dialect: new PostgresDialect({ pool: new pg.Pool({ connectionString: url }).on('error', () => undefined) }),
      plugins: [new CamelCasePlugin(), new ParseJSONResultsPlugin()],
    });
    const raw = (trx, text) => sql.raw(text).execute(trx);
    return {
      root,
      transaction: work => root.transaction().execute(work),
      nested: (trx, work) => inSavepoint(text => raw(trx, text), () => work(trx)),
      insert: (trx, row) => trx.insertInto('handled').values(row).execute(),
      raw,
      close: () => root.destroy(),
    };
  },

  async knex(url) {
    const { default: knex } = await import('knex');
    const root = knex({ client: 'pg', connection: url, wrapIdentifier: (name, wrap) => wrap(snakeCase(name)) });
    return {
      root,
      transaction: work => root.transaction(work),
      nested: (trx, work) => trx.transaction(work),
      insert: (trx, row) => trx('handled').insert(row),
      raw: (trx, sql) => trx.raw(sql),
      close: () => root.destroy(),
    };
  },

  async typeorm(url) {
    const { DataSource, EntitySchema } = await import('typeorm');
    const Handled = new EntitySchema({
      name: 'handled',
      columns: {
        position: { type: 'bigint', primary: true, generated: true }, subscription: { type: 'text' }, source: { type: 'text' },
        flowId: { type: 'text', name: 'flow_id' }, seq: { type: 'int' }, body: { type: 'text' },
      },
    });
    const root = await new DataSource({ type: 'postgres', url, entities: [Handled] }).initialize();
    return {
      root,
      transaction: work => root.transaction(work),
      nested: (manager, work) => manager.transaction(work),
      insert: (manager, row) => manager.getRepository(Handled).save({ ...row }),
      raw: (manager, sql) => manager.query(sql),
      close: () => root.destroy(),
    };
  },

  'postgres.js': url => postgresJs('postgres', url),

  'postgres.js-3': url => postgresJs('postgres3', url),

  // The adapter is the one in docs/develop/typescript-orms.md.
  async sequelize(url) {
    const { DataTypes: { INTEGER, TEXT }, QueryTypes, Sequelize } = await import('sequelize');
    const sequelize = new Sequelize(url, { logging: false });
    const Handled = sequelize.define('handled', { subscription: TEXT, source: TEXT, flowId: TEXT, seq: INTEGER, body: TEXT },
      { tableName: 'handled', underscored: true, timestamps: false });
    Handled.removeAttribute('id');
    const orm = new Adapter({
      transaction: work => sequelize.transaction(work),
      query: (transaction, sql, bind) => sequelize.query(sql, { transaction, bind, type: QueryTypes.SELECT }),
    });
    return {
      root: undefined,
      orm,
      join: transaction => orm.join(transaction),
      transaction: work => sequelize.transaction(work),
      nested: (transaction, work) => sequelize.transaction({ transaction }, work),
      insert: (transaction, row) => Handled.create(row, { transaction }),
      raw: (transaction, sql) => sequelize.query(sql, { transaction }),
      close: () => sequelize.close(),
    };
  },
};

/** Adds `orm`, which is the worker's option, and `join`, which gives what `append` takes. */
export async function open(name, url) {
  // postgres.js and Sequelize read the role only in this place.
  const location = new URL(url);
  location.username = location.searchParams.get('user') ?? location.username;
  location.search = '';
  const opened = await ORMS[name](String(location));
  return { orm: opened.root, join: db => db, ...opened };
}
