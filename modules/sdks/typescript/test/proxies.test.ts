// Connects the SDK and the CLI to real nodes, through a forward proxy and with client certificates.

import assert from 'node:assert/strict';
import { type ChildProcess, execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { after, before, describe, it } from 'node:test';
import { promisify } from 'node:util';
import { type ClientOptions, defineTask, ScheduledDb } from '../src/index.js';
import { forwardProxy } from './support/forward-proxy.js';
import { closedUrl, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

const PROGRAM = process.env.SCHEDULED_DB ?? 'scheduled-db';
const run = promisify(execFile);
const echo = defineTask<string, string>({ name: 'echo', queue: 'q' });

async function assertRunsAJob(db: ScheduledDb): Promise<void> {
  const worker = db.work([echo.handler((job) => job.data)]);
  const text = 'x'.repeat(60_000);
  try {
    assert.equal(await (await db.enqueue(echo, text)).result(), text);
  } finally {
    await worker.stop();
  }
}

/** Stops a process even if the test runner ends this one for its timeout. */
function owned(child: ChildProcess): ChildProcess {
  process.once('SIGTERM', () => process.exit(1)).once('exit', () => child.kill());
  return child;
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, 'exit');
}

describe('a plain node', () => {
  const node = suiteNode();

  it('is reached through a proxy', async (t) => {
    const { url } = node();
    const proxy = await forwardProxy(t, url);
    await assertRunsAJob(new ScheduledDb({ url, proxy: proxy.url }));
    assert.ok(proxy.targets.includes(`POST ${url}/queues/q/leases`));
    await run(PROGRAM, ['--proxy', proxy.url, 'queues', 'pause', 'q', '--server', url]);
    assert.ok(proxy.targets.includes(`POST ${url}/queues/q/pause`));
  });

  it("is reached directly by the CLI, whatever the system's proxy variables say", async (t) => {
    const proxy = await forwardProxy(t, node().url);
    const env = { ...process.env, HTTP_PROXY: proxy.url, http_proxy: proxy.url, NO_PROXY: '', no_proxy: '' };
    await run(PROGRAM, ['jobs', 'list', '--server', node().url], { env });
    assert.deepEqual(proxy.targets, []);
  });
});

it('an invalid proxy is rejected without showing its password', () => {
  assert.throws(
    () => new ScheduledDb({ proxy: 'socks5://ada:secret@localhost' }),
    /"socks5:\/\/\*\*\*@localhost"; expected/,
  );
});

it('a tunnel that never opens is closed, and its request certainly had no effect', async (t) => {
  const silent = net.createServer().listen(0, '127.0.0.1');
  t.after(() => silent.close());
  await once(silent, 'listening');
  const address = `127.0.0.1:${(silent.address() as net.AddressInfo).port}`;
  const closed = once(silent, 'connection').then(([socket]) => once(socket.resume(), 'close'));
  for (const proxy of [`http://${address}`, await closedUrl()]) {
    const db = new ScheduledDb({ url: `https://${address}`, proxy, timeoutMs: 500 });
    await assert.rejects(db.enqueue(echo, ''), { mayHaveBeenApplied: false, message: /through the proxy/ });
  }
  await closed;
});

const skip = !process.env.CI && spawnSync('openssl', ['version']).error && 'needs openssl';

describe('a node that requires client certificates', { skip }, () => {
  const cwd = mkdtempSync(`${tmpdir()}/scheduled-db-`);
  let node: ChildProcess;
  let options: ClientOptions & { url: string };

  function certify(name: string, issuer?: string): void {
    const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
    const issued = ` -CA ${issuer}.crt -CAkey ${issuer}.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1`;
    execFileSync('openssl', (issuer ? request + issued : request).split(' '), { cwd, stdio: 'pipe' });
  }

  before(async () => {
    certify('ca');
    certify('clients');
    certify('node', 'ca');
    certify('client', 'clients');
    const [HTTP_PORT, RAFT_PORT] = (await Promise.all([closedUrl(), closedUrl()])).map((url) => new URL(url).port);
    const env = {
      PATH: process.env.PATH,
      HTTP_PORT,
      RAFT_PORT,
      HTTP_HOST: '127.0.0.1',
      RAFT_HOST: '127.0.0.1',
      RAFT_ADVERTISE_HOST: '127.0.0.1',
      DISCOVERY_STRATEGY: 'none',
      TLS_CERT_FILE: 'node.crt',
      TLS_KEY_FILE: 'node.key',
      TLS_CA_FILE: 'ca.crt',
      TLS_CLIENT_CA_FILE: 'clients.crt',
      TLS_CLIENT_AUTH: 'required',
    };
    node = owned(spawn(PROGRAM, [], { cwd, env, stdio: 'ignore' }));
    const [ca, cert, key] = ['ca.crt', 'client.crt', 'client.key'].map((file) =>
      readFileSync(`${cwd}/${file}`, 'utf8'),
    );
    options = { url: `https://127.0.0.1:${HTTP_PORT}`, ca, cert, key, timeoutMs: 90_000 };
    await new ScheduledDb(options).jobs.list().page();
  });
  after(async () => {
    await stop(node);
    rmSync(cwd, { recursive: true });
  });

  it('serves the SDK through tunnels, which are reused and reopened', async (t) => {
    const proxy = await forwardProxy(t, options.url);
    const db = new ScheduledDb({ ...options, proxy: proxy.url });
    await db.jobs.list().page();
    await db.jobs.list().page();
    assert.deepEqual(proxy.targets, [`CONNECT ${new URL(options.url).host}`]);
    proxy.disconnect();
    await assertRunsAJob(db);
  });

  it('lets a program with an idle tunnel exit', async (t) => {
    const all = { ...options, proxy: (await forwardProxy(t, options.url)).url };
    const code = `import { ScheduledDb } from '${new URL('../src/index.js', import.meta.url)}';
      const { jobs } = new ScheduledDb(${JSON.stringify(all)});
      console.log(await jobs.find('a'), await jobs.find('b'));`;
    const { stdout } = await run('node', ['--input-type=module', '-e', code], { timeout: 25_000 });
    assert.equal(stdout, 'undefined undefined\n');
  });

  it('fails without the certificate, the CA, the right host name or the password', async (t) => {
    const { url: proxy } = await forwardProxy(t, options.url);
    // On a busy machine, the last attempt can time out instead.
    const failsWith = (reason: RegExp, other: ClientOptions) =>
      until(
        `a request fails with ${reason}`,
        () =>
          new ScheduledDb({ ...options, proxy, timeoutMs: 1000, ...other }).jobs
            .find('a')
            .then(() => assert.fail('served'), String),
        (error) => reason.test(error),
      );
    await failsWith(/alert|socket hang up|ECONNRESET|EPIPE/, { cert: undefined, key: undefined });
    await failsWith(/unable to verify|self-signed/, { ca: undefined });
    await failsWith(/does not match/, { url: options.url.replace('127.0.0.1', 'localhost') });
    await failsWith(/refused with status 407/, { proxy: proxy.replace('ada', 'bob') });
  });

  it('serves the CLI and its worker through a proxy that is saved in a context', async (t) => {
    const proxy = await forwardProxy(t, options.url);
    const shell = { cwd, env: { PATH: process.env.PATH, SCHEDULED_DB_CONFIG: `${cwd}/config.yaml` } };
    const cli = (line: string) => run(PROGRAM, line.split(' '), shell);
    await cli(`contexts set test --server ${options.url} --ca-file ca.crt --proxy ${proxy.url}`);
    await assert.rejects(cli('jobs list --context test'), { code: 69, stderr: /--client-cert/ });
    await cli('contexts set test --client-cert client.crt --client-key client.key');
    await cli('jobs create shell:1 --context test --in 0s --queue shell --handler echo');
    assert.ok(proxy.targets.splice(0).length > 0);

    writeFileSync(`${cwd}/commands.yaml`, 'commands: {echo: {run: "echo result $SCHEDULED_LAST_ATTEMPT >&3"}}');
    const worker = owned(spawn(PROGRAM, 'work --context test --queue shell --config commands.yaml'.split(' '), shell));
    try {
      const db = new ScheduledDb(options);
      const last = await db.jobs.enqueue({ queue: 'shell', handler: 'echo', retry: { max_attempts: 1 } });
      assert.equal((await db.executions.wait({ id: 'shell:1' })).result, false);
      assert.equal((await db.executions.wait(last)).result, true);
      assert.ok(proxy.targets.length > 0);
    } finally {
      await stop(worker);
    }
  });
});
