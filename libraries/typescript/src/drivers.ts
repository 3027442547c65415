// No ORM shows the connection of a transaction, or a query on another one, so this wraps the `query` of pg below them.
// It is the only function that the package replaces, and it changes nothing outside a handler.
import { AsyncLocalStorage } from 'node:async_hooks';
import pg, { type Client, type DatabaseError, type PoolClient } from 'pg';
import { ENDED, isRefusedCommit } from './errors.js';

/** A transaction in which handlers run. */
export interface Lease {
  /** Is set at BEGIN, if the driver is pg. With an error, it also closes the connection. */
  release?(error?: Error): void;
  hasEnded: boolean;
}

/** One call of a handler. */
interface Call {
  /** Is false for an external handler, and once the call is over. */
  refusesOtherWrites: boolean;
  /** This fails the event even if the handler catches it. */
  mistake?: Error;
}

type Query = string | { text?: string } | undefined;

const BEGIN = /^(begin|start transaction)/i;
const WRITE = new RegExp(String.raw`^(\s|/\*[^*]*\*/|--[^\n]*\n)*(with\b[^']*?[()]\s*)?`
  + String.raw`(insert\s+into|update|delete\s+from|merge\s+into|truncate|declare inorder_append_\d+)\s`, 'i');
const OTHER_WRITE = "The handler writes on another connection than the event's, so a retry or a crash would repeat the write. "
  + "Write through the handler's second argument. If it is meant to be outside the transaction, make it idempotent "
  + 'and pass { external: true }';

const context = new AsyncLocalStorage<{ lease?: Lease; call?: Call }>();
/** A pg.Pool gives a client a new `release` whenever it lends it. */
const loans = new WeakMap<Client, { lease: Lease; release: unknown }>();
/** The call that has begun a client's transaction. Prisma sends the queries of several transactions in one's async context. */
const beginners = new WeakMap<Client, Call | undefined>();
const wrappedCopies = new WeakSet<object>();

/** An ORM may have loaded a copy of pg of its own. */
export function wrapPg(): void {
  const loaded = Object.keys(require.cache ?? {}).filter(path => /[\\/]pg[\\/]lib[\\/]index\.js$/.test(path));
  for (const { Client, Pool } of [pg, ...loaded.map(path => require.cache[path]?.exports as typeof pg)]) {
    if (wrappedCopies.has(Client)) continue;
    wrappedCopies.add(Client);
    for (const owner of [Client.prototype, Pool.prototype]) Object.assign(owner, { query: new Proxy(owner.query, { apply: checkedQuery }) });
  }
}

export function watched<T>(lease: Lease, work: () => T): T {
  return context.run({ lease }, work);
}

/** Runs a handler. Outside a lease, it has no transaction that it could write in. */
export async function asHandler(isExternal: boolean, handle: () => Promise<void>): Promise<void> {
  const lease = context.getStore()?.lease;
  const call: Call = { refusesOtherWrites: Boolean(lease) && !isExternal };
  await context.run({ lease, call }, handle).finally(() => (call.refusesOtherWrites = false));
  if (call.mistake) throw call.mistake;
}

function checkedQuery(query: (...parameters: unknown[]) => unknown, client: PoolClient, parameters: Query[]): unknown {
  const { lease, call } = context.getStore() ?? {};
  const text = lease || beginners.has(client) ? String(typeof parameters[0] === 'object' ? parameters[0]?.text : parameters[0]) : '';
  if (BEGIN.test(text)) beginners.set(client, call);
  // A pool's query calls that of a client in the async context of whoever has released it.
  if (lease && !('release' in client && parameters.some(value => typeof value === 'function'))) {
    const [loan, isIdle] = [loans.get(client), (client.getTransactionStatus?.() ?? 'I') === 'I'];
    if (!call) {
      if (!lease.release && !lease.hasEnded && BEGIN.test(text)) adopt(client, lease);
    } else if (loan?.lease === lease && loan.release === client.release) {
      if (lease.hasEnded || client.getTransactionStatus?.() === 'I') throw new Error(ENDED);
    } else if (call.refusesOtherWrites && (isIdle || beginners.get(client) === call) && WRITE.test(text)) {
      throw (call.mistake = new Error(OTHER_WRITE));
    }
  }
  return Reflect.apply(query, client, parameters);
}

function adopt(client: PoolClient, lease: Lease): void {
  const { release, connection } = client;
  let isBroken = false;
  const broken = (): void => void (isBroken = true);
  const failed = ({ message, code = '', severity }: DatabaseError): void => {
    // pg reports an error before it learns the new status, or that the server has closed the connection.
    lease.hasEnded ||= isRefusedCommit(message);
    isBroken ||= severity === 'FATAL' || /^(08|57P)/.test(code);
  };
  client.on('error', broken);
  connection.on('errorMessage', failed);
  loans.set(client, { lease, release });
  lease.release = error => {
    connection.off('errorMessage', failed);
    if (loans.get(client)?.lease === lease) loans.delete(client);
    if (error) connection.stream.destroy(error);
    if (!error && !isBroken) return void client.off('error', broken);
    // Drizzle keeps a client whose BEGIN has failed. Others release it themselves, and a second release throws.
    setTimeout(() => Promise.resolve().then(() => client.release === release && release(true)).catch(broken), 1000).unref();
  };
}
