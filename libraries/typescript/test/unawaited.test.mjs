// What happens to work that is not awaited, and to errors that are caught, in each ORM.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, describe, test } from 'node:test';
import { inspect } from 'node:util';
import { sql as drizzleSql } from 'drizzle-orm';
import { append, readEvents, transaction, Webhooks } from 'inorder';
import pg from 'pg';
import { open, ORMS } from './orms.mjs';
import { DATABASE_URL, eventually, ignore, pool, says, SECRET, setUp, signed } from './support.mjs';

const AWAIT = /Await every query.*for\.\.\.of or Promise\.all/;

/** Returns a function that gives what has been written with console.error. */
function captureErrors(t) {
  const { mock } = t.mock.method(console, 'error', ignore);
  return () => inspect(mock.calls.map(call => call.arguments), { depth: 5, breakLength: Infinity });
}

function gate() {
  let open;
  return Object.assign(new Promise(resolve => (open = resolve)), { open });
}

/** Handles a webhook, and then calls the function that its handler has returned, as a helper of that handler. */
async function afterHandler(t, orm, handler) {
  const [own, handled] = [setUp(t), gate()];
  let helper;
  captureErrors(t);
  const webhooks = new Webhooks(orm.orm ?? orm.root, own.flow, { secrets: SECRET }).on('*', async (event, tx) => {
    helper = handled.then(await handler(tx, own));
  });
  await webhooks.receive(...signed(1));
  handled.open();
  await helper;
  return { isStopped: Boolean(webhooks.outage), rows: await own.rows(), seqs: await own.seqs() };
}

async function opened(t, name) {
  const orm = await open(name, DATABASE_URL);
  t.after(() => orm.close());
  return orm;
}

for (const name of Object.keys(ORMS)) {
  describe(name, () => {
    let orm;
    before(async () => (orm = await open(name, DATABASE_URL)));
    after(() => orm.close());

    const forEachAsync = row => async (event, tx) => ['a', 'b'].forEach(async item => {
      for (const step of [1, 2, 3]) await orm.insert(tx, row(item + step));
    });

    for (const batchSize of [1, 2]) {
      test(`forEach(async ...) fails the event in a batch of ${batchSize}`, async t => {
        const { row, rows, add, start, logged } = setUp(t);
        await add();
        await add();
        const worker = start(orm.orm, forEachAsync(row), { batchSize });
        await eventually(async () => logged.join().includes('failed') || (await rows()).length);
        await worker.close();
        assert.deepEqual(await rows(), []);
        assert.match(logged.join(), AWAIT);
      });
    }

    test('forEach(async ...) fails a webhook', async t => {
      const { flow, row, rows } = setUp(t);
      const webhooks = new Webhooks(orm.orm ?? orm.root, flow, { secrets: SECRET }).on('*', forEachAsync(row));
      await assert.rejects(webhooks.receive(...signed(1)), AWAIT);
      assert.deepEqual(await rows(), []);
    });

    test(`single queries that are not awaited ${name === 'pg' ? 'commit' : 'fail the event'}`, async t => {
      const { row, rows, add, start, logged } = setUp(t);
      await add();
      const worker = start(orm.orm, async (event, tx) => ['a', 'b', 'c'].forEach(async item => void await orm.insert(tx, row(item))));
      await eventually(async () => logged.join().includes('failed') || (await rows()).length);
      await worker.close();
      assert.deepEqual(await rows(), name === 'pg' ? ['a', 'b', 'c'] : []);
    });

    test('a caught query after the commit is logged with its event, and stops its handler', async t => {
      const { flow, row, rows, add, start, status, logged } = setUp(t);
      const fetched = gate();
      let helper;
      await add();
      const worker = start(orm.orm, async (event, tx) => {
        const repository = tx.getRepository?.('handled');
        const write = {
          typeorm: () => repository.save(row('late')),
          knex: () => orm.insert(orm.root, row('late')).transacting(tx),
          // Sequelize refuses its own queries where no adapter can see it.
          sequelize: () => append(orm.join(tx), flow, 'job.a'),
        }[name] ?? (() => orm.insert(tx, row('late')));
        helper = fetched.then(write).catch(ignore).then(write).catch(ignore);
      });
      await eventually(async () => helper && (await status()).lag === 0);

      fetched.open();
      await helper;

      assert.deepEqual([await rows(), logged.length], [[], 1]);
      assert.match(worker.outage, new RegExp(`is stopped.*seq 1 of flow "${flow}".*may be lost`));
      assert.match(logged[0], AWAIT);

      const [first, { outage }] = [helper, worker];
      await add();
      await eventually(async () => JSON.stringify(await status()).includes('is stopped'));
      await worker.close();
      assert.deepEqual([helper === first, worker.outage, (await status()).lag], [true, outage, 1]);
      assert.doesNotMatch(logged.join(), /takes events again/);
    });

    test('a query after a failure stops no handler, even if an earlier event of its batch has succeeded', async t => {
      const { row, rows, add, start } = setUp(t);
      const fetched = gate();
      let helper;
      await transaction(pool, db => Promise.all([1, 2].map(() => append(db, row().flowId, `job.${row().flowId}`))));
      const worker = start(orm.orm, async ({ seq }, tx) => {
        if (seq !== 2 || helper) return orm.insert(tx, row(String(seq)));
        helper = fetched.then(() => orm.insert(tx, row('late')));
        await Promise.all([helper, Promise.reject(new Error('No stock'))]);
      }, { batchSize: 2 });
      await eventually(async () => (await rows()).length === 2);

      fetched.open();
      await assert.rejects(helper);

      await add();
      await eventually(async () => worker.outage || (await rows()).length === 3);
      await worker.close();
      assert.deepEqual([await rows(), worker.outage], [['1', '2', '3'], undefined]);
    });

    test("a helper's write during a later event of its batch does not commit out of order", async t => {
      const { flow, row, rows, start, logged } = setUp(t);
      const fetched = gate();
      let helper;
      await transaction(pool, db => Promise.all([1, 2].map(() => append(db, flow, `job.${flow}`))));
      const worker = start(orm.orm, async ({ seq }, tx) => {
        if (seq === 1) return void (helper ??= fetched.then(() => orm.insert(tx, row('late'))));
        await orm.insert(tx, row('2'));
        fetched.open();
        await helper;
      }, { batchSize: 2 });
      await eventually(async () => (await rows()).length);
      await worker.close();
      assert.deepEqual(await rows(), ['2']);
      assert.match(logged.join(), /singly.*earlier event/);
    });

    for (const [use, work] of Object.entries({
      append: (tx, { flow }) => append(orm.join(tx), flow, 'job.a'),
      readEvents: (tx, { flow }) => readEvents(orm.join(tx), flow),
      insert: (tx, { row }) => orm.insert(tx, row('late')),
    })) {
      test(`a late ${use} is refused and stops a known ORM's handler, also through a nested transaction`, async t => {
        for (const enter of [(tx, keep) => keep(tx), orm.nested]) {
          const outcome = await afterHandler(t, orm, async (tx, own) => {
            let kept;
            await enter(tx, async inner => void (kept = inner));
            return () => assert.rejects(async () => work(kept, own));
          });
          // With a custom adapter, the package sees only its own append on the object that the handler has got.
          const isStopped = name !== 'sequelize' || (use === 'append' && enter !== orm.nested);
          assert.deepEqual(outcome, { isStopped, rows: [], seqs: [] });
        }
      });
    }

    if (name !== 'pg' && name !== 'sequelize') {
      test("a handler's transaction on the root object may outlast it, and refuses an append after its own end", async t => {
        const orm = await opened(t, name);
        const outcome = await afterHandler(t, orm, async (_, { flow, row }) => {
          const [begun, fetched] = [gate(), gate()];
          let kept;
          const committed = orm.transaction(async tx => {
            const write = orm.insert(kept = tx, row('a'));
            // Kysely and TypeORM have begun it already.
            if (write.constructor === Promise) await write;
            begun.open();
            await fetched;
            await write;
            return append(tx, flow, 'job.a');
          }).then(seq => seq);
          await begun;
          return async () => {
            fetched.open();
            assert.equal(await committed, 1);
            // These take both connections that the pool has opened.
            await orm.transaction(() => orm.transaction(() => assert.rejects(append(kept, flow, 'job.a'), /await append/)));
          };
        });
        assert.deepEqual(outcome, { isStopped: false, rows: ['a'], seqs: [1] });
      });

      test("a handler's transaction on the root object does not commit without an append that was not awaited", async t => {
        let [appended, hasCommitted] = [];
        const { rows, seqs } = await afterHandler(t, orm, async (_, { flow, row }) => {
          hasCommitted = await orm.transaction(async tx => {
            await orm.insert(tx, row('a'));
            appended = append(tx, flow, 'job.a').catch(ignore);
          }).then(() => true, () => false);
          await appended;
        });
        assert.deepEqual([rows, seqs], hasCommitted ? [['a'], [1]] : [[], []]);
      });
    }

    test('a logger may serialise the transaction after its handler', async t => {
      const { isStopped } = await afterHandler(t, orm, async tx => () =>
        Promise.allSettled([inspect, JSON.stringify, value => 'tx: ' + value].map(async format => format(tx))));
      assert.equal(isStopped, false);
    });

    test('a row never commits without the appends that were not awaited', async t => {
      const errors = captureErrors(t);
      // The commit arrives at each step of the appends.
      for (const [count, queries] of [1, 2].flatMap(count => [0, 1, 2, 3, 4, 5, 6].map(queries => [count, queries]))) {
        const { flow, row, rows, seqs } = setUp(t);
        let appends;
        const hasCommitted = await orm.transaction(async tx => {
          await orm.insert(tx, row('a'));
          appends = Promise.allSettled(Array.from({ length: count }, () => append(orm.join(tx), flow, 'job.a')));
          for (let sent = 0; sent < queries; sent++) await orm.raw(tx, 'SELECT 1');
        }).then(() => true, error => assert.match(inspect(error, { depth: 5 }), /await append/));
        await appends;
        assert.deepEqual([(await rows()).length, (await seqs()).length], hasCommitted ? [1, count] : [0, 0], `${count} appends, ${queries} queries`);
      }
      if (name === 'pg') assert.equal(errors(), '[]');
    });

    test('appends that outlast a nested transaction neither commit nor undo the outer one silently', async t => {
      captureErrors(t);
      // The rollback and the commit arrive at each step of the appends.
      for (const queries of ['refused', 0, 1, 2, 3, 4, 5, 6]) for (const later of [0, 2, 5, 12]) {
        const { flow, row, rows, seqs } = setUp(t);
        let appends;
        const wait = async (tx, count) => {
          for (let sent = 0; sent < count; sent++) await orm.raw(tx, 'SELECT 1');
        };
        const hasCommitted = await orm.transaction(async tx => {
          await append(orm.join(tx), flow, 'job.a');
          await orm.insert(tx, row('a'));
          await orm.nested(tx, async inner => {
            appends = [queries === 'refused' ? { expectedSeq: 9 } : {}, {}].map(options => append(orm.join(inner), flow, 'job.a', {}, options));
            await Promise.all([...appends, queries === 'refused' || wait(inner, queries).then(() => Promise.reject(new Error('No stock')))]);
          }).catch(ignore);
          await wait(tx, later);
        }).then(() => true, () => false);
        await Promise.allSettled(appends);
        assert.deepEqual([await rows(), await seqs()], hasCommitted ? [['a'], [1]] : [[], []], `${queries}, then ${later} queries`);
      }
    });

    for (const isNested of [false, true]) test(`a caught append after the end is logged, and joins no other transaction: nested ${isNested}`, async t => {
      const { flow, row, rows, seqs } = setUp(t);
      const errors = captureErrors(t);
      let kept;
      await orm.transaction(tx => append(orm.join(tx), flow, 'job.a'));
      const keep = async tx => void (kept = tx);
      await orm.transaction(tx => (isNested ? orm.nested(tx, keep) : keep(tx)));

      // These take every connection that the pool has opened.
      const [begun, tried] = [[], gate()];
      const others = [...'abcd'].map(body => orm.transaction(async tx => {
        begun.push(await orm.insert(tx, row(body)));
        await tried;
      }));
      await eventually(() => begun.length === 4);
      await assert.rejects(append(orm.join(kept), flow, 'job.a').finally(tried.open), /await append/);
      await Promise.all(others);

      assert.deepEqual([await rows(), await seqs()], [[...'abcd'], [1]]);
      assert.match(errors(), /await append/);
    });

    for (const [setting, code] of [['lock_timeout', '55P03'], ['statement_timeout', '57014']]) {
      test(`a caught ${setting} in append fails the commit, unless a nested transaction or the option savepoint covers it`, async t => {
        const { flow, row, rows } = setUp(t);
        const timeOut = async (tx, savepoint) => {
          await orm.raw(tx, `SET LOCAL ${setting} = 300`);
          await append(orm.join(tx), flow, 'job.a', {}, { savepoint });
        };
        await transaction(pool, async holder => {
          await append(holder, flow, 'job.a');
          let caught;
          await assert.rejects(async () => orm.transaction(async tx => {
            await orm.insert(tx, row('lost'));
            await timeOut(tx).catch(error => (caught = error));
          }));
          assert.ok(says(new RegExp(code))(caught), caught);

          await orm.transaction(async tx => {
            await assert.rejects(async () => orm.nested(tx, inner => timeOut(inner)), { code });
            await assert.rejects(timeOut(tx, true), { code });
            await orm.raw(tx, `SET LOCAL ${setting} = 0`);
            await orm.insert(tx, row('kept'));
          });
        });
        assert.deepEqual(await rows(), ['kept']);
      });
    }

    test("a serialization failure in append has its code, and fails the commit if it is caught", async t => {
      const { flow, add } = setUp(t);
      await add();
      let caught;
      await assert.rejects(async () => orm.transaction(async tx => {
        // Inorder's own transaction has taken its snapshot by now.
        if (name !== 'pg') await orm.raw(tx, 'SET TRANSACTION ISOLATION LEVEL REPEATABLE READ');
        await orm.raw(tx, 'SELECT 1');
        await add();
        caught = await append(orm.join(tx), flow, 'job.a').catch(error => error);
      }, 'repeatable read'));
      assert.deepEqual([caught.code, caught.cause.code], ['40001', '40001']);
    });

    test('a commit fails wherever it falls among the statements of an append that times out', async t => {
      const { flow, row, rows } = setUp(t);
      captureErrors(t);
      for (let queries = 2; queries <= 10; queries++) {
        await transaction(pool, async holder => {
          await append(holder, flow, 'job.a');
          let unawaited;
          await assert.rejects(async () => orm.transaction(async tx => {
            await orm.raw(tx, 'SET LOCAL lock_timeout = 20');
            await orm.insert(tx, row('a'));
            unawaited = append(orm.join(tx), flow, 'job.a').catch(() => undefined);
            for (let sent = 0; sent < queries; sent++) await orm.raw(tx, 'SELECT 1');
          }));
          await unawaited;
        });
      }
      assert.deepEqual(await rows(), []);
    });
  });
}

test('a late query stops only its own handler, also for webhooks', async t => {
  const { flow } = setUp(t);
  captureErrors(t);
  const fetched = gate();
  let helper;
  const webhooks = new Webhooks(pool, flow, { secrets: SECRET })
    .on('job.a', async (event, db) => void (helper = fetched.then(() => db.query('SELECT')).catch(ignore)))
    .on('job.b', async () => undefined);
  await webhooks.receive(...signed(1));

  fetched.open();
  await helper;

  assert.match(webhooks.outage, /job.a is stopped.*seq 1 of flow "A"/);
  await assert.rejects(webhooks.receive(...signed(2)), { message: webhooks.outage });
  assert.equal(await webhooks.receive(...signed(3, { event: { event_id: 'b', flow_id: 'B', kind: 'job.b', payload: {}, schema: 1, seq: 1 } })), true);
});

test("a handler may keep the promise of a Prisma query for later events", async t => {
  const { row, rows, add, start, logged } = setUp(t);
  const orm = await open('prisma', DATABASE_URL);
  await add().then(() => add());
  let cached;
  const worker = start(orm.orm, async ({ seq }, tx) => {
    await (cached ??= tx.handled.count());
    await orm.insert(tx, row(String(seq)));
  });
  await eventually(async () => logged.length || (await rows()).length === 2);
  await worker.close().then(orm.close);
  assert.deepEqual([await rows(), logged], [['1', '2'], []]);
});

for (const name of ['knex', 'drizzle', 'prisma']) {
  test(`a query of the root object may run after its handler: ${name}`, async t => {
    const { add, start, status, logged } = setUp(t);
    const [orm, fetched] = [await open(name, DATABASE_URL), gate()];
    const read = { knex: root => root('handled').limit(1), drizzle: root => root.execute('SELECT 1'), prisma: root => root.handled.count() }[name];
    let helper;
    await add();
    const worker = start(orm.orm, async () => {
      const query = read(orm.root);
      helper = fetched.then(() => query).then(() => read(orm.root));
    });
    await eventually(async () => helper && (await status()).lag === 0);
    fetched.open();
    await helper;
    await worker.close().then(orm.close);
    assert.deepEqual([worker.outage, logged], [undefined, []]);
  });
}

for (const [name, title, derive, use] of [
  ['drizzle', 'a relational query', tx => tx.query.handled, handled => handled.findFirst()],
  ['drizzle-postgres.js', 'a relational query', tx => tx.query.handled, handled => handled.findFirst()],
  ['kysely', 'withSchema', trx => trx.withSchema('app'), trx => trx.selectFrom('handled').selectAll().limit(1).execute()],
  ['typeorm', 'the query runner', manager => manager.queryRunner, runner => runner.query('SELECT 1')],
  ['typeorm', "the query runner's manager", manager => manager.queryRunner.manager, manager => manager.query('SELECT 1')],
  ['typeorm', "a repository's manager", manager => manager.getRepository('handled').manager, manager => manager.save('handled', { seq: 0 })],
  ['typeorm', 'an extended repository', manager => manager.getRepository('handled').extend({}), repository => repository.count()],
]) {
  test(`a late query through ${title} stops its handler: ${name}`, async t => {
    const { isStopped } = await afterHandler(t, await opened(t, name), async tx => {
      const derived = derive(tx);
      return () => assert.rejects(async () => use(derived));
    });
    assert.equal(isStopped, true);
  });
}

for (const [name, build, show] of [
  ['kysely', trx => trx.selectFrom('handled').selectAll(), query => query.compile()],
  ['typeorm', manager => manager.createQueryBuilder('handled', 'h'), query => [query.getSql(), query.getQueryAndParameters()]],
]) {
  test(`a logger may read a query's SQL after its handler: ${name}`, async t => {
    const { isStopped } = await afterHandler(t, await opened(t, name), async tx => {
      const query = build(tx);
      return () => show(query);
    });
    assert.equal(isStopped, false);
  });
}

test("raw SQL that writes and never runs on Drizzle's root object fails the event", async t => {
  const orm = await opened(t, 'drizzle');
  for (const statement of ['DELETE FROM handled WHERE false', drizzleSql`DELETE FROM handled WHERE ${false}`]) {
    await assert.rejects(afterHandler(t, orm, async () => void orm.root.execute(statement)), /never ran/);
  }
});

test('a write with a WITH clause that never runs fails the event', async t => {
  const [kysely, drizzle] = [await opened(t, 'kysely'), await opened(t, 'drizzle')];
  await assert.rejects(afterHandler(t, kysely, async (trx, { row }) =>
    void trx.with('one', db => db.selectFrom('handled').selectAll()).insertInto('handled').values(row('a'))), /never ran/);
  await assert.rejects(afterHandler(t, drizzle, async (tx, { row }) => void drizzle.insert(tx.with(), row('a'))), /never ran/);
});

test("a handler's query runner is the one that TypeORM's subscribers get", async t => {
  const [orm, runners] = [await opened(t, 'typeorm'), new Set()];
  orm.root.subscribers.push({ afterInsert: ({ queryRunner }) => void runners.add(queryRunner) });
  const { isStopped } = await afterHandler(t, orm, async (manager, { row }) => {
    runners.add(manager.queryRunner);
    await orm.insert(manager, row('a'));
    return () => orm.root.query('SELECT 1');
  });
  assert.deepEqual([runners.size, isStopped], [1, false]);
});

for (const method of ['transaction', 'savepoint']) {
  test(`Knex's nested ${method} without a callback commits, and is checked like one with a callback`, async t => {
    const orm = await opened(t, 'knex');
    const outcome = await afterHandler(t, orm, async (trx, { row }) => {
      const nested = await trx[method]();
      await orm.insert(nested, row('a'));
      await nested.commit();
      return () => assert.rejects(async () => orm.insert(nested, row('late')));
    });
    assert.deepEqual(outcome, { isStopped: true, rows: ['a'], seqs: [] });
    await assert.rejects(afterHandler(t, orm, async (trx, { row }) => {
      const nested = await trx[method]();
      orm.insert(nested, row('a'));
      await nested.commit();
    }), /never ran/);
  });
}

for (const [name, title, build] of [
  ['kysely', 'withSchema', ({ root }, row) => root.withSchema('app').insertInto('handled').values(row)],
  ['kysely', 'with', ({ root }, row) =>
    root.withSchema('app').with('one', db => db.selectNoFrom(eb => eb.lit(1).as('n'))).insertInto('handled').values(row)],
  ['drizzle', 'with', ({ root, insert }, row) => insert(root.with(), row)],
  ['prisma', '$executeRaw', ({ root }, { flowId }) => root.$executeRaw`INSERT INTO handled (flow_id, body) VALUES (${flowId}, 'a')`],
  ['postgres.js-3', 'unsafe', ({ root }, { flowId }) => root.unsafe("INSERT INTO handled (flow_id, body) VALUES ($1, 'a')", [flowId])],
]) {
  test(`a write through ${title} on the root object fails the event unless it runs: ${name}`, async t => {
    const orm = await opened(t, name);
    await assert.rejects(afterHandler(t, orm, async (tx, { row }) => void build(orm, row('a'))), /never ran/);
    const { rows } = await afterHandler(t, orm, async (tx, { row }) => {
      const query = build(orm, row('a'));
      await (query.execute?.() ?? query);
    });
    assert.deepEqual(rows, ['a']);
  });
}

test("a write that never runs in Kysely's transaction with an isolation level fails the event", async t => {
  const orm = await opened(t, 'kysely');
  await assert.rejects(afterHandler(t, orm, (_, { row }) => orm.root.transaction().setIsolationLevel('serializable')
    .execute(async trx => void trx.insertInto('handled').values(row('a')))), /never ran/);
});

for (const [name, title, write] of [
  ['prisma', 'an array', ({ root }, row) => root.$transaction([root.$executeRaw`SELECT 1`, root.handled.create({ data: row })])],
  ['postgres.js', 'an array', ({ root, insert }, row) => root.begin('read write', sql => [insert(sql, row)])],
  ['postgres.js-3', 'an array', ({ root, insert }, row) => root.begin('read write', sql => [insert(sql, row)])],
  ['knex', 'a manual commit', ({ root, insert }, row) => root.transaction(trx => void insert(trx, row).then(trx.commit, trx.rollback))],
  ['knex', 'no callback', ({ root, insert }, row) => root.transaction().then(trx => insert(root, row).transacting(trx).then(trx.commit))],
]) {
  test(`a handler may use a transaction of the root object with ${title}: ${name}`, async t => {
    const orm = await opened(t, name);
    const outcome = await afterHandler(t, orm, async (tx, { row }) => void await write(orm, row('a')));
    assert.deepEqual(outcome, { isStopped: false, rows: ['a'], seqs: [] });
  });
}

test('a webhook that a handler passes on keeps its own checks', async t => {
  const orm = await opened(t, 'postgres.js-3');
  let outcome;
  await afterHandler(t, orm, async () => {
    outcome = await afterHandler(t, orm, async (sql, { row }) => {
      let kept;
      await sql.savepoint(async nested => void (kept = nested));
      return () => assert.rejects(async () => orm.insert(kept, row('late')));
    });
  });
  assert.deepEqual(outcome, { isStopped: true, rows: [], seqs: [] });
});

test("a write with Prisma's fluent API counts as run, also on the root object", async t => {
  const orm = await opened(t, 'prisma');
  const { rows } = await afterHandler(t, orm, async (tx, { row }) => {
    for (const db of [tx, orm.root]) await db.handled.create({ data: row('a') }).itself().inverse();
  });
  assert.deepEqual(rows, ['a', 'a']);
  await assert.rejects(afterHandler(t, orm, async (tx, { row }) => void orm.root.handled.create({ data: row('a') }).itself()), /never ran/);
});

for (const name of ['postgres.js', 'postgres.js-3']) {
  test(`a reserved connection may append in several transactions: ${name}`, async t => {
    const { flow } = setUp(t);
    const sql = await (await opened(t, name)).root.reserve();
    for (const seq of [1, 2]) {
      await sql`begin`;
      await append(sql, flow, 'job.a');
      await sql`commit`;
      assert.equal((await readEvents(sql, flow)).length, seq);
    }
  });

  test(`a transaction may append after it has rolled back to a savepoint manually: ${name}`, async t => {
    const { flow, seqs } = setUp(t);
    await (await opened(t, name)).transaction(async sql => {
      await sql`savepoint ${sql('s1')}`;
      await append(sql, flow, 'job.a');
      await sql`rollback to ${sql('s1')}`;
      await append(sql, flow, 'job.a');
    });
    assert.deepEqual(await seqs(), [1]);
  });
}

test('transaction rolls back a helper that was not awaited, and logs a query after its commit', async t => {
  const { row, rows } = setUp(t);
  const [errors, orm, fetched] = [captureErrors(t), await open('pg', DATABASE_URL), gate()];
  t.after(() => orm.close());
  await assert.rejects(transaction(pool, async db => void orm.insert(db, row('a')).then(() => orm.insert(db, row('b')))), AWAIT);
  let helper;
  await transaction(pool, async db => void (helper = fetched.then(() => orm.insert(db, row('late'))).catch(ignore)));
  fetched.open();
  await helper;
  assert.deepEqual(await rows(), []);
  assert.match(errors(), /is lost/);
});

for (const pipeline of [false, true]) {
  test(`transaction commits single queries and appends that are not awaited, with pipeline: ${pipeline}`, async t => {
    const { flow, rows, seqs } = setUp(t);
    const own = new pg.Pool({ connectionString: DATABASE_URL, pipeline });
    t.after(() => own.end());
    const insert = (db, body) => db.query('INSERT INTO handled (flow_id, body) VALUES ($1, $2)', [flow, body]);
    await transaction(own, async db => [...'abc'].forEach(body => [insert(db, body), append(db, flow, 'job.a')]));
    await assert.rejects(transaction(own, async db => void insert(db, 'd').then(() => insert(db, 'e')).then(() => insert(db, 'f'))), AWAIT);
    assert.deepEqual([await rows(), await seqs()], [[...'abc'], [1, 2, 3]]);
  });
}

for (const name of ['postgres.js', 'postgres.js-3']) {
  test(`a handler may leave a cursor early: ${name}`, async t => {
    const { row, rows, add, start, logged } = setUp(t);
    const orm = await open(name, DATABASE_URL);
    await add();
    const worker = start(orm.orm, async (event, sql) => {
      await orm.insert(sql, row('a'));
      for await (const [{ n }] of sql`SELECT generate_series(1, 9) AS n`.cursor()) if (n === 2) break;
    });
    await eventually(async () => logged.length || (await rows()).length);
    await worker.close().then(orm.close);
    assert.deepEqual([await rows(), logged], [['a'], []]);
  });
}

test('the victim of a deadlock between appends gets its code, and cannot commit', async t => {
  const flows = [setUp(t).flow, setUp(t).flow];
  const [locked, codes] = [[gate(), gate()], []];
  const results = await Promise.allSettled([0, 1].map(async own => {
    const client = await pool.connect();
    t.after(() => client.release());
    await client.query('BEGIN');
    await append(client, flows[own], 'job.a').then(locked[own].open);
    await locked[1 - own];
    await append(client, flows[1 - own], 'job.a').catch(error => codes.push([error.code, error instanceof pg.DatabaseError, Boolean(error.detail)]));
    await client.query('COMMIT');
  }));
  assert.deepEqual([codes, results.map(result => result.status).sort()], [[['40P01', true, true]], ['fulfilled', 'rejected']]);
});

test("appends that are not awaited stay out of a pg.Client's next transaction", async t => {
  const { flow, seqs } = setUp(t);
  const client = new pg.Client(DATABASE_URL);
  captureErrors(t);
  await client.connect();
  t.after(() => client.end());
  await client.query('BEGIN');
  const appends = Promise.allSettled([1, 2, 3, 4].map(() => append(client, flow, 'job.a')));
  await assert.rejects(client.query('COMMIT'), /await append/);
  await client.query('BEGIN');
  await appends;
  await client.query('COMMIT');
  assert.deepEqual(await seqs(), []);
});

test("Knex's manual commit rejects when an append has made it fail", async t => {
  const { flow } = setUp(t);
  const orm = await open('knex', DATABASE_URL);
  t.after(() => orm.close());
  const trx = await orm.root.transaction();
  await append(trx, flow, 'job.a', {}, { expectedSeq: 9 }).catch(ignore);
  await assert.rejects(trx.commit(), /pass savepoint: true/);
});

test("a failed commit of Knex that nothing awaits rejects only its transaction", async t => {
  const { flow } = setUp(t);
  const orm = await open('knex', DATABASE_URL);
  t.after(() => orm.close());
  await assert.rejects(orm.root.transaction(trx => {
    append(trx, flow, 'job.a', {}, { expectedSeq: 9 }).catch(() => void trx.commit());
  }), /pass savepoint: true/);
});

test("a process's first append does not commit in another transaction of Drizzle", async t => {
  const { flow, seqs } = setUp(t);
  const program = `
    import { drizzle } from 'drizzle-orm/node-postgres';
    import { append } from 'inorder';
    const db = drizzle(process.env.DATABASE_URL);
    const kept = await db.transaction(async tx => tx);
    await db.transaction(() => append(kept, '${flow}', 'job.a')).finally(() => db.$client.end());`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { cwd: new URL('.', import.meta.url), encoding: 'utf8' });
  assert.deepEqual(await seqs(), []);
  assert.match(stderr, /await append/);
});
