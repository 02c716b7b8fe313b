import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { GrantedLease } from '../src/api/schemas.js';
import { JobFailure, type LeasedJob, ScheduledDb } from '../src/index.js';
import { Prefetcher } from '../src/worker/prefetcher.js';
import { StartForecast } from '../src/worker/start-forecast.js';
import { type Exchange, type Fault, firstOnly, proxy, suiteNode } from './support/servers.js';
import { block, until } from './support/until.js';

const JOBS = 80;
const PREFETCH = 8;

const aheadOf = ({ headers }: Exchange) => Number(headers['scheduled-db-prefetch'] ?? 0);

describe('the forecast of a worker that leases ahead', () => {
  /** Runs polls one second apart. `endsMs` has the time from a poll's response to the end of each of its handlers. */
  function after(polls: number, endsMs: number[], forecast = new StartForecast()): StartForecast {
    for (let poll = 0; poll < polls; poll++, now += 1000) {
      endsMs.forEach((each) => forecast.onEnd(now, now + each));
    }
    return forecast;
  }
  let now = 0;

  it('is zero until some handlers have ended, and for slow ones', () => {
    assert.deepEqual([after(2, [5]).jobs, after(3, [5]).jobs, after(50, [101, 101, 101]).jobs], [0, 15, 0]);
  });

  it('counts slots only if their handlers run in parallel', () => {
    assert.deepEqual([after(5, [5, 5, 5]).jobs, after(5, [5, 10, 15]).jobs], [45, 15]);
  });

  it('stays zero while slow handlers are frequent', () => {
    assert.equal(after(19, [1], after(1, [500], after(100, [1]))).jobs, 0);
  });

  it('stays zero until the released jobs have run', () => {
    const forecast = after(3, [1]);
    forecast.onRelease(30);
    assert.deepEqual([after(29, [1], forecast).jobs, after(1, [1], forecast).jobs], [0, 75]);
  });
});

describe('the leases that a worker holds', () => {
  const lease = { token: 'held' } as GrantedLease;

  it('are released if their poll was first sent too long ago, even if the timer is late', () => {
    const released: GrantedLease[] = [];
    const prefetcher = new Prefetcher((each) => released.push(each));
    prefetcher.hold([lease], performance.now() - 751, performance.now());
    assert.deepEqual([prefetcher.next(), released], [undefined, [lease]]);
  });

  it('hold an outcome back for less than their round', async () => {
    const released: GrantedLease[] = [];
    const prefetcher = new Prefetcher((each) => released.push(each));
    prefetcher.hold([lease], performance.now(), performance.now());
    await prefetcher.onEnd({} as GrantedLease, performance.now(), true);
    assert.deepEqual(released, []);
    prefetcher.endRound();
  });
});

describe('a worker that leases ahead', () => {
  const node = suiteNode();

  /** Starts one slot on a backlog. `whileHolding` runs in the first handler behind which leases wait. */
  async function drain(t: TestContext, whileHolding: () => unknown, fault?: (exchange: Exchange) => Fault) {
    const { url, exchanges } = await proxy(t, node().url, fault);
    await Promise.all(Array.from({ length: JOBS }, () => node().client.jobs.enqueue({ queue: 'q', handler: 'run' })));
    const state = { started: [] as LeasedJob[], held: 0, running: 0, mostRunning: 0 };
    const run = async (job: LeasedJob) => {
      state.started.push(job);
      if (state.held === 0) {
        state.held = Math.max(...exchanges.map(aheadOf));
        await (state.held > 0 && whileHolding());
      }
      state.mostRunning = Math.max(state.mostRunning, ++state.running);
      await setImmediate();
      state.running--;
    };
    const worker = new ScheduledDb(url).work('q', { run }, { concurrency: 1, prefetch: PREFETCH, onError: () => {} });
    /** Returns the number of reports with this action in each request that has any. */
    const batches = (action: string) =>
      exchanges.map(({ body }) => body.split(`"action":"${action}"`).length - 1).filter(Boolean);
    const released = () => until('leases are released', () => batches('release')[0], Boolean);
    const finish = async () => {
      await until('all jobs have started', () => state.started.length >= JOBS, Boolean).finally(() => worker.stop());
      assert.equal(new Set(state.started.filter((job) => job.attempt === 1).map((job) => job.id)).size, JOBS);
      assert.deepEqual([state.started.length, await node().client.leases.list().toArray()], [JOBS, []]);
    };
    return { state, worker, exchanges, batches, released, finish };
  }

  it('rejects an invalid value', () => {
    for (const prefetch of [-1, 101, 1.5]) {
      const message = `prefetch is ${prefetch}; expected an integer from 0 to 100`;
      assert.throws(() => node().client.work('q', { run: () => {} }, { prefetch }), { message });
    }
  });

  it('does so by default, and not with a prefetch of 0', async () => {
    const largestPoll = async (queue: string, prefetch?: number) => {
      await Promise.all(Array.from({ length: JOBS }, () => node().client.jobs.enqueue({ queue, handler: 'run' })));
      const started: LeasedJob[] = [];
      await using _ = node().client.work(queue, { run: (job) => void started.push(job) }, { concurrency: 1, prefetch });
      await until('all jobs have started', () => started.length === JOBS, Boolean);
      // The leases of one poll share a fence.
      return Math.max(...[...Map.groupBy(started, (job) => job.fence).values()].map((jobs) => jobs.length));
    };
    assert.ok((await largestPoll('default')) > 1);
    assert.equal(await largestPoll('off', 0), 1);
  });

  it('asks for nothing ahead in a poll that may wait long', async (t) => {
    const { exchanges, finish } = await drain(t, () => {});
    const polls = () => exchanges.filter(({ url }) => url.endsWith('/q/leases'));
    const isLong = ({ body }: Exchange) => JSON.parse(body).wait === '4s';
    const isIdle = (all: Exchange[]) => all.slice(all.findIndex(aheadOf)).some(isLong) && all.some(aheadOf);
    await until('the worker is idle', polls, isIdle).finally(finish);
    assert.deepEqual(polls().filter(isLong).filter(aheadOf), []);
  });

  it('releases the leases of a slow poll, and leases ahead again', async (t) => {
    const delay = firstOnly({ delayMs: 760 }, (each) => aheadOf(each) > 0);
    const work = await drain(t, () => {}, delay);
    await work.finish();
    assert.equal(await work.released(), work.state.held);
    assert.ok(work.exchanges.filter(aheadOf).length > 1);
  });

  it('counts the time of a repeated poll from its first request', async (t) => {
    const faults: Fault[] = [{ status: 403, detail: 'not yet' }, { delayMs: 600 }];
    const work = await drain(
      t,
      () => {},
      (each) => (aheadOf(each) > 0 ? faults.shift() : undefined),
    );
    await work.finish();
    assert.equal(await work.released(), work.state.held);
  });

  it('shares polls and reports, keeps its limits, and survives a lost response', async (t) => {
    const lose = firstOnly('lose', (each) => aheadOf(each) > 0);
    const { state, exchanges, batches, finish } = await drain(t, () => {}, lose);
    await finish();
    const polls = exchanges.filter(({ url }) => url.endsWith('/q/leases'));
    assert.ok(polls.every((each) => JSON.parse(each.body).max === 1 && aheadOf(each) <= PREFETCH));
    assert.deepEqual([polls.slice(0, 3).map(aheadOf), state.mostRunning], [[0, 0, 0], 1]);
    assert.ok(polls.length < JOBS, `${polls.length} polls`);
    assert.ok(Math.max(...batches('complete')) > 1, `batches of ${batches('complete')}`);
  });

  it('releases the leases behind a slow handler in one request, without an attempt', async (t) => {
    const work = await drain(t, (): unknown => work.released());
    await work.finish();
    assert.equal(await work.released(), work.state.held);
  });

  it('starts no held lease after the event loop was blocked', async (t) => {
    const work = await drain(t, () => block(110));
    await work.finish();
    assert.equal(await work.released(), work.state.held);
  });

  it('releases its held leases when it stops', async (t) => {
    const work = await drain(t, (): unknown => void work.worker.stop());
    await until('leases are held', () => work.state.held, Boolean).finally(() => work.worker.stop());
    assert.deepEqual([work.batches('release'), await node().client.leases.list().toArray()], [[work.state.held], []]);
  });

  it('releases its held leases at a rate limit', async (t) => {
    const work = await drain(t, () => Promise.reject(new JobFailure('429', { rateLimited: true, retryAfter: '1h' })));
    assert.equal(await work.released().finally(() => work.worker.stop()), work.state.held);
  });

  it('runs a limited number of jobs while outcomes are unconfirmed', async (t) => {
    let refusals = 0;
    let startedWhileDown: number | undefined;
    let first: string | undefined;
    const refuse = ({ url, body }: Exchange): Fault => {
      first ??= /sdbl_[^"]+/.exec(body)?.[0];
      if (first && body.includes(first) && ++refusals === 3) {
        startedWhileDown = work.state.started.length;
      }
      return url === '/leases/batch' && refusals < 3 ? { status: 500, detail: 'down' } : undefined;
    };
    const work = await drain(t, () => {}, refuse);
    await work.finish();
    assert.ok(startedWhileDown && startedWhileDown <= 3 + 2 * PREFETCH, `${startedWhileDown} jobs started`);
  });

  it('lets the test clock wait for held leases', async () => {
    const job = { delay: '1m', queue: 'q', handler: 'run' };
    await Promise.all(Array.from({ length: JOBS }, () => node().client.jobs.create(job)));
    let runs = 0;
    await node().work('q', { run: () => ++runs }, { concurrency: 2 });
    await node().advance('1h');
    assert.equal(runs, JOBS);
  });
});
