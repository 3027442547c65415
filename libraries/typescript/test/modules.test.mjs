import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import * as imported from 'inorder';
import { newName } from './support.mjs';

function run(command, variables) {
  const options = { shell: true, encoding: 'utf8', cwd: new URL('.', import.meta.url), env: { ...process.env, ...variables } };
  const { status, stdout, stderr } = spawnSync(`node_modules/.bin/${command}`, options);
  assert.equal(status, 0, stdout + stderr);
}

test('import and require give the same objects', () => {
  const required = createRequire(import.meta.url)('inorder');
  assert.ok(required.Stale);
  for (const [name, value] of Object.entries(required)) assert.equal(imported[name], value, name);
});

test('Jest loads the package with its default settings', t => run('jest --rootDir commonjs -c commonjs/package.json', { NAME: newName(t) }));

for (const [module, resolution] of [['commonjs', 'node10'], ['node16', 'node16'], ['esnext', 'bundler']]) {
  test(`the package's declarations compile with ${resolution}`, () =>
    run(`tsc --noEmit --strict --ignoreDeprecations 6.0 --target es2021 --types node,jest --module ${module} --moduleResolution ${resolution} commonjs/append.spec.ts`));
}

test("handlers have each ORM's transaction type", () =>
  run('tsc --noEmit --strict --skipLibCheck --target es2022 --types node --module preserve types.ts'));
