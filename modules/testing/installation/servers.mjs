// Starts the processes that examples/three-services needs, on loopback ports.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, closeSync, existsSync, mkdtempSync, openSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';

const WAIT_MS = 300_000;
const DEBIAN = '/usr/lib/postgresql';
/** PostgreSQL refuses to run as root. */
const DATABASE_USER = process.getuid() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

/** The directory of PostgreSQL's programs, if it is installed. */
export const POSTGRES = [
  ...(existsSync(DEBIAN) ? readdirSync(DEBIAN) : []).map((version) => `${DEBIAN}/${version}/bin`),
  ...process.env.PATH.split(':'),
].find((directory) => existsSync(`${directory}/initdb`));

let nextPort = 10_000 + (process.pid % 400) * 20;

/** Returns a port below the ephemeral range, so that no connection takes it while its server is down. */
export async function freePort() {
  for (;;) {
    const port = nextPort++;
    const server = createServer().listen(port, '127.0.0.1');
    if (await once(server, 'listening').catch(() => false)) {
      await once(server.close(), 'close');
      return port;
    }
  }
}

/** Polls until `probe` returns a truthy value, and returns that. An error counts as false. */
export async function until(description, probe) {
  let cause;
  for (const deadline = Date.now() + WAIT_MS; Date.now() < deadline; await setTimeout(50)) {
    try {
      const value = await probe();
      if (value) return value;
      cause = undefined;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`timed out waiting until ${description}`, { cause });
}

/** Starts a process that appends to `log`, can be restarted, and is killed after the test. */
export function startProcess(test, log, [program, ...args], options) {
  let child;
  let exited;
  const handle = {
    start() {
      const output = openSync(log, 'a');
      child = spawn(program, args, { ...options, stdio: ['ignore', output, output] });
      exited = once(child, 'exit');
      closeSync(output);
    },
    signal: (name) => assert.ok(child.kill(name), `${program} has exited; see ${log}`),
    kill() {
      child.kill('SIGKILL');
      return exited;
    },
  };
  handle.start();
  test.after(handle.kill);
  return handle;
}

/** Starts a cluster with the real clock, and returns its nodes once they are ready. */
export async function startCluster(test, program, home, size) {
  const ports = [];
  while (ports.length < size) ports.push({ http: await freePort(), raft: await freePort() });
  const nodes = ports.map(({ http, raft }, index) => {
    const id = `n${index + 1}`;
    const env = {
      PATH: process.env.PATH,
      SCHEDULED_DB_JVM_OPTIONS: '-XX:TieredStopAtLevel=1',
      NODE_ID: id,
      DATA_DIR: `${home}/${id}`,
      HTTP_HOST: '127.0.0.1',
      HTTP_PORT: http,
      RAFT_HOST: '127.0.0.1',
      RAFT_ADVERTISE_HOST: '127.0.0.1',
      RAFT_PORT: raft,
      DISCOVERY_STRATEGY: 'static',
      PEERS: ports.map((each) => `127.0.0.1:${each.http}`).join(),
      BOOTSTRAP_EXPECT: size,
    };
    const url = `http://127.0.0.1:${http}`;
    const ready = () => until(`${id} is ready`, async () => (await fetch(`${url}/health/ready`)).ok);
    return { id, url, ready, ...startProcess(test, `${home}/${id}.log`, [program], { env }) };
  });
  await Promise.all(nodes.map((node) => node.ready()));
  return nodes;
}

/** Starts a database server that is deleted after the test. Its `variables` configure clients. */
export async function startPostgres(test) {
  assert.ok(POSTGRES, 'PostgreSQL is not installed');
  const data = mkdtempSync(`${tmpdir()}/postgres-`);
  if (DATABASE_USER) chownSync(data, DATABASE_USER.uid, DATABASE_USER.gid);
  const run = (program, ...args) =>
    promisify(execFile)(`${POSTGRES}/${program}`, ['-D', data, ...args], { cwd: data, ...DATABASE_USER });
  const port = await freePort();
  const server = {
    variables: { PGHOST: '127.0.0.1', PGPORT: String(port), PGUSER: 'shop', PGPASSWORD: 'unused' },
    start: () => run('pg_ctl', 'start', '-l', 'log', '-o', `-h 127.0.0.1 -p ${port} -k ${data}`),
    /** Ends all its processes without a checkpoint, so that the next start runs crash recovery. */
    kill: () => run('pg_ctl', 'stop', '-m', 'immediate'),
  };
  test.after(async () => {
    if (existsSync(`${data}/postmaster.pid`)) await server.kill();
    rmSync(data, { recursive: true });
  });
  await run('initdb', '-U', 'shop', '--auth=trust', '--encoding=UTF8', '--no-locale', '--no-sync');
  await server.start();
  return server;
}
