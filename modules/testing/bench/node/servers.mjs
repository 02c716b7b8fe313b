// Starts the servers of a paired run. Both write every acknowledged change to disk, in the same file system.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const START_TIMEOUT_MS = 60_000;

/** @typedef {{ port: number, stop: () => Promise<void> }} Server */

/**
 * @param {string} image the directory of the linked image
 * @returns {Promise<Server>}
 */
export async function startScheduledDb(image) {
  const port = await freePort();
  const flags = ['--http-host', '127.0.0.1', '--http-port', `${port}`, '--raft-host', '127.0.0.1', '--raft-port', '0'];
  return start(
    `${image}/bin/scheduled-db`,
    (directory) => [...flags, '--raft-advertise-host', '127.0.0.1', '--data-dir', directory],
    port,
    async () => (await fetch(`http://127.0.0.1:${port}/health/ready`)).ok,
  );
}

/** @returns {Promise<Server>} */
export async function startRedis() {
  const port = await freePort();
  const flags = ['--bind', '127.0.0.1', '--port', `${port}`, '--appendonly', 'yes', '--appendfsync', 'always'];
  return start(
    'redis-server',
    (directory) => [...flags, '--save', '', '--dir', directory],
    port,
    async () => {
      const socket = connect(port, '127.0.0.1');
      await once(socket, 'connect');
      socket.destroy();
      return true;
    },
  );
}

/**
 * @param {string} program
 * @param {(directory: string) => string[]} argumentsFor
 * @param {number} port
 * @param {() => Promise<boolean>} isReady
 * @returns {Promise<Server>}
 */
async function start(program, argumentsFor, port, isReady) {
  // The temporary directory can be in memory, where fsync costs nothing.
  const directory = mkdtempSync(resolve('target/bench-'));
  const child = spawn(program, argumentsFor(directory), { stdio: 'ignore' });
  const closed = new Promise((done) => child.once('close', done));
  const stop = async () => {
    child.kill();
    await closed;
    rmSync(directory, { recursive: true });
  };
  try {
    await once(child, 'spawn');
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (!(await isReady().catch(() => false))) {
      if (child.exitCode !== null || Date.now() > deadline) {
        throw new Error(`${program} didn't become ready (exit code ${child.exitCode})`);
      }
      await sleep(50);
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { port, stop };
}

/** @returns {Promise<number>} */
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}
