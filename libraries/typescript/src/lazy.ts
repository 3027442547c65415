// The queries of most ORMs run only when they are awaited, so a forgotten await would lose a write without an error.
import { types } from 'node:util';

/** A query builder, with those that were derived from it. */
interface Chain {
  /** The call that made it a write. */
  write?: string;
  /** Whether it has run, or was read in another way, such as for a subquery. */
  isUsed?: boolean;
}

const WRITE = /^(insert|update|del|upsert|merge|increment|decrement|truncate|create(Many\w*)?$|\$executeRaw)/;
/** A fragment such as `updated_at` is not one. */
const STATEMENT = /^\s*(insert|update|delete|merge|truncate)\s/i;

/** Gives `work` a view of the transaction, and throws if it has built a write there and not run it. */
export async function runningEveryWrite(db: object, work: (db: object) => Promise<void>): Promise<void> {
  const writes = new Set<Chain>();
  const called = (result: unknown, name: string, write: RegExp, chain: Chain = {}): unknown => {
    // A prepared statement may be run for each of no items.
    chain.isUsed ||= !isBuilder(result) || name === 'prepare';
    if (!isBuilder(result)) return result;
    if (write.test(name)) writes.add(Object.assign(chain, { write: name.trim().slice(0, 50) }));
    return followed(result, chain);
  };
  const followed = (target: object, chain?: Chain): object => new Proxy(target, {
    // Knex's transaction is a function of a table, and that of postgres.js is a template tag.
    apply: (call, self, parameters) =>
      called(Reflect.apply(call as () => unknown, self, parameters), parameters[0]?.raw?.[0] ?? '', STATEMENT),
    get(_, key, view) {
      const member = Reflect.get(target, key);
      if (typeof member === 'function' && key !== 'constructor') {
        // A model's extensions write through `this`. Other objects may have private fields, which a proxy lacks.
        const self = isPrismaModel(target) ? view : target;
        return new Proxy(member, { apply: (call, _, parameters) => called(Reflect.apply(call, self, parameters), String(key), WRITE, chain) });
      }
      if (chain && member !== undefined) chain.isUsed = true;
      return !chain && isPrismaModel(member) ? followed(member) : member;
    },
  });
  await work(followed(db));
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
