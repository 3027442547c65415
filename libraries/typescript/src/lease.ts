import { appended, type Adapter } from './adapters.js';
import { watched, type Lease } from './drivers.js';

interface Limits {
  /** How long it may take to get a connection and begin. 0 is no limit. */
  beginMs?: number;
  /** Rolls the transaction back without waiting for its work. */
  signal?: AbortSignal;
}

/** Lets the work of a transaction limit its own time. */
export interface Clock {
  /** Replaces the limit that is running. 0 is no limit. */
  limit(milliseconds: number | undefined, problem: string): void;
  /** Is aborted when the transaction is given up. */
  signal: AbortSignal;
}

export class TimeoutError extends Error {
  override readonly name = 'TimeoutError';
}

/** Runs a transaction for handlers. After a time limit, it gives the connection up, whether or not the ORM responds. */
export async function leased<Db, T>(
  { orm }: Adapter<Db>, work: (db: Db, clock: Clock) => Promise<T>, { beginMs, signal }: Limits = {},
): Promise<T> {
  signal?.throwIfAborted();
  const lease: Lease = { hasEnded: false };
  const givenUp = new AbortController();
  const { promise: abandoned, reject } = Promise.withResolvers<never>();
  let begun: { db: Db; result: Promise<T> } | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const abandon = (reason: unknown = signal?.reason): void => {
    lease.hasEnded = true;
    reject(reason);
    givenUp.abort(reason);
  };
  const limit: Clock['limit'] = (milliseconds, problem) => {
    clearTimeout(timer);
    if (!milliseconds || isOver) return;
    timer = setTimeout(() => {
      abandon(new TimeoutError(problem));
      (async () => orm.reset?.(begun?.db))().catch(() => undefined);
    }, milliseconds);
  };
  const run = async (db: Db): Promise<void> => {
    givenUp.signal.throwIfAborted();
    clearTimeout(timer);
    begun = { db, result: Promise.resolve().then(() => work(db, { limit, signal: givenUp.signal })).finally(() => appended.get(Object(db))) };
    await Promise.race([abandoned, begun.result]).finally(() => (lease.hasEnded = true));
  };
  const abort = (): void => abandon();
  signal?.addEventListener('abort', abort);
  limit(beginMs, `No transaction began within ${beginMs} ms: the connection is lost, or the pool has no free one`);
  try {
    await Promise.race([abandoned, watched(lease, () => orm.transaction(db => watched(lease, () => run(db))))]).finally(() => {
      lease.hasEnded = true;
      lease.release?.(givenUp.signal.reason);
    });
    return await begun?.result as T;
  } finally {
    // An ORM can give up while a handler runs, and the event's next attempt must not overtake that.
    await Promise.race([abandoned, begun?.result]).catch(() => undefined);
    isOver = true;
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
}
