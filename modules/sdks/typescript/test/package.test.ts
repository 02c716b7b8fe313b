// Installs the packed SDK in a new project outside the checkout, and runs the manual's examples there.

import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { TestNode } from '../src/testing.js';
import { examplesModule } from './support/guide-examples.js';
import { PACKAGE } from './support/openapi.js';

const TSC = `${PACKAGE}../../../node_modules/.bin/tsc`;
const read = (name: string) => readFileSync(`${PACKAGE}../../../docs/${name}.md`, 'utf8');
const page = read('sdks/typescript');
const blocks = (language: string, text = page) =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map((match) => match[1] as string);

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
    symlinkSync(`${PACKAGE}../../../node_modules/@opentelemetry`, join(project, 'node_modules/@opentelemetry'));
    symlinkSync(`${PACKAGE}../../../node_modules/zod`, join(project, 'node_modules/zod'));
    symlinkSync(`${PACKAGE}../../../node_modules/@types`, join(project, 'node_modules/@types'));
  });
  after(() => rmSync(project, { recursive: true }));

  it('runs the quick start, which has fewer than 20 lines', async (t) => {
    const node = await TestNode.start();
    t.after(() => node.stop());
    const [code = ''] = blocks('js');
    assert.ok(code.split('\n').length < 20);
    write('greet.mjs', code.replace('http://localhost:8080', node.url));
    assert.equal(await run('node', 'greet.mjs'), blocks('text')[0]);
    assert.equal((await node.client.jobs.list().toArray())[0]?.status, 'completed');
  });

  it("runs the guide's worker, producer and test", async (t) => {
    const files = blocks('ts').map((code) => {
      const name = /^\/\/ (\S+)\n/.exec(code)?.[1] ?? assert.fail(code);
      write(name, code);
      return name;
    });
    await run(TSC, '--strict', '--module', 'nodenext', '--types', 'node', '--outDir', 'shop', ...files);
    assert.match(await run('node', '--test-reporter=tap', 'shop/invoice.test.js'), /^# pass 1$/m);

    const node = await TestNode.start();
    t.after(() => node.stop());
    const options = { cwd: project, env: { ...env, SCHEDULED_DB_URL: node.url } };
    const worker = spawn('node', ['shop/worker.js'], { ...options, stdio: 'inherit' });
    t.after(() => worker.kill('SIGKILL'));
    assert.equal((await promisify(execFile)('node', ['shop/order.js'], options)).stdout, '2000\n');
    worker.kill();
    assert.deepEqual(await once(worker, 'exit'), [0, null]);
  });

  it("runs the OpenTelemetry recipe, which continues the job's trace", async (t) => {
    const node = await TestNode.start();
    t.after(() => node.stop());
    await node.client.jobs.create({ delay: '0s', queue: 'q', handler: 'mail' });
    write('traced.mjs', blocks('js', read('sdks/observing-handlers'))[0] ?? '');
    write(
      'spans.mjs',
      `import { trace } from '@opentelemetry/api';
      import { InMemorySpanExporter, NodeTracerProvider, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-node';
      import { ScheduledDb } from 'scheduled-db';
      import { traced } from './traced.mjs';
      const spans = new InMemorySpanExporter();
      new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(spans)] }).register();
      async function mail() {
        await null;
        trace.getTracer('app').startSpan('smtp').end();
        throw new Error('down');
      }
      // A test node has no tracing.
      const traceparent = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01';
      /** @type {import('scheduled-db').Middleware[]} */
      const middleware = [(job, next) => traced({ ...job, traceparent }, next)];
      const worker = new ScheduledDb('${node.url}').work('q', { mail }, { middleware });
      worker.on('failed', () => {
        for (const span of spans.getFinishedSpans()) {
          console.log(span.name, span.status.code, traceparent.includes(span.spanContext().traceId));
        }
        worker.stop();
      });`,
    );
    assert.equal(await run('node', 'spans.mjs'), 'smtp 0 true\njob mail 2 true\n');
  });

  it('runs the fan-out example', async () => {
    cpSync(`${PACKAGE}../../../examples/fan-out`, project, { recursive: true });
    assert.match(await run('node', '--test-reporter=tap', 'billing.test.mjs'), /^# pass 1$/m);
  });

  it('has types with which the examples compile in strict mode', async () => {
    const sdks = ['sdks/typescript-reference', 'sdks/observing-handlers'];
    const guides = [...sdks, 'guides/resumable-patterns'].map(read);
    blocks('ts', guides.join('')).forEach((code, index) => write(`example-${index}.ts`, code));
    write('relay.ts', blocks('ts', read('sdks/relay')).join(''));
    write('guides.ts', examplesModule());
    const compilerOptions = { strict: true, module: 'nodenext', types: ['node'], checkJs: true, noEmit: true };
    write('tsconfig.json', JSON.stringify({ compilerOptions, exclude: ['node_modules', 'shop'] }));
    await run(TSC);
  });
});
