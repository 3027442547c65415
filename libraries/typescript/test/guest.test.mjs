// The package is a guest in its process.
import assert from 'node:assert/strict';
import { builtinModules, createRequire } from 'node:module';
import { test } from 'node:test';
import { types } from 'node:util';
import { append } from 'inorder';
import pg from 'pg';
import { open, ORMS } from './orms.mjs';
import { DATABASE_URL, eventually, setUp } from './support.mjs';

/** Returns each function that can be reached from the roots, with its owner and its key. */
function functionsOf(roots) {
  const [seen, found] = [new Set(roots), []];
  for (const owner of seen) {
    if (types.isProxy(owner) && typeof owner !== 'function') continue;
    const members = Reflect.ownKeys(owner).map(key => [key, Reflect.getOwnPropertyDescriptor(owner, key)?.value]);
    for (const [key, value] of members) if (typeof value === 'function') found.push([owner, key, value]);
    for (const value of [Object.getPrototypeOf(owner), ...members.map(member => member[1])]) if (Object(value) === value) seen.add(value);
  }
  return found;
}

/** Only classes, their prototypes and the roots count. Other objects keep callbacks, which change. */
function isCode([owner], roots) {
  return typeof owner === 'function' || Object.hasOwn(owner, 'constructor') || roots.has(owner);
}

test('workers and appends replace no function of Node or of an ORM, except the query of pg', async t => {
  const load = createRequire(import.meta.url);
  const orms = await Promise.all(Object.keys(ORMS).map(name => open(name, DATABASE_URL)));
  const transactions = await Promise.all(orms.map(orm => orm.transaction(async tx => ({ tx, query: await orm.raw(tx, 'SELECT 1') }))));
  const builtIn = builtinModules.filter(name => !/^(_|node:|sys|punycode|wasi|repl|domain)/.test(name)).map(name => load(name));
  const roots = new Set([globalThis, pg, ...builtIn, ...orms.map(orm => orm.root ?? orm), orms[1].root._engine, ...transactions]);
  const before = functionsOf(roots).filter(each => isCode(each, roots));
  const keys = new Map(before.map(([owner]) => [owner, new Set(Reflect.ownKeys(owner))]));

  for (const orm of orms) {
    const { flow, kind, seqs, start } = setUp(t);
    await orm.transaction(tx => append(orm.join(tx), flow, kind));
    const worker = start(orm.orm, (event, tx) => append(orm.join(tx), flow, 'job.a'));
    await eventually(async () => (await seqs()).length === 2);
    await worker.close().then(orm.close);
  }

  const replaced = before.filter(([owner, key, value]) => Reflect.getOwnPropertyDescriptor(owner, key)?.value !== value);
  const added = [...keys].flatMap(([owner, known]) => Object.keys(owner)
    .filter(key => !known.has(key) && typeof Object.getPrototypeOf(owner)?.[key] === 'function').map(key => [owner, key]));
  assert.ok(before.length > 5000);
  assert.deepEqual([...replaced, ...added].map(([owner, key]) => `${owner.constructor.name}.${String(key)}`), ['Client.query', 'BoundPool.query']);
});
