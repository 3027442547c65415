import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { after, before, describe, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { inspect } from 'node:util';
import { drizzle } from 'drizzle-orm/node-postgres';
import { append, Conflict, InvalidRequest, InvalidTransition, readEvents, readFlow, Stale, transaction, Webhooks } from 'inorder';
import pg from 'pg';
import { open, ORMS } from './orms.mjs';
import { DATABASE_URL, eventually, ignore, pool, says, SECRET, setUp, signed } from './support.mjs';

/** Forwards to PostgreSQL. After `lose`, it has ended its sessions and keeps the clients' sockets open. */
async function startProxy(t) {
  const url = new URL(DATABASE_URL);
  const [port, pairs] = [Number(url.port), []];
  let begins = 0;
  const server = createServer({ allowHalfOpen: true }, client => {
    const upstream = connect(port, url.hostname).on('error', ignore);
    client.on('error', ignore).pipe(upstream).pipe(client);
    client.on('data', data => (begins += data.includes('DECLARE inorder_guard')));
    pairs.push([client, upstream]);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close() && pairs.flat().forEach(socket => socket.destroy()));
  url.port = server.address().port;
  return { url: String(url), begins: () => begins, lose: () => pairs.forEach(([client, upstream]) => client.unpipe().resume() && upstream.unpipe().destroy()) };
}

for (const name of Object.keys(ORMS)) {
  describe(name, { concurrency: true }, () => {
    let orm;
    before(async () => (orm = await open(name, DATABASE_URL)));
    after(() => orm.close());

    test('a refusal does not quote the payload', async t => {
      const { flow } = setUp(t);
      const error = await orm.transaction(tx => append(orm.join(tx), flow, 'job.a', '{"a":"DE8937","a":1}')).catch(thrown => thrown);
      assert.match(error.message, /the name "a" twice/);
      assert.doesNotMatch(inspect(error, { depth: 9, showHidden: true }), /DE8937/);
    });

    test('a row and its event commit and roll back together', async t => {
      const { flow, row, rows, seqs } = setUp(t);
      const payload = { snake_case: "é'\0 ? $1 :p1", camelCase: 2n ** 63n };
      const place = async tx => {
        await orm.insert(tx, row('a'));
        assert.equal(await append(orm.join(tx), flow, 'order.placed', payload, { eventId: flow, expectedSeq: 0 }), 1);
        assert.equal((await readFlow(orm.join(tx), flow, 'order')).state, 'placed');
      };
      await assert.rejects(async () => orm.transaction(tx => place(tx).then(() => Promise.reject(new Error('undo')))), /undo/);
      assert.deepEqual([await rows(), await seqs()], [[], []]);

      await orm.transaction(place);

      assert.deepEqual(await rows(), ['a']);
      assert.deepEqual(await readEvents(orm.join(orm.root), flow, 0, { bigint: true }),
        [{ seq: 1, eventId: flow, kind: 'order.placed', schema: 1, payload }]);
    });

    test('append refuses the root object', async t => {
      const { flow, seqs } = setUp(t);
      await assert.rejects(append(orm.join(orm.root), flow, 'job.a'), /must run in a transaction/);
      assert.deepEqual(await seqs(), []);
    });

    test('errors have the same types', async t => {
      const { flow } = setUp(t);
      await orm.transaction(tx => append(orm.join(tx), flow, 'order.placed', {}, { eventId: flow }));
      for (const [error, kind, options] of [
        [InvalidRequest, 'typo.placed', {}], [Conflict, 'order.paid', { eventId: flow }], [Stale, 'order.paid', { expectedSeq: 0 }],
        [InvalidTransition, 'order.placed', {}], [/Start a current Inorder node/, 'order.paid', { outbox: 'missing' }],
      ]) {
        await assert.rejects(async () => orm.transaction(tx => append(orm.join(tx), flow, kind, {}, options)), error);
      }
      await assert.rejects(readFlow(orm.join(orm.root), flow, 'job'), InvalidTransition);
    });

    test('a caught refusal fails the commit', async t => {
      const { flow, row, rows } = setUp(t);
      for (const [payload, options] of [[{}, { expectedSeq: 9 }], [{ a: NaN }, {}], [{}, { schema: 1.5 }], [{}, { traceparent: '\0' }]]) {
        await assert.rejects(async () => orm.transaction(async tx => {
          await append(orm.join(tx), flow, 'job.a', payload, options).catch(ignore);
          await orm.insert(tx, row('a'));
        }), says(/pass savepoint: true/));
      }
      assert.deepEqual(await rows(), []);
    });

    test('a refusal in a savepoint undoes no concurrent write', async t => {
      const { flow, row, rows, seqs } = setUp(t);
      await orm.transaction(async tx => {
        const add = options => append(orm.join(tx), flow, 'job.a', {}, options);
        const writes = async () => {
          for (const body of 'abcdef') await orm.insert(tx, row(body));
        };
        const all = await Promise.all([assert.rejects(add({ expectedSeq: 9, savepoint: true }), Stale), writes(), add(), add()]);
        assert.deepEqual(all.slice(2), [1, 2]);
      });
      assert.deepEqual([await rows(), await seqs()], [[...'abcdef'], [1, 2]]);
    });

    test('a refusal rolls back only its nested transaction', async t => {
      const { flow, row, rows, seqs } = setUp(t);
      await orm.transaction(async tx => {
        await assert.rejects(async () => orm.nested(tx, async inner => {
          await orm.insert(inner, row('inner'));
          await append(orm.join(inner), flow, 'job.a', {}, { expectedSeq: 9 });
        }), Stale);
        await orm.insert(tx, row('outer'));
        await append(orm.join(tx), flow, 'job.a');
      });
      assert.deepEqual([await rows(), await seqs()], [['outer'], [1]]);
    });

    test('a handler may nest, read elsewhere, take over 5 seconds and return a lazy query', async t => {
      const { row, rows, add, start, logged } = setUp(t);
      await add();
      start(orm.orm, async (event, tx) => {
        await orm.nested(tx, async inner => orm.insert(inner, row('nested')));
        await assert.rejects(async () => orm.nested(tx, async inner => {
          await orm.insert(inner, row('undone'));
          await orm.raw(inner, 'SELECT 1 / 0');
        }));
        await orm.raw(orm.root, 'SELECT 1');
        if (name === 'prisma') await setTimeout(5500);
        return orm.insert(tx, row('returned'));
      });
      await eventually(async () => (await rows()).length || logged.length);
      assert.deepEqual([await rows(), logged], [['nested', 'returned'], []]);
    });

    for (const [misuse, act] of Object.entries({
      'commits and carries on': tx => orm.raw(tx, 'COMMIT').then(ignore, ignore),
      'rolls back and carries on': tx => orm.raw(tx, 'ROLLBACK'),
    })) {
      test(`a handler that ${misuse} fails`, async t => {
        const { flow, row, rows, add, start, logged } = setUp(t);
        await add();
        const worker = start(orm.orm, async (event, tx) => {
          await orm.insert(tx, row('before'));
          await act(tx);
          await orm.insert(tx, row('after'));
        });
        await eventually(() => logged.join().includes('failed'));
        await worker.close();
        assert.deepEqual(await rows(), []);
        assert.equal((await pool.query('SELECT FROM inbox.peek($1)', [flow])).rowCount, 1);
      });
    }

    test('a handler whose session is terminated is retried', async t => {
      const { row, rows, add, start } = setUp(t);
      // postgres.js 3 also gives the error to the next query on that connection, which must not be another test's.
      const orm = await open(name, DATABASE_URL);
      await add();
      let attempts = 0;
      start(orm.orm, async (event, tx) => {
        if (++attempts === 1) await orm.raw(tx, 'SELECT pg_terminate_backend(pg_backend_pid())').then(ignore, ignore);
        await orm.insert(tx, row(`attempt ${attempts}`));
      });
      t.after(() => orm.close());
      await eventually(async () => (await rows()).length);
      assert.deepEqual(await rows(), ['attempt 2']);
    });

    test('a transaction refuses writes after its handler has returned', async t => {
      const { row, rows, add, start } = setUp(t);
      await add();
      let leaked;
      const worker = start(orm.orm, async (event, tx) => void (leaked = { tx }));
      await eventually(() => leaked);
      await worker.close();
      await assert.rejects(async () => orm.insert(leaked.tx, row('late')));
      assert.deepEqual(await rows(), []);
    });

    // The root object of postgres.js is a bare driver, whose queries no documented interface can refuse.
    if (!name.includes('postgres.js')) test('a write on another connection is refused, unless the handler is external', async t => {
      const { flow, row, rows, add, start, logged } = setUp(t);
      const stray = async () => orm.insert(orm.root, row('stray'));
      const others = [
        stray,
        async () => orm.transaction(async own => orm.insert(own, row('stray'))),
        async () => orm.raw(orm.root, `-- A comment\nWITH one AS (SELECT 1) INSERT INTO handled (flow_id) SELECT '${flow}' FROM one`),
      ];
      await add();
      const worker = start(orm.orm, () => Promise.allSettled(others.map(write => write())));
      await eventually(() => /writes on another connection.*second argument/.test(logged.join()));
      await worker.close();
      assert.deepEqual(await rows(), []);

      await new Webhooks(orm.orm ?? orm.root, flow, { secrets: SECRET }).on('*', stray, { external: true }).receive(...signed(1));
      assert.deepEqual(await rows(), ['stray']);
    });

    test('a webhook writes once', async t => {
      const { flow, row, rows } = setUp(t);
      const webhooks = new Webhooks(orm.orm ?? orm.root, flow, { secrets: SECRET }).on('*', async (event, tx) => {
        await orm.insert(tx, row(`attempt ${event.attempt}`));
        assert.equal(event.attempt, 2);
      });
      await assert.rejects(webhooks.receive(...signed(1, { attempt: 1 })), assert.AssertionError);
      for (const isNew of [true, false]) assert.equal(await webhooks.receive(...signed(1, { attempt: 2 })), isNew);
      assert.deepEqual(await rows(), ['attempt 2']);
    });

    test('a handler that outlasts the shutdown timeout is rolled back', async t => {
      const { row, rows, add, start } = setUp(t);
      await add();
      let isHanging = false;
      const worker = start(orm.orm, async (event, tx) => {
        await orm.insert(tx, row('hung'));
        await new Promise(() => (isHanging = true));
      }, { shutdownTimeoutMs: 100 });
      await eventually(() => isHanging);
      await worker.close();

      start(orm.orm, async (event, tx) => orm.insert(tx, row('handled')));
      await eventually(async () => (await rows()).length);
      assert.deepEqual(await rows(), ['handled']);
    });
  });
}

describe('a worker recovers when a proxy loses its sessions, in a handler and while idle', { concurrency: true }, () => {
  for (const name of Object.keys(ORMS)) {
    test(name, async t => {
      const { row, rows, add, start, logged } = setUp(t);
      const proxy = await startProxy(t);
      const behind = await open(name, proxy.url);
      const database = { connectionString: proxy.url, connectionTimeoutMillis: 2000, query_timeout: 3000 };
      let hasLost = false;
      const worker = start(behind.orm, async ({ seq }, tx) => {
        if (seq === 2 && !hasLost) proxy.lose();
        hasLost ||= seq === 2;
        await behind.insert(tx, row(String(seq)));
      }, { database, shutdownTimeoutMs: 1000, timeLimitMs: 3000 });
      for (const seq of [1, 2]) {
        await add();
        await eventually(async () => (await rows()).length === seq, 60_000)
          .catch(async () => assert.fail(`Seq ${seq} has the rows ${await rows()}, after ${logged}`));
      }
      assert.match(logged.join(), /the connection is lost/);
      const begins = proxy.begins();

      // The rows are visible before the worker has the response to its commit, whose loss would be no outage.
      await eventually(() => proxy.begins() > begins);
      proxy.lose();
      await eventually(() => worker.outage, 60_000);
      await add();
      await eventually(async () => (await rows()).length === 3 && !worker.outage, 60_000);
      assert.deepEqual(await rows(), ['1', '2', '3']);
      await worker.close();
      behind.close().catch(ignore);
    });
  }
});

describe('appends that are not awaited stay out of the next transactions on their connection', () => {
  for (const [name, begin] of Object.entries({
    drizzle: (single, work) => drizzle(single).transaction(tx => work(tx, sql => tx.execute(sql))),
    async pg(single, work) {
      const client = await single.connect();
      await client.query('BEGIN');
      await work(client, sql => client.query(sql)).finally(() => client.query('COMMIT').finally(() => client.release()));
    },
  })) {
    test(name, async t => {
      const { flow, rows, seqs } = setUp(t);
      const single = new pg.Pool({ connectionString: DATABASE_URL, max: 1 });
      t.after(() => single.end());
      let appends;
      const forgetful = begin(single, async tx => void (appends = Promise.allSettled([1, 2, 3, 4].map(() => append(tx, flow, 'job.a')))));
      const others = [...'abc'].map(body => begin(single, async (tx, query) => {
        await query(`INSERT INTO handled (flow_id, body) VALUES ('${flow}', '${body}')`);
        await appends;
      }));

      await Promise.all([assert.rejects(forgetful, says(/An append has not finished/)), ...others]);

      assert.match((await appends).at(-1).reason.message, /await append/);
      assert.deepEqual([await rows(), await seqs()], [[...'abc'], []]);
    });
  }
});

test('a transaction that begins after its time limit leaves no listener on the connection', async t => {
  const { start } = setUp(t);
  const single = new pg.Pool({ connectionString: DATABASE_URL, max: 1 });
  t.after(() => single.end());
  const client = await single.connect();
  const listeners = client.connection.listenerCount('errorMessage');
  const worker = start(drizzle(single), ignore, { database: { connectionString: DATABASE_URL, connectionTimeoutMillis: 500 } });
  await eventually(() => single.waitingCount > 0);
  await worker.close();

  client.release();

  await eventually(() => single.idleCount === 1);
  assert.equal(client.connection.listenerCount('errorMessage'), listeners);
});

test("Knex's own commit and rollback fail the event", async t => {
  const orm = await open('knex', DATABASE_URL);
  for (const end of ['commit', 'rollback']) {
    const { row, rows, add, start, logged } = setUp(t);
    await add();
    const worker = start(orm.orm, (event, trx) => orm.insert(trx, row('a')).then(() => trx[end]()));
    await eventually(() => logged.join().includes('Only Inorder may end this transaction'));
    await worker.close();
    assert.deepEqual(await rows(), []);
  }
  await orm.close();
});

test('a write is refused on a connection that another worker has just given back', async t => {
  const [first, second, orm] = [setUp(t), setUp(t), await open('sequelize', DATABASE_URL)];
  const gates = [];
  const gate = () => new Promise(resolve => gates.push(resolve));
  // These and the two workers use up the pool's five connections.
  const holders = [1, 2, 3].map(() => orm.transaction(gate));
  await eventually(() => gates.length === 3);
  await Promise.all([first.add(), second.add()]);
  const workers = [first.start(orm.orm, gate)];
  await eventually(() => gates.length === 4);

  workers.push(second.start(orm.orm, () => Promise.all([orm.insert(orm.root, second.row('stray')), gates.pop()?.()])));
  await eventually(() => second.logged.length);

  gates.forEach(open => open());
  await Promise.all([...holders, ...workers.map(worker => worker.close())]);
  await orm.close();
  assert.match(second.logged.join(), /writes on another connection/);
  assert.deepEqual(await second.rows(), []);
});

test("a worker survives when the server ends a session of Drizzle's pool just before its BEGIN", async t => {
  const { row, rows, add, start } = setUp(t);
  const orm = await open('drizzle', DATABASE_URL);
  // The event loop is blocked meanwhile, so pg takes the server's last message for the response to BEGIN.
  orm.root.$client.once('acquire', ({ processID }) =>
    execFileSync('psql', ['-X', DATABASE_URL, '-c', `SELECT pg_terminate_backend(${processID}, 60000)`]));
  await add();
  const worker = start(orm.orm, async (event, tx) => void await orm.insert(tx, row('a')));
  await eventually(async () => (await rows()).length);
  await worker.close().then(orm.close);
  assert.deepEqual(await rows(), ['a']);
});

test("Knex's transacting refuses a client of pg, which it would ignore", async t => {
  const [{ row, rows }, orm] = [setUp(t), await open('knex', DATABASE_URL)];
  t.after(() => orm.close());
  await assert.rejects(transaction(pool, db => orm.insert(orm.root, row('a')).transacting(db)), /Use Knex's own transaction/);
  assert.deepEqual(await rows(), []);
});

test("transaction refuses an ORM's root object", async t => {
  const orm = await open('drizzle', DATABASE_URL);
  t.after(() => orm.close());
  await assert.rejects(transaction(orm.root, ignore), /straight to append/);
});

test("a handler and a request that wake together keep their own writes, although Prisma sends both in one's context", async t => {
  const [{ row, rows, add, start, logged }, orm] = [setUp(t), await open('prisma', DATABASE_URL)];
  const token = Promise.withResolvers();
  let waiting = 0;
  const write = async (tx, body) => {
    waiting++;
    await token.promise;
    await orm.insert(tx, row(body));
  };
  await add();
  const worker = start(orm.orm, (event, tx) => write(tx, 'handler'));
  await eventually(() => waiting === 1);
  const request = orm.transaction(tx => write(tx, 'request'));
  await eventually(() => waiting === 2);

  token.resolve();

  await request.finally(() => worker.close().then(orm.close));
  assert.deepEqual([await rows(), logged], [['handler', 'request'], []]);
});
