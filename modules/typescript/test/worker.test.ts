import assert from 'node:assert/strict';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { describe, it } from 'node:test';
import { type Handler, JobFailure, type JobRequest, type LeasedJob, ScheduledDb, WebhookCall } from '../src/index.js';
import { closedUrl, firstOnly, proxy, START, serve, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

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

  it('many jobs each run once, within the concurrency limit and with shared reports', async (t) => {
    const { url, exchanges } = await proxy(t, node().url);
    await node().client.jobs.createMany(Array(200).fill({ delay: '0s', queue: 'q', handler: 'run' }));
    await node().advance('1s');
    const ids: string[] = [];
    let [running, most] = [0, 0];
    const run: Handler = async ({ id }) => {
      most = Math.max(most, ++running);
      await Promise.resolve(ids.push(id));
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
    assert.equal(errors.length, 3);
  });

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
