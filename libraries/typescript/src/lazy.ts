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
const DERIVED = /^(get\w*Repository|with(Repository|Recursive|Schema|Plugin|Tables)?|extend)$/;
/** With a callback, these begin a transaction on the root object. */
const BEGINS = /^(\$?transaction|begin|execute)$/;
/** Without one, these return another root object, or Kysely's builder of a transaction. */
const ROOT_DERIVED = /^(with|set|\$?transaction$)/;
const HARMLESS = /^(is[A-Z]|to[A-Z]|Symbol\(|get(Sql|SQL|Query|Parameters)|(compile|valueOf|hasOwnProperty|cancel|off|removeListener)$)/;

/** Follows the queries that begin on the root object while a handler runs. */
const onRoot = new AsyncLocalStorage<Follower | undefined>();

/** Handlers get no view of the root object, so its methods are wrapped. Outside a handler, they are unchanged. */
export function followRoot([owner, ...methods]: [object?, ...string[]] = []): void {
  for (const method of methods.filter(name => typeof Object(owner)[name] === 'function')) {
    const original = Object(owner)[method];
    wrap(owner, method, function (call, ...parameters) {
      const follower = onRoot.getStore();
      if (!follower || follower.hasEnded()) return call();
      if (BEGINS.test(method) && parameters.some(each => typeof each === 'function')) return original.apply(this, parameters.map(checked));
      if (ROOT_DERIVED.test(method)) {
        const derived = call();
        followRoot([derived, ...methods]);
        return derived;
      }
      const follow = (name: string, passed: unknown[]): unknown => follower.called(call, name, passed, { isOnRoot: true });
      // Drizzle's execute also reads. Its argument is text or an SQL object.
      if (method === 'execute') return follow('raw', [parameters[0]?.queryChunks?.[0]?.value?.[0] ?? parameters[0]]);
      // Prisma's one method for all queries gets the operation as its second argument.
      return follow(method.startsWith('_') ? String(parameters[1]?.action) : method, parameters);
    });
  }
}

/** Keeps the package's own transaction from counting as one that a handler has begun. */
export function outsideHandler<T>(work: () => T): T {
  return onRoot.run(undefined, work);
}

/** Gives `work` a view of the transaction, and throws if it has built a write and not run it. Later queries are reported. */
export async function runningEveryWrite(db: object, work: (db: object) => Promise<void>): Promise<void> {
  const follower = following(db);
  await onRoot.run(follower, work, follower.view).finally(follower.end);
  follower.assertRun();
}

/** Makes the same check in the callback of a handler's own transaction on the root object, which may outlast the handler. */
function checked(work: unknown): unknown {
  if (typeof work !== 'function') return work;
  return (db: object) => {
    const { view, assertRun } = following(db);
    const result = work(view);
    // Without a promise, Knex waits for a manual commit, and postgres.js runs an array of queries.
    return typeof result?.then !== 'function' ? result : Promise.resolve(result).then(value => (assertRun(), value));
  };
}

type Follower = ReturnType<typeof following>;

/** Returns a view of the transaction, and the functions that judge what was done through it. */
function following(db: object) {
  const writes = new Set<Chain>();
  // TypeORM's manager shares its transaction with a query runner.
  const transactions: object[] = [db, Reflect.get(db, 'queryRunner')].filter(Boolean);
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
    // Without a callback, Knex resolves to the nested transaction.
    if (NESTED.test(method) && 'executionPromise' in db && typeof text !== 'function') return Object(result).then(nestedView);
    // A prepared statement may be run for each of no items.
    chain.isUsed ||= !isBuilder(result) || method === 'prepare';
    if (!isBuilder(result)) return result;
    const name = isSql ? text : method;
    if ((isSql ? STATEMENT : WRITE).test(name)) writes.add(Object.assign(chain, { write: name.trim().slice(0, 50) }));
    return followed(result, chain);
  };
  const nestedView = (nested: object): object => {
    const inner = followed(nested);
    transactions.push(inner);
    return inner;
  };
  const withNestedView = (parameter: unknown): unknown =>
    (typeof parameter === 'function' ? (nested: object) => parameter(nestedView(nested)) : parameter);
  const followed = (target: object, chain?: Chain): object => new Proxy(target, {
    // Knex's transaction is a function of a table, and that of postgres.js is a template tag.
    apply: (call, self, parameters) =>
      called(() => Reflect.apply(call as () => unknown, self, parameters), 'raw', [parameters[0]?.raw?.[0] ?? '']),
    get(_, key, proxy) {
      const member = Reflect.get(target, key);
      // The identity of a query's handler shows whether a transaction of postgres.js 3 has ended.
      if (typeof member === 'function' && key !== 'constructor' && key !== 'handler') {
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
  return {
    view,
    called,
    hasEnded: () => hasEnded,
    end(): void {
      hasEnded = true;
      // A late query can be refused before it reaches a method of the view.
      const watch = watches.get(view);
      if (watch) transactions.forEach(transaction => watches.set(transaction, watch));
    },
    assertRun(): void {
      const forgotten = [...writes].find(chain => !chain.isUsed);
      if (forgotten) throw new Error(`A handler built a write (${forgotten.write}) that never ran. Await it, or its execute()`);
    },
  };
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
