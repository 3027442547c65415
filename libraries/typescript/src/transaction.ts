import type { ClientBase, Pool, PoolClient } from 'pg';
import { codeOf } from './errors.js';
import { handling } from './tracing.js';

const RULE = 'Only Inorder may end this transaction. Return to commit, or throw to roll back';

// A commit evaluates this cursor and fails, so only COMMIT below, which closes it first, can mark events as handled.
// Closing it fails if the work has rolled back or swallowed an SQL error.
const GUARD = `DECLARE inorder_guard CURSOR WITH HOLD FOR SELECT concat('${RULE}')::integer`;
const COMMIT = 'CLOSE inorder_guard; COMMIT';

/** The connections whose transaction has appended an event. */
export const appended = new WeakSet<ClientBase>();

/** Commits what `work` does through `db`, or rolls it back and throws. If it has appended, this wakes the producer. */
export async function transaction<T>(
  pool: Pool, work: (db: PoolClient) => Promise<T>, isolation?: 'read committed' | 'repeatable read' | 'serializable',
): Promise<T> {
  if (!('totalCount' in pool)) throw new TypeError("transaction needs a pg.Pool; a handler's db is in one already");
  if (isolation && !/^[a-z ]+$/i.test(isolation)) throw new TypeError('The isolation level must be like serializable');
  const client = await pool.connect();
  let isBroken = false;
  // Without a listener, a lost connection would end the process. The next query reports it.
  const broken = (): void => void (isBroken = true);
  client.on('error', broken);
  const { db, end } = guarded(client);
  try {
    await client.query(`BEGIN ${isolation ? `ISOLATION LEVEL ${isolation}` : ''}; ${GUARD}`);
    const result = await Promise.resolve(db).then(work).finally(end);
    await client.query(COMMIT).catch((cause: unknown) => {
      if (!['25P02', '34000'].includes(codeOf(cause))) throw cause;
      throw new Error('An SQL error was caught or not awaited, or the transaction was ended; use a savepoint', { cause });
    });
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
function guarded(client: PoolClient): { db: PoolClient; end: () => void } {
  let hasEnded = false;
  const query = (...parameters: unknown[]): unknown => {
    if (hasEnded || client.getTransactionStatus() === 'I') {
      const event = handling.getStore();
      const name = event ? ` of seq ${event.seq} of flow ${event.flowId}` : '';
      throw new Error(`The transaction${name} has ended. ${RULE}, and await every query`);
    }
    const result: unknown = Reflect.apply(client.query, client, parameters);
    // pg reports an error before it learns the new status.
    if (result instanceof Promise) result.catch(error => void (hasEnded ||= String(error).includes(RULE)));
    return result;
  };
  const own: Record<PropertyKey, unknown> = { query, release: () => undefined };
  const db = new Proxy(client, { get: (target, key) => (Object.hasOwn(own, key) ? own[key] : Reflect.get(target, key)) });
  return { db, end: () => void (hasEnded = true) };
}

export function quoted(schema: string): string {
  return `"${schema.replaceAll('"', '""')}"`;
}
