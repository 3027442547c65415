/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
// postgres.js 3 shows neither its queries nor the end of a transaction, so this watches the method that sends every query.
import { channel } from 'node:diagnostics_channel';
import { wrap } from './wrap.js';

const END = /^(commit|rollback)$/;
/** The queries of a transaction or a savepoint share one handler function. These are the handlers of ended ones. */
const ended = new WeakSet<object>();

/** The handlers of the savepoints in each session's transaction. No statement ends a savepoint that succeeds. */
const savepoints = new WeakMap<object, object[]>();

export function isPostgresJs3(sql: any): boolean {
  return 'canceller' in sql.unsafe('');
}

/** Starts the watching, and returns whether it has seen the end of the transaction that `sql` stands for. */
export function watchPostgresJs3(sql: any): boolean {
  if (!isPostgresJs3(sql)) return false;
  const unsent = sql.unsafe('');
  wrap(unsent.constructor.prototype, 'handle', function (handle) {
    if (!this.executed) sending(this);
    return handle();
  });
  // The root object and a reserved connection have no savepoint, and can begin again after a commit.
  return 'savepoint' in sql && ended.has(unsent.handler);
}

/** Publishes what version 4 would, on channels of this package. */
function sending(query: any): void {
  const text = query.strings.join('?');
  // The library's function scope ends a savepoint's handler. The same statement of the application ends nothing.
  const isEnd = text === 'rollback to ?' ? /^\s*at scope /m.test(query.origin) : END.test(text);
  if (query.tagged && isEnd) ended.add(query.handler);
  const trace = { query: text, get connection(): number | null { return query.state?.pid ?? null; } };
  const publish = (name: string): void => channel(`inorder:postgres:${name}`).publish(trace);
  if (query.options.onexecute) return publish('transaction:start');
  // A cursor replaces resolve and reject at each step, so its end would be missed.
  if (query.cursorRows) return;
  publish('query:start');
  for (const method of ['resolve', 'reject']) {
    wrap(query, method, settle => {
      publish('query:asyncStart');
      if (query.tagged && query.state) settled(query, text);
      return settle();
    });
  }
}

function settled({ state, handler }: any, text: string): void {
  const open = savepoints.get(state) ?? [];
  if (text === 'savepoint ?') savepoints.set(state, open).get(state)?.push(handler);
  if (END.test(text)) open.splice(0).forEach(nested => ended.add(nested));
}
