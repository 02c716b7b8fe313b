import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { summaryOf, traceOf } from '../src/error-text.js';
import { type JobRequest, type Middleware, ResultTooLargeError } from '../src/index.js';
import { closedUrl, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

const ONCE = { retry: { max_attempts: 1 } };
const QUIET = { onError: () => {} };

const node = suiteNode();
const create = (id: string, fields?: JobRequest) =>
  node().client.jobs.create({ id, delay: '0s', queue: 'q', handler: 'run', ...fields });

async function execution(job_id: string) {
  const [first] = await node().client.jobs.executions(job_id).toArray();
  return node().client.executions.get({ job_id, scheduled_at: first?.scheduled_at ?? 'none' });
}

describe('observing handlers', () => {
  it('a failure keeps its causes, stack and the end of its log', async () => {
    const url = await closedUrl();
    await node().work(
      'q',
      {
        async run(job) {
          for (let page = 1; page <= 20_000; page++) {
            job.log('page %d', page);
          }
          await fetch(url);
        },
      },
      QUIET,
    );
    await create('a', ONCE);
    await node().advance('1s');
    const [attempt] = (await execution('a')).attempts;
    assert.match(attempt?.error_message ?? '', /^TypeError: fetch failed; caused by connect ECONNREFUSED/);
    assert.match(attempt?.stack_trace?.join('\n') ?? '', /handlers\.test.*\nCaused by: Error: connect/s);
    assert.equal(attempt?.log?.at(-1), 'page 20000');
  });

  it('the root of any chain survives within the limits', () => {
    let error: Error = new AggregateError([new RangeError('root')]);
    for (let depth = 0; depth < 60; depth++) {
      error = new Error('😀\n'.repeat(3000), { cause: error });
      assert.ok(Buffer.byteLength(traceOf(error, 8192)) <= 8192 && Buffer.byteLength(summaryOf(error)) <= 1024);
      assert.match(traceOf(error, 8192), /Caused by: RangeError: root/);
      assert.match(summaryOf(error), /^.*RangeError: root$/);
    }
    assert.equal(summaryOf(Object.assign(error, { message: 'cycle', cause: error })), 'cycle');
  });

  it('a result is intact, or is reported and cannot be read', async () => {
    const errors: unknown[] = [];
    await node().work(
      'q',
      { run: ({ data, after }) => (data ? ['x'.repeat(Number(data))] : after[0]?.result) },
      { onError: (error) => errors.push(error) },
    );
    for (const size of [65_532, 65_533, 2_000_000]) {
      await create(`a${size}`, { payload: size });
      await create(`b${size}`, { after: [`a${size}`], ...ONCE });
    }
    await node().advance('1s');
    assert.deepEqual((await execution('b65532')).result, ['x'.repeat(65_532)]);
    for (const size of [65_533, 2_000_000]) {
      const large = await execution(`a${size}`);
      assert.equal({ ...large }.outcome, 'completed');
      assert.throws(() => large.result, ResultTooLargeError);
      assert.equal((await execution(`b${size}`)).outcome, 'failed');
    }
    assert.equal(errors.filter((error) => error instanceof ResultTooLargeError).length, 4);
  });

  it('middleware runs in order without losing outcomes, and listeners cannot affect them', async () => {
    const seen: string[] = [];
    const middleware: Middleware[] = [
      async (job, next) => {
        job.log('outer', job.handler);
        await next();
      },
      (job, next) => {
        job.log('forgets to wait');
        void next();
      },
    ];
    const worker = await node().work(
      'q',
      { run: ({ attempt }) => (attempt === 1 ? assert.fail('no') : 7) },
      { middleware, ...QUIET },
    );
    worker.on('started', () => Promise.reject(new Error('broken listener')));
    worker.on('failed', (job) => seen.push(`failed ${job.attempt}`));
    worker.on('completed', (_, result) => seen.push(`completed ${result}`));
    await create('a');
    await node().advance('1h');
    await until('both events are emitted', () => seen.length === 2, Boolean);
    assert.deepEqual(seen, ['failed 1', 'completed 7']);
    assert.deepEqual((await execution('a')).attempts[1]?.log, ['outer run', 'forgets to wait']);
  });
});
