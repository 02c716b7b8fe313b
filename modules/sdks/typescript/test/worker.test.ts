import assert from 'node:assert/strict';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { describe, it } from 'node:test';
import { type Handler, JobFailure, type JobRequest, type LeasedJob, ScheduledDb, WebhookCall } from '../src/index.js';
import { closedUrl, firstOnly, proxy, START, serve, suiteNode } from './support/servers.js';
import { block, until } from './support/until.js';

const QUICK = { heartbeatIntervalMs: 20, onError: () => {} };

/** A handler that runs until it is stopped. */
async function untilStopped({ signal }: LeasedJob): Promise<never> {
  await (signal.aborted || once(signal, 'abort'));
  throw signal.reason;
}

describe('workers and callbacks', () => {
  const node = suiteNode();
  const create = (id: string, fields?: JobRequest) =>
    node().client.jobs.create({ id, delay: '0s', queue: 'q', handler: 'run', ...fields });
  const execution = async (id: string) => (await node().client.jobs.executions(id).toArray())[0];
  const finished = (id: string) =>
    until(
      `job ${id} has finished`,
      () => execution(id),
      (each) => each.outcome,
    );
  const lease = async (job: string) => (await node().client.leases.list({ job }).toArray())[0];

  it('a handler gets its job, and its result is stored', async (t) => {
    const db = new ScheduledDb((await proxy(t, node().url)).url);
    const seen: LeasedJob[] = [];
    await create('a', { payload: { order: 1234567890123456789n } });
    const worker = db.work('q', { run: async (job) => seen.push(job) && (await db.leases.list().toArray()).length });
    const { outcome, attempts } = await finished('a');
    await worker.stop();
    assert.deepEqual([outcome, attempts[0]?.response_excerpt], ['completed', '1']);
    const { id, data, attempt, scheduledAt, checkpoint } = seen[0] as LeasedJob;
    assert.deepEqual(
      [id, data, attempt, scheduledAt, checkpoint],
      ['a', { order: 1234567890123456789n }, 1, new Date(START), undefined],
    );
  });

  it('a dependent job gets the result of its predecessor', async () => {
    await node().work('q', { run: ({ data, after }) => data ?? after[0]?.result });
    await create('export', { delay: undefined, manual: true });
    await create('report', { delay: undefined, after: ['export'] });
    await node().client.jobs.trigger('export', { payload: { rows: 7 } });
    await node().advance('1s');
    assert.equal((await finished('report')).attempts[0]?.response_excerpt, '{"rows":7}');
  });

  it('work continues while outcomes are unconfirmed, but only up to a limit', async (t) => {
    let refusals = 0;
    let isDown = true;
    const { url } = await proxy(t, node().url, ({ url }) =>
      isDown && url === '/leases/batch' ? { status: 500, detail: `refusal ${++refusals}` } : undefined,
    );
    await Promise.all([...'abcde'].map((id) => create(id)));
    const copies: LeasedJob[] = [];
    const worker = new ScheduledDb(url).work('q', { run: (job) => copies.push({ ...job }) }, { concurrency: 1 });
    await until('three jobs have run and reports were repeated', () => copies.length >= 3 && refusals > 4, Boolean);
    const started = copies.length;
    isDown = false;
    await Promise.all([...'abcde'].map(finished));
    await worker.stop();
    assert.deepEqual([started, copies.length, copies[0]?.signal.aborted], [3, 5, false]);
  });

  it('many jobs each run once, within the concurrency limit and with shared reports', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    await node().client.jobs.createMany(Array(200).fill({ delay: '0s', queue: 'q', handler: 'run' }));
    await node().advance('1s');
    const ids: string[] = [];
    let [running, most] = [0, 0];
    let release = () => {};
    const full = new Promise<void>((resolve) => (release = resolve));
    const run: Handler = async ({ id }) => {
      most = Math.max(most, ++running);
      if (ids.push(id) === 20) {
        release();
      }
      await full;
      running--;
    };
    const worker = new ScheduledDb(url).work('q', { run }, { concurrency: 20 });
    await until(
      '200 jobs have run',
      () => ids.length,
      (count) => count >= 200,
    );
    await worker.stop();
    assert.deepEqual([new Set(ids).size, ids.length, most], [200, 200, 20]);
    assert.equal(
      (
        await node()
          .client.jobs.list({ status: ['completed'] })
          .toArray()
      ).length,
      200,
    );
    assert.ok(exchanges.length < 200, `${exchanges.length} requests`);
  });

  it('a retry gets the last checkpoint, and a JobFailure controls the retry', async () => {
    const checkpoints: unknown[] = [];
    async function run(job: LeasedJob<unknown, { page: number }>) {
      checkpoints.push(job.checkpoint);
      const position = { page: 1 };
      void job.saveCheckpoint(position);
      position.page = job.attempt + 1;
      void job.saveCheckpoint(position);
      position.page = 99;
      await assert.rejects(job.saveCheckpoint('x'.repeat(5000) as never), /5002 bytes/);
      throw new JobFailure('not yet', job.attempt === 1 ? { retryAfter: '10m' } : { final: true, result: 7 });
    }
    await node().work('q', { run });
    await create('a');
    await until(
      'the job is retrying',
      () => node().client.jobs.get('a'),
      (job) => job.retrying,
    );
    await node().advance('9m');
    assert.equal(checkpoints.length, 1);
    await node().advance('1h');
    const { outcome, attempts } = await finished('a');
    assert.deepEqual(checkpoints, [undefined, { page: 2 }]);
    assert.deepEqual([outcome, attempts[1]?.error_message, attempts[1]?.response_excerpt], ['failed', 'not yet', '7']);
  });

  it('an attempt gets its outcome even if its result or failure is invalid', async () => {
    const errors: unknown[] = [];
    const handlers: Record<string, Handler> = {
      opaque: () => new Map(),
      huge: () => '😀'.repeat(1_000_000),
      vague: () => Promise.reject(new JobFailure('later', { retryAfter: 'soon' })),
      bare: () => Promise.reject(Object.create(null)),
    };
    await Promise.all(Object.keys(handlers).map((name) => create(name, { handler: name, retry: { max_attempts: 1 } })));
    await node().work('q', handlers, { onError: (error) => errors.push(error) });
    const outcomes = await Promise.all(Object.keys(handlers).map(async (id) => (await finished(id)).outcome));
    assert.deepEqual(outcomes, ['completed', 'completed', 'failed', 'failed']);
    await until('the worker has learned of the truncation', () => errors.length >= 3, Boolean);
    assert.equal(errors.length, 3);
    assert.match((await finished('vague')).attempts[0]?.error_message ?? '', /retryAfter "soon" was ignored/);
  });

  it('a rate limit holds the queue, and uses no attempt', async () => {
    const run: Handler = (job) => {
      if (job.attempt === 1) {
        throw new JobFailure('slow down', { rateLimited: true });
      }
    };
    await node().work('q', { run });
    await create('a', { retry: { max_attempts: 1 } });
    await until(
      'the queue is held',
      () => node().client.queues.get('q'),
      (queue) => queue.held_until !== undefined,
    );
    await node().advance('11m');
    assert.equal((await finished('a')).outcome, 'completed');
  });

  it('a rate limit is kept whatever its retryAfter is', async () => {
    const past = 'Wed, 21 Oct 2015 07:28:00 GMT';
    const soon = new Date(Date.now() + 90_000).toUTCString();
    const cases: [string | number, number, number][] = [
      ['2', 2, 2],
      [2000, 2, 2],
      ['1m30s', 90, 90],
      ['PT1M0.5S', 60.5, 60.5],
      [Number.NaN, 30, 30],
      ['soon', 30, 30],
      [soon, 60, 90],
      [past, 0, 0],
    ];
    const delays: number[] = [];
    for (const [index, [retryAfter]] of cases.entries()) {
      const queue = `limited-${index}`;
      const run: Handler = (job) => {
        if (job.attempt === 1) {
          throw new JobFailure('slow down', { rateLimited: true, retryAfter: retryAfter as string });
        }
      };
      await node().work(queue, { run });
      await create(queue, { queue, retry: { max_attempts: 1 } });
      await node().advance('0s');
      const { held_until } = await node().client.queues.get(queue);
      delays.push(held_until ? (Date.parse(held_until) - (await node().now()).getTime()) / 1000 : 0);
    }
    await node().advance('11m');
    for (const [index, [retryAfter, least, most]] of cases.entries()) {
      const delay = delays[index] ?? Number.NaN;
      assert.ok(delay >= least && delay <= most, `${retryAfter}: ${delay}`);
      assert.equal((await finished(`limited-${index}`)).outcome, 'completed');
    }
  });

  for (const concurrency of [1, 3]) {
    it(`with ${concurrency} slots, nothing starts after a rate limit, and the job keeps its place`, async () => {
      const started: string[] = [];
      const run: Handler = ({ id }) => {
        if (started.push(id) === 1) {
          throw new JobFailure('slow down', { rateLimited: true, retryAfter: '3s' });
        }
      };
      for (const id of 'abcd') {
        await create(id);
      }
      await node().work('q', { run }, { concurrency });
      await node().advance('2s');
      assert.deepEqual(started, ['a']);
      await node().advance('2s');
      assert.deepEqual(started, [...'aabcd']);
    });
  }

  it('progress is shown, and cancelling or deleting a job aborts its handler', async () => {
    const reasons: string[] = [];
    const run: Handler = (job) => {
      job.progress(0.5, 'half');
      return untilStopped(job).finally(() => reasons.push(job.signal.reason.reason));
    };
    await node().work('q', { run }, QUICK);
    await Promise.all([create('a'), create('b')]);
    await until(
      'both leases show their progress',
      () => Promise.all([lease('a'), lease('b')]),
      ([a, b]) => a?.message === 'half' && b?.progress === 0.5,
    );
    await node().client.jobs.cancel('a');
    assert.equal((await finished('a')).outcome, 'cancelled');
    await node().client.jobs.delete('b');
    await until(
      'both handlers are aborted',
      () => reasons,
      ({ length }) => length === 2,
    );
    assert.deepEqual(reasons, ['cancelled', 'lease_lost']);
  });

  it('a worker fails over, and lost responses cost no attempt', async (t) => {
    const losePoll = firstOnly('lose', ({ url }) => url.startsWith('/queues'));
    const loseReport = firstOnly('lose', ({ body }) => body.includes('complete'));
    const { url } = await proxy(t, node().url, (exchange) => losePoll(exchange) ?? loseReport(exchange));
    await create('a');
    await node().advance('1s');
    let runs = 0;
    const onError = t.mock.fn();
    const worker = new ScheduledDb({ url: [await closedUrl(), url] }).work('q', { run: () => runs++ }, { onError });
    const { attempts } = await finished('a');
    await worker.stop();
    assert.deepEqual([runs, attempts.length, onError.mock.callCount()], [1, 1, 0]);
  });

  it('stopping waits for running handlers, aborts those that take too long, and starts no more', async () => {
    await Promise.all([create('quick'), create('slow')]);
    const started: string[] = [];
    let finish = () => {};
    const run: Handler = (job) => {
      started.push(job.id);
      return job.id === 'slow' ? untilStopped(job) : new Promise<void>((resolve) => (finish = resolve));
    };
    const worker = await node().work('q', { run }, { shutdownTimeoutMs: 100 });
    await until(
      'two handlers have started',
      () => started,
      ({ length }) => length === 2,
    );
    const stopped = worker.stop();
    finish();
    await Promise.all([stopped, create('late')]);
    assert.equal((await execution('quick'))?.outcome, 'completed');
    assert.match((await execution('slow'))?.attempts[0]?.error_message ?? '', /shutdown/);
    assert.deepEqual([started.length, await lease('late')], [2, undefined]);
  });

  it('the methods of an instance are handlers, and a large number stays a number', async () => {
    class Doubler {
      factor = 2;
      run(job: LeasedJob<number>) {
        return job.data * this.factor;
      }
    }
    await node().work('q', new Doubler());
    await create('a', { payload: 1.8e18, work_timeout: '30d', retry: { max_attempts: 1 } });
    assert.equal(Number((await finished('a')).attempts[0]?.response_excerpt), 3.6e18);
    assert.throws(() => node().client.work('q', { run: undefined }), /"run" has the type undefined/);
    assert.throws(() => node().client.work('q', new Map() as never), /handlers is a Map/);
  });

  it('abandoned handlers are reported and bounded, even if onError rejects', async (t) => {
    const printed = t.mock.method(console, 'error', () => {});
    const hanging: (() => void)[] = [];
    const run: Handler = async ({ id }) => {
      if (id !== 'last') {
        await node().client.jobs.cancel(id);
        await new Promise<void>((resolve) => hanging.push(resolve));
      }
    };
    const onError = (error: unknown) => Promise.reject(error);
    const worker = await node().work('q', { run }, { ...QUICK, concurrency: 1, stopTimeoutMs: 1, onError });
    await Promise.all(Array.from({ length: 12 }, (_, index) => create(`job-${index}`)));
    await until('the worker is exhausted', () => worker.isExhausted && hanging.length === 12, Boolean);
    assert.equal(worker.abandonedHandlers.filter(({ reason }) => reason === 'cancelled').length, 12);
    assert.match(String(printed.mock.calls[0]?.arguments[1]), /HandlerAbandonedError/);
    await create('last');
    hanging.forEach((resolve) => resolve());
    assert.equal((await finished('last')).outcome, 'completed');
  });

  it('the backlog of a hanging job gets three handlers, and other jobs pass it in a few polls', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    await create('hang', { delay: undefined, manual: true, overlap_policy: 'allow', work_timeout: '1s' });
    await Promise.all(Array.from({ length: 90 }, () => node().client.jobs.trigger('hang')));
    await node().advance('1s');
    const others = ['a', 'b', 'c'];
    await Promise.all(others.map((id) => create(id)));
    const hanging: (() => void)[] = [];
    const run: Handler = ({ id }) => id === 'hang' && new Promise<void>((resolve) => hanging.push(resolve));
    const options = { concurrency: 2, stopTimeoutMs: 1, shutdownTimeoutMs: 0, onError: () => {} };
    const worker = new ScheduledDb(url).work('q', { run }, options);
    const attempts = (await Promise.all(others.map(finished))).map((each) => each.attempts.length);
    await worker.stop();
    hanging.forEach((resolve) => resolve());
    assert.deepEqual([hanging.length, attempts], [3, [1, 1, 1]]);
    const polls = exchanges.filter(({ body }) => body.includes('request_id')).length;
    assert.ok(polls < 25, `${polls} polls`);
  });

  it('a failed checkpoint that is not awaited is no unhandled rejection', async () => {
    const errors: string[] = [];
    const run: Handler = async (job) => {
      void job.saveCheckpoint('x'.repeat(5000));
      await once(job.signal, 'abort');
      void job.saveCheckpoint(1);
    };
    await node().work('q', { run }, { onError: (error) => errors.push((error as Error).name) });
    await create('a', { work_timeout: '1s' });
    await finished('a');
    assert.deepEqual(errors, ['RangeError', 'JobStoppedError']);
  });

  it('a checkpoint that cannot be sent does not outlast the work timeout', async (t) => {
    const outage = { status: 503, detail: 'down' };
    const { url } = await proxy(t, node().url, ({ body }) =>
      body.includes('checkpoint') && !error ? outage : undefined,
    );
    let error: unknown;
    const run: Handler = (job) =>
      job.saveCheckpoint(1).catch((thrown) => {
        error = thrown;
      });
    const worker = new ScheduledDb(url).work('q', { run }, { onError: () => {} });
    await create('a', { work_timeout: '1s' });
    await until('the checkpoint is rejected', () => error, Boolean);
    await worker.stop();
    assert.match(String(error), /work_timeout/);
  });

  it('reports are sent between handlers that block the event loop', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    await Promise.all([create('a'), create('b')]);
    await node().advance('1s');
    const reported: boolean[] = [];
    const run = async () => {
      await Promise.resolve();
      reported.push(exchanges.some(({ body }) => body.includes('complete')));
      block(100);
    };
    const worker = new ScheduledDb(url).work('q', { run });
    await Promise.all([finished('a'), finished('b')]);
    await worker.stop();
    assert.deepEqual(reported, [false, true]);
  });

  it('a second call of a running callback continues its handler', async (t) => {
    let [calls, runs, finish] = [0, 0, () => {}];
    const run = () => {
      runs++;
      return new Promise<void>((resolve) => (finish = resolve));
    };
    const webhook_url = await serve(t, async (request, response) => {
      void node().client.runCallback(new WebhookCall(await buffer(request), request.headers), run, {
        heartbeatIntervalMs: 60_000,
      });
      response.writeHead(++calls === 1 ? 502 : 202).end();
      if (calls === 2) {
        finish();
      }
    });
    await node().client.jobs.create({ id: 'a', delay: '0s', webhook_url, completion: 'callback' });
    await node().advance('10s');
    assert.deepEqual([(await finished('a')).outcome, calls, runs], ['completed', 2, 1]);
  });

  it('invalid names and options are rejected at once', () => {
    const { client } = node();
    assert.throws(() => client.work('q', { 'send mail': () => {} }), /"send mail" is not/);
    assert.throws(() => client.work('q', {}), /number of handlers is 0/);
    assert.throws(() => client.work('q', { run: () => {} }, { concurrency: 0 }), /concurrency is 0/);
    assert.throws(() => client.runCallback(new WebhookCall(Buffer.alloc(0), {}), () => {}), /has no lease/);
  });

  for (const webhook_body of ['envelope', 'raw'] as const) {
    it(`a callback with the body ${webhook_body} runs once per attempt and resumes from its checkpoint`, async (t) => {
      const seen: unknown[] = [];
      const run: Handler = async (job) => {
        seen.push([job.id, job.attempt, job.data, job.checkpoint]);
        await job.saveCheckpoint('é');
        assert.equal(job.attempt, 2);
      };
      const webhook_url = await serve(t, async (request, response) => {
        const call = new WebhookCall(await buffer(request), request.headers);
        void node().client.runCallback(call, run, QUICK);
        void node().client.runCallback(call, run, QUICK);
        response.writeHead(202).end();
      });
      const job = {
        id: 'a.b',
        delay: '0s',
        webhook_url,
        webhook_body,
        payload: { n: 1 },
        completion: 'callback',
      } as const;
      await node().client.jobs.create(job);
      await until(
        'the job is retrying',
        () => node().client.jobs.get('a.b'),
        (job) => job.retrying,
      );
      await node().advance('1s');
      assert.equal((await finished('a.b')).outcome, 'completed');
      assert.deepEqual(seen, [
        ['a.b', 1, { n: 1 }, undefined],
        ['a.b', 2, { n: 1 }, 'é'],
      ]);
    });
  }
});
