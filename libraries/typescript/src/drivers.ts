// No ORM shows the connection of a transaction, or a query on another one, so this watches the drivers below them.
// It leaves every query unchanged, and refuses only those that a handler sends into its own ended transaction.
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import pg, { type Client, type DatabaseError, type PoolClient } from 'pg';
import { AWAIT, ENDED, isRefusedCommit } from './errors.js';
import { reportedLate, type Activity } from './unawaited.js';

export interface Connection extends Activity {
  /** Ends the watching. With an error, it also closes the connection. */
  release(error?: Error): void;
}

/** A transaction in which handlers run. */
export interface Lease {
  /** Is set at BEGIN, if the driver is a known one. */
  connection?: Connection;
  /** The running handler's transaction object, and what the handler is told of a write on another connection. */
  handler?: { db: object; onWrite?: () => void };
  hasEnded: boolean;
  /** Whether a handler has sent a query in the transaction after it had returned. */
  hasLateQuery?: boolean;
  /** Starts the time limit of a query, which may have its own. */
  restartTimer(limitMs?: number): void;
}

type Query = string | { text?: string; query_timeout?: number; submit?: unknown } | undefined;

const BEGIN = /^(begin|start transaction)/i;
const WRITE = /^\s*(\/\*.*?\*\/\s*)?(insert|update|delete|merge|truncate|declare inorder_append|with\b.*\(\s*(insert|update|delete))\s/is;

const context = new AsyncLocalStorage<{ lease: Lease; handler?: Lease['handler'] }>();
/** Each client that is in a lease has a function that is called before its queries. */
const leasedClients = new WeakMap<Client, { lease: Lease; check: (query: Query) => void }>();
const watchedCopies = new WeakSet<object>();

/** An ORM may have loaded a copy of pg of its own. */
export function watchDrivers(): void {
  if (!watchedCopies.has(pg.Client)) watchPostgresJs();
  const loaded = Object.keys(require.cache ?? {}).filter(path => /[\\/]pg[\\/]lib[\\/]index\.js$/.test(path));
  for (const copy of [pg, ...loaded.map(path => require.cache[path]?.exports as typeof pg)]) {
    if (!watchedCopies.has(copy.Client)) watchPg(copy);
    watchedCopies.add(copy.Client);
  }
}

export function watched<T>(lease: Lease, work: () => T): T {
  return context.run({ lease }, work);
}

export function currentActivity(): Activity | undefined {
  return context.getStore()?.lease.connection;
}

export async function asHandler(db: object, onWrite: (() => void) | undefined, handle: () => Promise<void>): Promise<void> {
  const lease = context.getStore()?.lease;
  if (!lease) return handle();
  lease.handler = { db, onWrite };
  await context.run({ lease, handler: lease.handler }, handle).finally(() => {
    lease.handler = undefined;
    lease.restartTimer();
  });
  // The batch is retried singly. That shows whether the query was late, or only had the async context of an earlier event.
  if (lease.hasLateQuery) throw new Error(`The handler of an earlier event ran a query after it had returned. ${AWAIT}`);
}

/** Is called for each query on the lease's connection. */
function count(lease: Lease, { lease: caller, handler }: { lease?: Lease; handler?: Lease['handler'] } = {}): void {
  if (lease.connection) lease.connection.queries++;
  lease.hasLateQuery ||= caller === lease && handler && handler !== lease.handler;
}

/** Returns what to call if this query of the running handler turns out to be on another connection. */
function reporterOf(text: unknown): (() => void) | undefined {
  const { lease, handler } = context.getStore() ?? {};
  return handler && handler === lease?.handler && WRITE.test(String(text)) ? handler.onWrite : undefined;
}

function textOf(query: Query): string {
  return String(typeof query === 'object' ? query?.text : query);
}

function watchPg({ Client, Pool }: typeof pg): void {
  before(Pool.prototype, 'query', (_, query) => reporterOf(textOf(query))?.());
  before(Pool.prototype, 'connect', pool => {
    // Without a listener, pg ends the process when the connection that a worker has left in the pool breaks.
    const { lease, handler } = context.getStore() ?? {};
    if (lease && !handler && pool.listenerCount('error') === 0) pool.on('error', () => undefined);
  });
  before(Client.prototype, 'query', (client, query, ...rest) => {
    const { lease, handler } = context.getStore() ?? {};
    // pool.query calls this in the async context of whoever has released the client.
    const isAttributable = !('release' in client && rest.some(value => typeof value === 'function'));
    if (isAttributable && lease && !handler && !lease.connection && !lease.hasEnded && BEGIN.test(textOf(query))) {
      lease.connection = adopted(client as PoolClient, lease);
      return;
    }
    const leased = leasedClients.get(client);
    leased?.check(query);
    // A busy pool lends a client again before its last lease has seen the transaction's end.
    if (isAttributable && leased?.lease !== lease) reporterOf(textOf(query))?.();
  });
}

function adopted(client: PoolClient, lease: Lease): Connection {
  // A pg.Pool makes a new function whenever it lends the client.
  const { release, connection } = client;
  let isBroken = false;
  const broken = (): void => void (isBroken = true);
  const failed = ({ message, code = '', severity }: DatabaseError): void => {
    // pg reports an error before it learns the new status, or that the server has closed the connection.
    lease.hasEnded ||= isRefusedCommit(message);
    isBroken ||= severity === 'FATAL' || /^(08|57P)/.test(code);
  };
  const check = (query: Query): void => {
    if (client.release !== release) return;
    const { lease: caller, handler } = context.getStore() ?? {};
    if (caller === lease && handler && (lease.hasEnded || client.getTransactionStatus?.() === 'I')) {
      throw reportedLate(handler.db, new Error(ENDED));
    }
    count(lease, context.getStore());
    const { query_timeout, submit } = Object(query);
    // A cursor stays open while its rows are processed.
    lease.restartTimer(submit ? 0 : query_timeout || Reflect.get(client, 'connectionParameters').query_timeout || undefined);
  };
  client.on('error', broken);
  connection.on('errorMessage', failed);
  leasedClients.set(client, { lease, check });
  return {
    queries: 0,
    isWaiting: () => !Reflect.get(client, 'readyForQuery'),
    release(error) {
      connection.off('errorMessage', failed);
      if (leasedClients.get(client)?.check === check) leasedClients.delete(client);
      if (error) connection.stream.destroy(error);
      if (!error && !isBroken) return void client.off('error', broken);
      // Drizzle keeps a client whose BEGIN has failed. Others release it themselves, and a second release throws.
      setTimeout(() => Promise.resolve().then(() => client.release === release && release(true)).catch(broken), 1000).unref();
    },
  };
}

function before<T extends object>(prototype: T, method: keyof T, observe: (self: T, ...parameters: Query[]) => void): void {
  prototype[method] = new Proxy(prototype[method] as (...parameters: Query[]) => unknown, {
    apply(original, self: T, parameters: Query[]) {
      observe(self, ...parameters);
      return Reflect.apply(original, self, parameters);
    },
  }) as T[keyof T];
}

/** What postgres.js publishes since version 4, and postgres3.ts before that. It sets the connection later. */
interface Trace {
  query?: string;
  connection: number | null;
}

function watchPostgresJs(): void {
  const transactions = new WeakMap<Lease, { trace: Trace; running: Set<Trace> }>();
  const endings = new WeakMap<Trace, () => void>();
  const on = (channel: string, listener: (trace: Trace) => void): void =>
    ['tracing', 'inorder'].forEach(prefix => subscribe(`${prefix}:postgres:${channel}`, trace => listener(trace as Trace)));
  on('transaction:start', trace => {
    const { lease, handler } = context.getStore() ?? {};
    if (!lease || handler || lease.connection) return;
    const running = new Set<Trace>();
    transactions.set(lease, { trace, running });
    lease.connection = {
      queries: 0, isWaiting: () => [...running].some(query => query.connection === trace.connection), release: () => undefined,
    };
  });
  on('query:start', query => {
    const store = context.getStore();
    const transaction = store && transactions.get(store.lease);
    if (!store) return;
    transaction?.running.add(query);
    if (transaction) store.lease.restartTimer();
    endings.set(query, () => {
      transaction?.running.delete(query);
      if (query.connection !== transaction?.trace.connection) context.run(store, reporterOf, query.query)?.();
      else count(store.lease, store);
    });
  });
  on('query:asyncStart', query => endings.get(query)?.());
}
