import type { Pool, PoolClient } from 'pg';
import { Adapter, appended, select, type Orm } from './adapters.js';
import { block, literal } from './blocks.js';
import { codeOf, ENDED, isRefusedCommit, RULE } from './errors.js';
import { adapterOf } from './orms.js';
import { handling } from './tracing.js';

// A commit evaluates this cursor and fails, so only a commit that closes it first can mark events as handled.
// Closing it fails if the work has rolled back or swallowed an SQL error.
const GUARD = `DECLARE inorder_guard CURSOR WITH HOLD FOR SELECT ${failure(RULE)}`;
/** Closing this one also confirms the events of the transaction's first take. */
export const WORKER_GUARD = switchGuard(GUARD, 'on');
const CLOSE = switchGuard('CLOSE inorder_guard', 'off');
const NOT_KNEX = "This is a client of pg, which Knex's transacting() would ignore, and then write on another connection. "
  + "Use Knex's own transaction: pass knex as the worker's option orm, or append in knex.transaction()";
const CAUGHT = 'An SQL error was caught or not awaited, or the transaction was ended; use a savepoint, and no COMMIT or CLOSE ALL';

/** While the setting is on, a trigger of the consumer also refuses a commit after CLOSE ALL has removed the cursor. */
function switchGuard(statement: string, setting: 'on' | 'off'): string {
  return block(`BEGIN EXECUTE ${literal(statement)}; SET LOCAL inorder.guard = '${setting}'; END`);
}

/** Returns an SQL expression that fails with this message when it is evaluated. */
export function failure(message: string): string {
  return `concat(${literal(message)})::integer`;
}

/** Returns an adapter whose transactions commit only when their work resolves, and otherwise throw. */
export function guarded<Db>(root: Pool | Orm, guard = GUARD): Adapter<Db> {
  const { orm } = root instanceof Adapter ? root as Adapter<Db> : new Adapter<Db>(adapterOf(root));
  const adapter: Adapter<Db> = new Adapter({
    query: (db, sql, values) => orm.query(db, sql, values),
    reset: db => orm.reset?.(db),
    async transaction(work) {
      if ('totalCount' in root) return inTransaction(root, db => work(db as Db), `BEGIN; ${guard}`);
      let isClosed = false;
      await orm.transaction(async db => {
        const run = (sql: string): Promise<unknown> => select(adapter.join(db), sql).catch(explain);
        await run(guard);
        await work(db);
        await run(CLOSE);
        isClosed = true;
      });
      // Knex resolves after trx.rollback().
      if (!isClosed) throw new Error(ENDED);
    },
  });
  return adapter;
}

function explain(cause: unknown): never {
  throw ['25P02', '25P01', '34000'].includes(codeOf(cause)) ? new Error(CAUGHT, { cause }) : cause;
}

/** Commits what `work` does through `db`, or rolls it back and throws. If it has appended, this wakes the producer. */
export async function transaction<T>(
  pool: Pool, work: (db: PoolClient) => Promise<T>, isolation?: 'read committed' | 'repeatable read' | 'serializable',
): Promise<T> {
  if (!('totalCount' in pool)) {
    throw new TypeError("transaction needs a pg.Pool. Pass a handler's db or the tx of an ORM's own transaction straight to append");
  }
  if (isolation && !/^[a-z ]+$/i.test(isolation)) throw new TypeError('The isolation level must be like serializable');
  return inTransaction(pool, work, `BEGIN ${isolation ? `ISOLATION LEVEL ${isolation}` : ''}; ${GUARD}`);
}

async function inTransaction<T>(pool: Pool, work: (db: PoolClient) => Promise<T>, begin: string): Promise<T> {
  const client = await pool.connect();
  let isBroken = false;
  // Without a listener, a lost connection would end the process. The next query reports it.
  const broken = (): void => void (isBroken = true);
  client.on('error', broken);
  const { db, end } = fenced(client);
  try {
    await client.query(begin);
    const result = await Promise.resolve(db).then(work).finally(() => appended.get(db)).finally(end);
    await client.query(`${CLOSE}; COMMIT`).catch(explain);
    if (appended.has(db)) await client.query('NOTIFY inorder_outbox').catch(broken);
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch(broken);
    throw error;
  } finally {
    client.release(isBroken);
    if (!isBroken) client.off('error', broken);
  }
}

/** Returns a view of the client that refuses queries which would run outside its transaction. */
function fenced(client: PoolClient): { db: PoolClient; end: () => void } {
  let hasEnded = false;
  const query = (...parameters: unknown[]): unknown => {
    if (hasEnded || client.getTransactionStatus() === 'I') {
      const event = handling.getStore();
      const name = event ? ` of seq ${event.seq} of flow ${event.flowId}` : '';
      throw new Error(`The transaction${name} has ended. ${RULE}, and await every query`);
    }
    const result: unknown = Reflect.apply(client.query, client, parameters);
    // pg reports an error before it learns the new status.
    if (result instanceof Promise) result.catch(error => void (hasEnded ||= isRefusedCommit(String(error))));
    return result;
  };
  const own = {
    query,
    release: () => undefined,
    get client(): never {
      throw new TypeError(NOT_KNEX);
    },
  };
  const db = new Proxy(client, { get: (target, key) => Reflect.get(Object.hasOwn(own, key) ? own : target, key) });
  return { db, end: () => void (hasEnded = true) };
}

export function quoted(schema: string): string {
  return `"${schema.replaceAll('"', '""')}"`;
}
