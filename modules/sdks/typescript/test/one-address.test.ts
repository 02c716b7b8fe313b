import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import { describe, it, type TestContext } from 'node:test';
import { ApiError, ScheduledDb, UnavailableError } from '../src/index.js';
import { type FakeNode, fakeNode, service } from './support/service.js';
import { until } from './support/until.js';

const JOB = { queue: 'q', handler: 'run' };
const times = (count: number, node: FakeNode) => Array<FakeNode>(count).fill(node);
const refuse = (retryAfter: number) => (response: ServerResponse) =>
  response.writeHead(503, { 'retry-after': String(retryAfter) }).end('{"detail":"no leader"}');

async function frozenNode(t: TestContext): Promise<FakeNode> {
  return Object.assign(await fakeNode(t), { isFrozen: true });
}

describe('several nodes behind one address', { concurrency: true }, () => {
  it('an enqueue is repeated only on a connection whose node has responded', async (t) => {
    const [frozen, healthy] = [await frozenNode(t), await fakeNode(t)];
    const db = new ScheduledDb({ url: await service(t, [...times(6, frozen), healthy]), timeoutMs: 6000 });
    await db.jobs.enqueue(JOB);
    assert.deepEqual([frozen.requests.length, frozen.probes], [1, 5]);
    assert.deepEqual(healthy.requests, frozen.requests);
  });

  it('the next request uses the connection that has responded', async (t) => {
    const [frozen, healthy] = [await frozenNode(t), await fakeNode(t)];
    const db = new ScheduledDb({ url: await service(t, [frozen, healthy, frozen]), timeoutMs: 6000 });
    await db.jobs.enqueue(JOB);
    await db.jobs.enqueue(JOB);
    assert.deepEqual([frozen.requests.length, healthy.requests.length], [1, 2]);
  });

  it('a request passes a silent node twice behind a proxy that chooses a node per request', async (t) => {
    const proxy = await fakeNode(t, (response, count) => count > 2 && response.end('{}'));
    await new ScheduledDb({ url: proxy.url, timeoutMs: 6000 }).jobs.enqueue(JOB);
    assert.equal(proxy.requests.length, 3);
  });

  for (const urls of [1, 3]) {
    it(`a slow request can use most of its time limit with ${urls} URLs`, async (t) => {
      const slow = await fakeNode(t, (response, count) => setTimeout(() => response.end(`${count}`), 3000).unref());
      const db = new ScheduledDb({ url: Array(urls).fill(slow.url), timeoutMs: 4000 });
      assert.equal(await db.request('GET', '/jobs'), 1);
      assert.equal(slow.requests.length, 2);
    });
  }

  it('a node without a leader is left at once, although it keeps its connections open', async (t) => {
    const [isolated, healthy] = [await fakeNode(t, refuse(1)), await fakeNode(t)];
    const db = new ScheduledDb({ url: await service(t, [...times(8, isolated), healthy]), timeoutMs: 6000 });
    await db.jobs.enqueue(JOB);
    assert.deepEqual([isolated.requests.length, healthy.requests.length], [8, 1]);
  });

  it('a Retry-After of more than a second is honored', async (t) => {
    const node = await fakeNode(t, refuse(30));
    await assert.rejects(new ScheduledDb(node.url).jobs.enqueue(JOB), UnavailableError);
    assert.equal(node.requests.length, 1);
  });

  it('a request that cannot be repeated is sent once', async (t) => {
    const [frozen, healthy] = [await frozenNode(t), await fakeNode(t)];
    const db = new ScheduledDb({ url: await service(t, [frozen, healthy]), timeoutMs: 1000 });
    await assert.rejects(db.request('POST', '/jobs'), { mayHaveBeenApplied: true });
    assert.equal(healthy.requests.length + healthy.probes, 0);
  });

  it('a delayed change succeeds although its repeat is rejected first', async (t) => {
    let first: ServerResponse;
    const node = await fakeNode(t, (response, count) => {
      first ??= response;
      if (count === 2) {
        response.writeHead(412).end('{"detail":"changed"}', () => setTimeout(() => first.end('{"id":"a"}'), 50));
      }
    });
    assert.deepEqual(await new ScheduledDb({ url: node.url, timeoutMs: 6000 }).jobs.pause('a'), { id: 'a' });
  });

  it('a rejection that follows silence may follow a success', async (t) => {
    const node = await fakeNode(t, (response, count) => count > 1 && response.writeHead(409).end('{"detail":"no"}'));
    const paused = new ScheduledDb({ url: node.url, timeoutMs: 3000 }).jobs.pause('a');
    await assert.rejects(paused, (error) => error instanceof ApiError && error.mayHaveBeenApplied);
  });

  it('a delayed bulk action is not repeated, because the repeat would count nothing', async (t) => {
    const node = await fakeNode(t, (response) => setTimeout(() => response.end('{"done":2}'), 2500));
    await new ScheduledDb({ url: node.url, timeoutMs: 6000 }).jobs.bulk({ action: 'delete' }, { queue: 'q' });
    assert.equal(node.requests.length, 1);
  });

  it('a worker repeats a silent poll on a connection whose node has responded', async (t) => {
    const first: FakeNode = await fakeNode(t, (response) => {
      first.isFrozen = true;
      response.end('{"leases":[]}');
    });
    const waiting: ServerResponse[] = [];
    const healthy = await fakeNode(t, (response) => {
      // A repeat ends the waiting poll.
      if (waiting.push(response) > 1) {
        waiting.splice(0).forEach((each) => each.end('{"leases":[]}'));
      }
    });
    const errors: unknown[] = [];
    const db = new ScheduledDb(await service(t, [...times(4, first), healthy]));
    const worker = db.work('q', { run() {} }, { onError: (error) => errors.push(error) });
    t.after(() => worker.stop());
    await until('the poll is repeated', () => healthy.requests.length, Boolean);
    assert.equal(JSON.parse(first.requests[1]?.body ?? '').wait, '4s');
    assert.deepEqual([healthy.requests, first.probes, errors], [first.requests.slice(1), 3, []]);
    await worker.stop();
  });
});
