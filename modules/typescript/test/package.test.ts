// Installs the packed SDK in a new project outside the checkout, and runs the examples in docs/typescript.md there.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { TestNode } from '../src/testing.js';
import { PACKAGE } from './support/openapi.js';
import { until } from './support/until.js';

const page = readFileSync(`${PACKAGE}../../docs/typescript.md`, 'utf8');
const blocks = (language: string) =>
  [...page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map((match) => match[1] as string);

describe('the package', () => {
  const project = mkdtempSync(join(tmpdir(), 'scheduled-db-'));
  const write = (name: string, text: string) => writeFileSync(join(project, name), text);
  // The variable would make the example's test runner report to this one.
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const run = async (program: string, ...args: string[]) => {
    const result = await promisify(execFile)(program, args, { cwd: project, env, timeout: 120_000 }).catch((error) =>
      assert.fail(error.message + error.stdout),
    );
    return result.stdout;
  };

  before(async () => {
    write('package.json', '{"type": "module"}');
    const archive = (await run('npm', 'pack', '--silent', PACKAGE)).trim();
    assert.ok(page.includes(archive), archive);
    await run('npm', 'install', '--offline', '--no-audit', `./${archive}`);
    assert.deepEqual(readdirSync(join(project, 'node_modules')), ['.package-lock.json', 'scheduled-db']);
  });
  after(() => rmSync(project, { recursive: true }));

  it('runs the quick start, which has fewer than 20 lines', async (t) => {
    const node = await TestNode.start();
    t.after(() => node.stop());
    const [code = ''] = blocks('js');
    assert.ok(code.split('\n').length < 20);
    write('reminder.mjs', code.replace('http://localhost:8080', node.url));
    let isRunning = true;
    const output = run('node', 'reminder.mjs').finally(() => {
      isRunning = false;
    });
    await until(
      'the example creates its job',
      () => node.client.jobs.list().page(),
      ({ items }) => items.length > 0 || !isRunning,
    );
    await node.advance('1s');
    assert.equal(await output, blocks('text')[0]);
    assert.equal((await node.client.jobs.list().toArray())[0]?.status, 'completed');
  });

  it('runs the example of a test', async () => {
    write('report.test.mjs', blocks('js')[1] ?? '');
    assert.match(await run('node', '--test-reporter=tap', 'report.test.mjs'), /^# pass 1$/m);
  });

  it('has types with which the examples compile in strict mode', async () => {
    symlinkSync(`${PACKAGE}../../node_modules/@types`, join(project, 'node_modules/@types'));
    blocks('ts').forEach((code, index) => write(`example-${index}.ts`, code));
    const compilerOptions = { strict: true, module: 'nodenext', types: ['node'], checkJs: true, noEmit: true };
    write('tsconfig.json', JSON.stringify({ compilerOptions }));
    await run(`${PACKAGE}../../node_modules/.bin/tsc`);
  });
});
