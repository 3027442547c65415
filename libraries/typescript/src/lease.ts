import type { Adapter } from './adapters.js';
import { watched, type Lease } from './drivers.js';
import { appended } from './unawaited.js';

interface Limits {
  /** How long it may take to get a connection and begin. 0 is no limit. */
  beginMs?: number;
  /** How long a query may take. 0 is no limit. */
  queryMs?: number;
  /** Rolls the transaction back without waiting for its work. */
  signal?: AbortSignal;
}

/** Runs a transaction for handlers. After a time limit, it gives the connection up, whether or not the ORM responds. */
export async function leased<Db, T>(
  { orm }: Adapter<Db>, work: (db: Db) => Promise<T>, { beginMs, queryMs, signal }: Limits = {},
): Promise<T> {
  signal?.throwIfAborted();
  let reason: Error | undefined;
  let abandon: (error: Error) => void = () => undefined;
  const abandoned = new Promise<never>((_, reject) => (abandon = error => reject(reason = error)));
  let begun: { db: Db; result: Promise<T> } | undefined;
  let timer: NodeJS.Timeout | undefined;
  const timeOut = (problem: string): void => {
    abandon(new Error(problem));
    (async () => orm.reset?.(begun?.db))().catch(() => undefined);
  };
  const lease: Lease = {
    hasEnded: false,
    restartTimer(limitMs = queryMs) {
      if (!begun) return;
      clearTimeout(timer);
      if (!limitMs) return;
      timer = setTimeout(() => {
        if (!(lease.connection?.isWaiting() ?? !lease.handler)) return;
        timeOut(`A query got no response within ${limitMs} ms: the connection is lost, or query_timeout is too short`);
      }, limitMs);
    },
  };
  if (beginMs) {
    timer = setTimeout(timeOut, beginMs, `No transaction began within ${beginMs} ms: the connection is lost, or the pool has no free one`);
  }
  const abort = (): void => abandon(signal?.reason);
  signal?.addEventListener('abort', abort);
  const run = async (db: Db): Promise<void> => {
    if (reason) throw reason;
    begun = { db, result: Promise.resolve().then(() => work(db)).finally(() => appended.get(Object(db))) };
    lease.restartTimer();
    await Promise.race([abandoned, begun.result]).finally(() => (lease.hasEnded = true));
  };
  try {
    await Promise.race([abandoned, watched(lease, () => orm.transaction(db => watched(lease, () => run(db))))]).finally(() => {
      clearTimeout(timer);
      lease.hasEnded = true;
      lease.restartTimer = () => undefined;
      lease.connection?.release(reason);
    });
    return await begun?.result as T;
  } finally {
    // An ORM can give up while a handler runs, and the event's next attempt must not overtake that.
    await Promise.race([abandoned, begun?.result]).catch(() => undefined);
    signal?.removeEventListener('abort', abort);
  }
}
