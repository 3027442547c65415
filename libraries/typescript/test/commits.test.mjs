// What the database keeps from committing, in each ORM.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { inspect } from 'node:util';
import { append, readEvents, transaction } from 'inorder';
import pg from 'pg';
import { open, ORMS } from './orms.mjs';
import { DATABASE_URL, ignore, pool, says, setUp } from './support.mjs';

function gate() {
  let open;
  return Object.assign(new Promise(resolve => (open = resolve)), { open });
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

    // These ORMs drop a query that their commit overtakes, so the database never learns of the append.
    if (!['prisma', 'knex', 'sequelize', 'postgres.js-3'].includes(name)) test('a row never commits without the appends that were not awaited', async t => {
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
    });

    // Prisma runs any query that a nested rollback overtakes in the outer transaction.
    if (!['prisma', 'postgres.js-3'].includes(name)) test('appends that outlast a nested transaction neither commit nor undo the outer one silently', async t => {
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

    if (name !== 'postgres.js-3') test('a commit fails wherever it falls among the statements of an append that times out', async t => {
      const { flow, row, rows } = setUp(t);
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

for (const pipeline of [false, true]) {
  test(`transaction commits single queries and appends that are not awaited, with pipeline: ${pipeline}`, async t => {
    const { flow, rows, seqs } = setUp(t);
    const own = new pg.Pool({ connectionString: DATABASE_URL, pipeline });
    t.after(() => own.end());
    const insert = (db, body) => db.query('INSERT INTO handled (flow_id, body) VALUES ($1, $2)', [flow, body]);
    await transaction(own, async db => [...'abc'].forEach(body => [insert(db, body), append(db, flow, 'job.a')]));
    assert.deepEqual([await rows(), await seqs()], [[...'abc'], [1, 2, 3]]);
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
