// Runs the manual's recipes on the real Next.js and workerd. They are large, so this needs the environment variable
// TEST_HOSTS: a directory in which they are installed on the first run. guest.test.ts simulates both without that.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { before, describe, it, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { defineTask } from '../src/index.js';
import { PACKAGE } from './support/openapi.js';
import { recipe, SECRET, signedCall } from './support/recipes.js';
import { closedUrl, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

const PACKAGES = 'next@16 react react-dom @types/react @types/node@26 typescript@5 tsx esbuild workerd'.split(' ');
const greet = defineTask<{ user: string }, string>({ name: 'greet', queue: 'mail' });

describe('real hosts', { skip: !process.env.TEST_HOSTS && 'TEST_HOSTS is not set' }, () => {
  const node = suiteNode();
  const cwd = resolve(process.env.TEST_HOSTS ?? '');
  const options = () => ({
    cwd,
    env: { ...process.env, NODE_TEST_CONTEXT: undefined, NEXT_TELEMETRY_DISABLED: '1', SCHEDULED_DB_URL: node().url },
  });
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(program, args, options()).catch((error) => assert.fail(error.message + error.stdout));
  const write = (name: string, text = recipe(name)) => {
    mkdirSync(dirname(`${cwd}/${name}`), { recursive: true });
    writeFileSync(`${cwd}/${name}`, text);
  };
  const start = (t: TestContext, program: string, ...args: string[]) => {
    const child = spawn(`node_modules/.bin/${program}`, args, { ...options(), stdio: ['ignore', 'ignore', 'inherit'] });
    const exited = once(child, 'exit');
    const stop = () => child.kill('SIGTERM') && exited;
    t.after(stop);
    return stop;
  };
  const listening = (url: string) =>
    until(`${url} responds`, () => fetch(`${url}/remind`).catch(() => undefined), Boolean);

  before(async () => {
    if (!existsSync(`${cwd}/node_modules`)) {
      write('package.json', '{"private": true}');
      await run('npm', 'install', '--no-audit', ...PACKAGES);
    }
    await run(process.execPath, `${PACKAGE}build.mjs`);
    rmSync(`${cwd}/node_modules/scheduled-db`, { recursive: true, force: true });
    for (const name of ['package.json', 'target/package']) {
      cpSync(PACKAGE + name, `${cwd}/node_modules/scheduled-db/${name}`, { recursive: true });
    }
    for (const name of ['jobs/tasks.ts', 'jobs/worker.ts', 'app/greet/route.ts', 'instrumentation.ts', 'index.js']) {
      write(name);
    }
  });

  for (const date of ['2026-03-17', '2026-12-01']) {
    it(`workerd at ${date} shares a client between requests, and verifies calls`, async (t) => {
      const url = await closedUrl();
      const bundle = '--bundle --minify --format=esm --conditions=workerd,worker,browser --outfile=bundle.js';
      await run(
        'node_modules/.bin/esbuild',
        'index.js',
        '--external:node:*',
        '--external:cloudflare:*',
        ...bundle.split(' '),
      );
      write(
        'config.capnp',
        `using Workerd = import "/workerd/workerd.capnp";
        const config :Workerd.Config = (
          services = [
            (name = "loopback", network = (allow = ["127.0.0.1/32"])),
            (name = "main", worker = (
              modules = [(name = "bundle.js", esModule = embed "bundle.js")],
              compatibilityDate = "${date}", compatibilityFlags = ["nodejs_compat"], globalOutbound = "loopback",
              bindings = [(name = "SCHEDULED_DB_URL", text = "${node().url}"), (name = "WEBHOOK_SECRET", text = "${SECRET}")]))],
          sockets = [(name = "http", address = "${new URL(url).host}", http = (), service = "main")]);`,
      );
      start(t, 'workerd', 'serve', 'config.capnp');
      await listening(url);
      const post = async (path: string, init: RequestInit) =>
        (await fetch(url + path, { method: 'POST', ...init })).status;
      const users = Array.from({ length: 60 }, (_, i) => (i % 2 ? 'Ada' : undefined));
      const statuses = await Promise.all(users.map((user) => post('/', { body: JSON.stringify({ user }) })));
      assert.deepEqual(statuses, Array(60).fill(200));
      assert.equal((await node().client.jobs.list().toArray()).length, 60);
      const call = signedCall();
      assert.deepEqual([await post('/remind', call), await post('/remind', { ...call, body: '{}' })], [200, 401]);
    });
  }

  it('next start lets a handler finish after SIGTERM, and its errors keep their names', async (t) => {
    const slow = `async () => {
      await new Promise((done) => setTimeout(done, 2000));
      return new (await import('scheduled-db')).JobFailedError('a', 'failed').name;
    }`;
    write('jobs/worker.ts', recipe('jobs/worker.ts').replace(/async \(job\) => `.*`/, slow));
    await run('node_modules/.bin/next', 'build');
    const url = await closedUrl();
    const stop = start(t, 'next', 'start', '--hostname', '127.0.0.1', '--port', new URL(url).port);
    await listening(url);
    const { id } = (await (await fetch(`${url}/greet`, { method: 'POST' })).json()) as { id: string };
    await until(
      'the job is leased',
      () => node().client.leases.list().toArray(),
      (leases) => leases.length,
    );
    await stop();
    assert.equal(await node().client.job(greet, id).result({ timeoutMs: 5000 }), 'JobFailedError');
  });

  it('in development, an edit reaches the handler', async (t) => {
    write('jobs/worker.ts');
    start(t, 'tsx', 'watch', 'jobs/worker.ts');
    const greeting = async () => (await node().client.enqueue(greet, { user: 'Ada' })).result();
    assert.equal(await greeting(), 'Hello, Ada');
    write('jobs/worker.ts', recipe('jobs/worker.ts').replace('Hello', 'Hi'));
    await until('the new code runs', greeting, (text) => text === 'Hi, Ada');
  });
});
