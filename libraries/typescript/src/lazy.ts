// The queries of most ORMs run only when they are awaited, so a forgotten await would lose a write without an error.
import { AsyncLocalStorage } from 'node:async_hooks';
import { types } from 'node:util';
import { ENDED } from './errors.js';
import { reportedLate, watches } from './unawaited.js';
import { wrap } from './wrap.js';

/** A query builder, with those that were derived from it. */
interface Chain {
  /** The call that made it a write. */
  write?: string;
  /** Whether it has run, or was read in another way, such as for a subquery. */
  isUsed?: boolean;
  /** Whether it began on the root object, where it may run after the transaction. */
  isOnRoot?: boolean;
}

const WRITE = /^(insert|update|del|upsert|merge|increment|decrement|truncate|create(Many\w*)?$|\$executeRaw|execute$)/;
/** A fragment such as `updated_at` is not one. */
const STATEMENT = /^\s*(insert|update|delete|merge|truncate)\s/i;
const NESTED = /^(\$?transaction|savepoint)$/;
/** These return another object with the transaction's methods, unless they return a builder. */
const DERIVED = /^(get\w*Repository|with(Repository|Recursive|Schema|Plugin)?|extend)$/;
const HARMLESS = /^(is[A-Z]|to[A-Z]|Symbol\(|get(Sql|SQL|Query|Parameters)|(compile|valueOf|hasOwnProperty|cancel|off|removeListener)$)/;

/** Follows a query that begins on the root object while a handler runs. */
const onRoot = new AsyncLocalStorage<(call: () => unknown, method: string, parameters: unknown[]) => unknown>();

/** Handlers get no view of the root object, so its methods are wrapped. Outside a handler, they are unchanged. */
export function followRoot([owner, ...methods]: [object?, ...string[]] = []): void {
  for (const method of methods.filter(name => typeof Object(owner)[name] === 'function')) {
    wrap(owner, method, (call, ...parameters) => {
      const follow = onRoot.getStore();
      // Drizzle's execute also reads. Its argument is text or an SQL object.
      if (follow && method === 'execute') return follow(call, 'raw', [parameters[0]?.queryChunks?.[0]?.value?.[0] ?? parameters[0]]);
      // Prisma's one method for all queries gets the operation as its second argument.
      return follow ? follow(call, method.startsWith('_') ? String(parameters[1]?.action) : method, parameters) : call();
    });
  }
}

/** Gives `work` a view of the transaction, and throws if it has built a write and not run it. Later queries are reported. */
export async function runningEveryWrite(db: object, work: (db: object) => Promise<void>): Promise<void> {
  const writes = new Set<Chain>();
  const transactions = [db];
  let hasEnded = false;
  const called = (call: () => unknown, method: string, [text]: unknown[], chain: Chain = {}): unknown => {
    const isSql = (method === 'raw' || method === 'unsafe') && typeof text === 'string';
    // A promise that has run may be kept for its result.
    const isHarmless = chain.isOnRoot || HARMLESS.test(method) || (chain.isUsed && /^(then|catch|finally)$/.test(method));
    // The ORM refuses the query itself, with an error that does not name the cause.
    if (hasEnded && !isHarmless) reportedLate(view, new Error(ENDED));
    // A loop that leaves a cursor early does not wait for it to close.
    if (/^(cursor|stream)$/.test(method)) Object.assign(watches.get(view) ?? {}, { mayQueue: true });
    const result = call();
    if (DERIVED.test(method) && typeof result === 'object' && result && !isBuilder(result)) return followed(result);
    // A prepared statement may be run for each of no items.
    chain.isUsed ||= !isBuilder(result) || method === 'prepare';
    if (!isBuilder(result)) return result;
    const name = isSql ? text : method;
    if ((isSql ? STATEMENT : WRITE).test(name)) writes.add(Object.assign(chain, { write: name.trim().slice(0, 50) }));
    return followed(result, chain);
  };
  const withNestedView = (parameter: unknown): unknown => (typeof parameter !== 'function' ? parameter : (nested: object) => {
    transactions.push(followed(nested));
    return parameter(transactions.at(-1));
  });
  const followed = (target: object, chain?: Chain): object => new Proxy(target, {
    // Knex's transaction is a function of a table, and that of postgres.js is a template tag.
    apply: (call, self, parameters) =>
      called(() => Reflect.apply(call as () => unknown, self, parameters), 'raw', [parameters[0]?.raw?.[0] ?? '']),
    get(_, key, proxy) {
      const member = Reflect.get(target, key);
      if (typeof member === 'function' && key !== 'constructor') {
        // A model's extensions write through `this`. Other objects may have private fields, which a proxy lacks.
        const self = isPrismaModel(target) ? proxy : target;
        return new Proxy(member, {
          apply(call, _, parameters) {
            const passed = !chain && NESTED.test(String(key)) ? parameters.map(withNestedView) : parameters;
            return called(() => Reflect.apply(call, self, passed), String(key), parameters, chain);
          },
        });
      }
      // This is all that Knex's transacting(trx) does with it.
      if (hasEnded && key === 'client' && typeof target === 'function') reportedLate(view, new Error(ENDED));
      if (chain && member !== undefined) chain.isUsed = true;
      return !chain && isPrismaModel(member) ? followed(member) : member;
    },
    // Prisma's fluent API puts a proxy around a query, and replaces it for a relation. Reading through a proxy calls this.
    getOwnPropertyDescriptor(_, key) {
      if (chain?.isOnRoot) chain.isUsed = true;
      return Reflect.getOwnPropertyDescriptor(target, key);
    },
  });
  const view = followed(db);
  await onRoot.run((call, ...rest) => (hasEnded ? call() : called(call, ...rest, { isOnRoot: true })), work, view).finally(() => {
    hasEnded = true;
    // A late query can be refused before it reaches a method of the view.
    const watch = watches.get(view);
    if (watch) transactions.forEach(transaction => watches.set(transaction, watch));
  });
  const forgotten = [...writes].find(chain => !chain.isUsed);
  if (forgotten) throw new Error(`A handler built a write (${forgotten.write}) that never ran. Await it, or its execute()`);
}

function isPrismaModel(value: unknown): boolean {
  const { upsert, findMany } = Object(value);
  return typeof upsert === 'function' && typeof findMany === 'function';
}

function isBuilder(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  // A query of postgres.js is a promise that has not started.
  if (types.isPromise(value)) return 'executed' in value && !value.executed;
  return ['then', 'execute', 'values', 'set'].some(method => typeof Reflect.get(value, method) === 'function')
    && !(Symbol.iterator in value);
}
