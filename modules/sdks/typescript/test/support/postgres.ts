import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter } from 'node:path';
import { promisify } from 'node:util';
import { closedUrl } from './servers.js';

const DEBIAN = '/usr/lib/postgresql';
/** PostgreSQL refuses to run as root. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

const programs = [
  ...(existsSync(DEBIAN) ? readdirSync(DEBIAN) : []).map((version) => `${DEBIAN}/${version}/bin`),
  ...(process.env.PATH ?? '').split(delimiter),
].find((directory) => existsSync(`${directory}/initdb`));

export const missingPostgres = !process.env.CI && !programs && 'needs PostgreSQL';

/** Starts a server with an empty database on a free loopback port. */
export async function startPostgres(): Promise<{ url: string; stop(): Promise<void> }> {
  assert.ok(programs, 'PostgreSQL is not installed');
  const data = mkdtempSync(`${tmpdir()}/postgres-`);
  if (USER) {
    chownSync(data, USER.uid, USER.gid);
  }
  const run = (program: string, ...args: string[]) =>
    promisify(execFile)(`${programs}/${program}`, ['-D', data, ...args], { cwd: data, ...USER });
  await run('initdb', '-U', 'test', '--auth=trust', '--encoding=UTF8', '--no-locale', '--no-sync');
  const { port } = new URL(await closedUrl());
  await run('pg_ctl', 'start', '-l', 'log', '-o', `-F -h 127.0.0.1 -p ${port} -k ${data}`);
  return {
    url: `postgresql://test@127.0.0.1:${port}/postgres`,
    async stop() {
      await run('pg_ctl', 'stop', '-m', 'immediate');
      rmSync(data, { recursive: true });
    },
  };
}
