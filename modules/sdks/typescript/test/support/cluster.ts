import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { closedUrl } from './servers.js';
import { until } from './until.js';

export interface ClusterNode {
  id: string;
  url: string;
  process: ChildProcess;
}

/** Runs three nodes with the real clock until the test ends. */
export async function startCluster(test: TestContext): Promise<ClusterNode[]> {
  const directory = await mkdtemp(join(tmpdir(), 'cluster-'));
  const ports = (await Promise.all(Array.from({ length: 6 }, closedUrl))).map((url) => new URL(url).port);
  const peers = ports.slice(0, 3).map((port) => `127.0.0.1:${port}`);
  const nodes = peers.map((address, index) => {
    const env = {
      ...process.env,
      NODE_ID: `n${index}`,
      DATA_DIR: join(directory, `n${index}`),
      HTTP_HOST: '127.0.0.1',
      HTTP_PORT: ports[index],
      RAFT_HOST: '127.0.0.1',
      RAFT_ADVERTISE_HOST: '127.0.0.1',
      RAFT_PORT: ports[index + 3],
      DISCOVERY_STRATEGY: 'static',
      PEERS: peers.join(),
      BOOTSTRAP_EXPECT: '3',
    };
    const child = spawn(process.env.SCHEDULED_DB ?? 'scheduled-db', { env, stdio: 'ignore' });
    return { id: env.NODE_ID, url: `http://${address}`, process: child };
  });
  const exits = nodes.map((node) => once(node.process, 'exit'));
  test.after(async () => {
    nodes.forEach((node) => node.process.kill('SIGKILL'));
    await Promise.all(exits);
    await rm(directory, { recursive: true });
  });
  for (const { url } of nodes) {
    const probe = () => fetch(`${url}/health/ready`).catch(() => undefined);
    await until(`${url} is ready`, probe, (response) => response.ok);
  }
  return nodes;
}
