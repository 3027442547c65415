// An append checks its payload as the producer does.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { append, InvalidRequest, Producer, readEvents, transaction } from 'inorder';
import pg from 'pg';
import { open, ORMS } from './orms.mjs';
import { DATABASE_URL, eventually, newName, pool, PRODUCER_URL } from './support.mjs';

const CASES = `${process.env.CHECKOUT}/testing/system-tests/src/test/workers/schema-cases.txt`;

async function register(name, events) {
  const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: `{"type":"${name}","events":${events}}` };
  const response = await fetch(`${PRODUCER_URL}/flow-types/${name}`, request);
  assert.ok(response.ok, await response.text());
}

/** Rolls back, so that the type may still change. */
function verdict(name, event, payload, options) {
  return transaction(pool, db => append(db, name, `${name}.${event}`, payload, options).then(() => Promise.reject('+')))
    .catch(error => (error instanceof InvalidRequest ? '-' : error));
}

// Python's tests check these verdicts against the producer.
test('append has the verdict of the producer in every case', async t => {
  const name = newName(t);
  const cases = readFileSync(CASES, 'utf8').trim().split('\n').slice(1).map(line => line.split(' '));
  await register(name, `{${cases.map(([schema], i) => `"e${i}":{"1":{"properties":{"v":${schema}}}}`)}}`);

  for (const [i, [schema, ...values]] of cases.entries()) {
    for (const value of values) {
      const text = value.slice(1).replace(/^(\d+)\*(.*)/, (_, count, item) => `[${Array(Number(count)).fill(item)}]`);
      assert.equal(await verdict(name, `e${i}`, `{"v":${text}}`), value[0], `${schema} ${value}`);
    }
  }
});

test('a class in a pattern is read as the producer reads it', async t => {
  for (const [pattern, valid, invalid] of [
    ['^[[:alpha:]]+$', 'ab', 'a]'], ['^[^[:space:]]+$', 'ab', 'a\vb'], ['^[[:digit:]-z[:punct:]]+$', '1-z[', 'a'],
    ['^[]a]+$', 'a]', 'b'], ['^\\[[^]]+]$', '[ab]', '[a]]'], ['^[:alpha:]$', ':', 'b'],
  ]) {
    const name = newName(t);
    await register(name, JSON.stringify({ paid: { 1: { properties: { v: { pattern } } } } }));
    for (const [v, expected] of [[valid, '+'], [invalid, '-']]) {
      assert.equal(await verdict(name, 'paid', { v }), expected, `${pattern} ${v}`);
      const advanced = new Producer(PRODUCER_URL).advance(name, `${name}.paid`, { v });
      assert.equal(await advanced.then(() => '+', error => error instanceof InvalidRequest && '-'), expected, `${pattern} ${v}`);
    }
  }
});

for (const library of Object.keys(ORMS)) {
  test(`an invalid payload is named, and a transaction of ${library} cannot commit`, async t => {
    const [name, orm] = [newName(t), await open(library, DATABASE_URL)];
    t.after(() => orm.close());
    await register(name, '{"paid":{"1":{"properties":{"total":{"minimum":0}}}}}');

    await assert.rejects(async () => orm.transaction(async tx => {
      await append(orm.join(tx), name, `${name}.paid`, { total: 1 });
      await assert.rejects(append(orm.join(tx), name, `${name}.paid`, { total: -1 }),
        error => error instanceof InvalidRequest && error.message.includes('/payload/total: must be at least 0'));
    }), error => !(error instanceof assert.AssertionError));

    assert.deepEqual(await readEvents(pool, name), []);
  });
}

test('a changed definition is used', async t => {
  const name = newName(t);
  const paid = (payload, options) => verdict(name, 'paid', payload, options);
  await register(name, '{"paid":{"1":{"required":["a"]}}}');
  assert.deepEqual([await paid({ a: 1 }), await paid({ b: 1 })], ['+', '-']);

  await register(name, '{"paid":{"1":{"required":["b"]},"2":{"required":["c"]}}}');

  assert.deepEqual([await paid({ b: 1 }), await paid({}, { schema: 2 }), await paid({ c: 1 }, { schema: 2 })], ['+', '-', '+']);
  await register(name, '{"paid":{"1":{"required":["d"]}}}');
  await eventually(async () => await paid({ b: 1 }) === '-');
});

test('a pattern that backtracks is given up', async t => {
  const name = newName(t);
  await register(name, '{"paid":{"1":{"properties":{"v":{"pattern":"^(a+)+$"}}}}}');

  assert.equal(await verdict(name, 'paid', { v: `${'a'.repeat(100)}b` }), '-');
});

test('a schema that Ajv would misread is refused', async t => {
  const name = newName(t);
  await register(name, '{"paid":{"1":{"if":{"properties":{"a":true}},"unevaluatedProperties":false}}}');

  await assert.rejects(transaction(pool, db => append(db, name, `${name}.paid`, { a: 1 })), /unevaluatedProperties.*Producer/);
});

test('a role without the grant for validation is refused', async t => {
  const [name, appender] = [newName(t), new pg.Pool({ connectionString: DATABASE_URL.replace('user=app', 'user=appender') })];
  t.after(() => appender.end());
  await register(name, '{"paid":{"1":{"required":["n"]}}}');

  await assert.rejects(transaction(appender, db => append(db, name, `${name}.paid`, { n: 1 })),
    /GRANT EXECUTE ON FUNCTION "outbox".append_validated/);
});
