import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { it, type TestContext } from 'node:test';
import { ScheduledDb } from '../src/index.js';
import { startCluster } from './support/cluster.js';
import { serve } from './support/servers.js';
import { until } from './support/until.js';

interface FakeNode {
  /** The value of `Scheduled-Db-Leader`. */
  claim: string | undefined;
  status: number;
  isFrozen: boolean;
  probes: number;
  requests: number;
  polls: { wait: string; request_id: string }[];
}

/** Returns a client, and three followers. The first is the client's own node. */
async function fakeCluster(t: TestContext, leases: object[] = []) {
  const nodes = [0, 1, 2].map(
    (): FakeNode => ({ claim: 'false', status: 200, isFrozen: false, probes: 0, requests: 0, polls: [] }),
  );
  const urls = nodes.map((node, index) =>
    serve(t, async (request, response) => {
      const body = await text(request);
      const isProbe = request.url === '/health/ready';
      const poll = request.url === '/queues/q/leases' ? JSON.parse(body) : undefined;
      node[isProbe ? 'probes' : 'requests']++;
      node.polls.push(...(poll ? [poll] : []));
      if (!node.isFrozen && poll?.wait !== '4s') {
        response.writeHead(isProbe ? 200 : node.status, node.claim ? { 'scheduled-db-leader': node.claim } : {});
        response.end(JSON.stringify({ index, leases: poll ? leases.splice(0) : [], results: [{}] }));
      }
    }),
  );
  const db = new ScheduledDb({ url: await Promise.all(urls), timeoutMs: 60_000 });
  const served = async (method: 'GET' | 'POST' = 'GET', path: `/${string}` = '/jobs', query = {}) =>
    nodes[(await db.request<{ index: number }>(method, path, { query })).index] as FakeNode;
  const own = await served();
  const [first, second] = nodes.filter((node) => node !== own) as [FakeNode, FakeNode];
  const reaches = (node: FakeNode) => until('the node gets the requests', served, (each) => each === node);
  const staysOn = async (node: FakeNode) => {
    for (let count = 0; count < 50; count++) {
      assert.equal(await served(), node);
    }
  };
  return { db, own, first, second, served, reaches, staysOn };
}

it('finds the leader past a frozen node, which gets no request', async (t) => {
  const { first, second, reaches, staysOn } = await fakeCluster(t);
  [first.isFrozen, second.claim] = [true, 'true'];
  await reaches(second);
  await staysOn(second);
  assert.deepEqual([first.probes, first.requests, second.probes], [1, 0, 1]);
});

it('keeps requests that wait or cannot be repeated on its own node', async (t) => {
  const { own, first, served, reaches } = await fakeCluster(t);
  first.claim = 'true';
  await reaches(first);
  assert.equal(await served('POST'), own);
  assert.equal(await served('GET', '/executions/a', { wait: '5s' }), own);
  assert.equal(await served(), first);
});

it('probes each URL once if none reaches the leader', async (t) => {
  const { own, first, second, staysOn } = await fakeCluster(t);
  await staysOn(own);
  await until('the search has ended', () => second.probes, Boolean);
  await staysOn(own);
  assert.deepEqual([own.probes, first.probes, second.probes], [0, 1, 1]);
});

it('probes nothing unless a response states whether its node leads', async (t) => {
  const { own, first, second, staysOn } = await fakeCluster(t);
  [own.claim, first.claim] = [undefined, 'true'];
  await staysOn(own);
  assert.equal(first.probes + second.probes, 0);
});

it('returns to its own node when a URL no longer reaches the leader', async (t) => {
  const { own, first, served, reaches, staysOn } = await fakeCluster(t);
  first.claim = 'true';
  await reaches(first);
  first.claim = 'false';
  assert.equal(await served(), first);
  await staysOn(own);
});

it('does not return to a leader that fails requests but passes its health check', async (t) => {
  const { own, first, second, served, reaches } = await fakeCluster(t);
  first.claim = 'true';
  await reaches(first);
  [first.status, first.requests] = [503, 0];
  await until('the next search has ended', served, () => second.probes > 0);
  assert.equal(await served(), own);
  assert.deepEqual([first.probes, first.requests], [1, 1]);
});

it('a worker polls the leader only while it gets jobs, and ends an idle poll on its own node', async (t) => {
  const { db, own, first, reaches } = await fakeCluster(t, [{ token: 't', handler: 'unknown' }]);
  first.claim = 'true';
  await reaches(first);
  const worker = db.work('q', { h: () => {} });
  await until('an idle poll is open', () => own.polls[1], Boolean);
  await worker.stop();
  const waits = (node: FakeNode) => node.polls.map((poll) => poll.wait);
  assert.deepEqual([waits(own), waits(first)], [['0s', '4s', '0s'], ['1s']]);
  assert.equal(own.polls[2]?.request_id, own.polls[1]?.request_id);
});

it('moves from a frozen leader to its successor, and runs each job once', async (t) => {
  const nodes = await startCluster(t);
  const db = new ScheduledDb({ url: nodes.map((node) => node.url), timeoutMs: 15_000 });
  const [enqueued, handled]: [string[], string[]] = [[], []];
  const worker = db.work('q', { h: (job) => void handled.push(job.id) }, { concurrency: 1, onError: () => {} });
  const enqueueAndAsk = async () => {
    enqueued.push((await db.jobs.enqueue({ queue: 'q', handler: 'h' })).id);
    return db.request<{ role: string; node_id: string }>('GET', '/health');
  };
  try {
    const old = await until('the leader responds', enqueueAndAsk, ({ role }) => role === 'leader');
    nodes.find((node) => node.id === old.node_id)?.process.kill('SIGSTOP');
    const next = await until('the next leader responds', enqueueAndAsk, ({ role }) => role === 'leader');
    assert.notEqual(next.node_id, old.node_id);
    await until('all jobs have run', () => new Set(handled).size === enqueued.length, Boolean);
  } finally {
    await worker.stop();
  }
  assert.deepEqual(handled.sort(), enqueued.sort());
});
