import 'reflect-metadata';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClsPluginTransactional, getTransactionToken, TransactionHost } from '@nestjs-cls/transactional';
import { append } from 'inorder';
import { ClsModule } from 'nestjs-cls';
import { open } from './orms.mjs';
import { DATABASE_URL, setUp } from './support.mjs';

for (const name of ['prisma', 'drizzle', 'kysely', 'knex', 'typeorm']) {
  test(`concurrent requests append through the one object of @InjectTransaction(): ${name}`, async t => {
    const orm = await open(name, DATABASE_URL);
    const adapter = {
      connection: orm,
      optionsFactory: () => ({
        wrapWithTransaction: (options, work, setTx) => orm.transaction(tx => (setTx(tx), work())),
        getFallbackInstance: () => orm.root,
      }),
    };
    class Application {}
    const plugins = [new ClsPluginTransactional({ adapter, enableTransactionProxy: true })];
    Module({ imports: [ClsModule.forRoot({ plugins })] })(Application);
    const app = await NestFactory.createApplicationContext(Application, { logger: false, abortOnError: false });
    t.after(() => app.close().then(orm.close));
    const [host, tx] = [app.get(TransactionHost), app.get(getTransactionToken())];
    const requests = Array.from({ length: 8 }, () => setUp(t));

    await Promise.all(requests.map(({ flow }) => host.withTransaction(() => Promise.all([append(tx, flow, 'job.a'), append(tx, flow, 'job.b')]))));

    for (const { seqs } of requests) assert.deepEqual(await seqs(), [1, 2]);
  });
}
