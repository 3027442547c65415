// Keeps a transaction from committing while work that was not awaited still uses it, and reports work that comes too late.
import timers from 'node:timers/promises';
import { AWAIT } from './errors.js';

/** What is known of the queries of a transaction that Inorder commits. */
export interface Watch {
  /** Is missing if the driver is not a known one. */
  activity?: Activity;
  /** Resolves after the queries that have been sent. */
  flush(): Promise<unknown>;
  /** Whether single queries may outlast the work, as they may with pg, which queues them ahead of the commit. */
  mayQueue?: boolean;
  /** Gets the error of a query after the end. */
  onLate?: ((error: Error) => void) | undefined;
  wasLate?: boolean;
}

export interface Activity {
  isWaiting(): boolean;
  /** Grows with each query. */
  queries: number;
}

/** A test's fake timers would replace it, and then no transaction would commit. */
const { setImmediate } = timers;
/** How long a helper may go on in a transaction that will roll back. After that, its queries reject. */
const GRACE_MS = 1000;

export const watches = new WeakMap<object, Watch>();
/** The transactions that have appended an event, each with the end of its last append if that is still running. */
export const appended = new WeakMap<object, Promise<void> | undefined>();

/** Is called when work on `db` has resolved. Throws if a part of it is still running. */
export async function assertFinished(db: object): Promise<void> {
  const watch = watches.get(db);
  if (!watch) return;
  const { activity } = watch;
  const isBusy = async (): Promise<boolean> => {
    const [wasBusy, queries] = [appended.get(db) ?? activity?.isWaiting(), activity?.queries];
    // An ORM takes some ticks to send a query.
    await setImmediate();
    return Boolean(wasBusy || queries !== activity?.queries || appended.get(db) || activity?.isWaiting());
  };
  const flush = async (): Promise<unknown> => appended.get(db)?.then(watch.flush) ?? watch.flush();
  if (!await isBusy()) return;
  await flush();
  if (watch.mayQueue && !await isBusy()) return;
  // A refused query would be an unhandled rejection, which ends the process before the failure is recorded.
  for (const deadline = performance.now() + GRACE_MS; performance.now() < deadline && await isBusy();) await flush();
  throw new Error(`The function returned while its queries were still running, so its transaction rolls back. ${AWAIT}`);
}

/** Reports a query on a transaction that has ended, because its caller may catch the error. Returns the error. */
export function reportedLate(db: object, error: Error): Error {
  const watch = watches.get(db);
  if (watch) watch.wasLate = true;
  (watch ? watch.onLate : logLate)?.(error);
  return error;
}

export function logLate(error: Error): void {
  console.error('Inorder: a query was outside its transaction, so its write is lost even if the transaction commits.', error);
}
