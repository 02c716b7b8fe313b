// Checks that every pass of a resumable job takes the same path. To try more generated handlers, set REPLAY_SEEDS to
// their number, and REPLAY_FIRST_SEED to the first.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { describe, it } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import {
  defineTask,
  type Handler,
  JobFailedError,
  JobFailure,
  type JobRequest,
  type LeasedJob,
  type Middleware,
  ScheduledDb,
  type WorkerOptions,
} from '../src/index.js';
import { lostParts } from '../src/replay/stored-errors.js';
import { clampedDuration } from '../src/replay/wait-durations.js';
import { type Runtime, randomHandler, randomOf, runWithPlainPromises } from './support/random-handlers.js';
import { proxy, START, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

const QUIET = { onError: () => {} };
const node = suiteNode();
const echo = defineTask<string, string>({ name: 'echo', queue: 'q' });
const create = (id: string, fields?: JobRequest) =>
  node().client.jobs.create({ id, delay: '0s', queue: 'q', handler: 'run', ...fields });
const execution = (job_id = 'a') => node().client.executions.get({ job_id, scheduled_at: START });
const minutes = async () => Math.round(((await node().now()).getTime() - Date.parse(START)) / 60_000);

/** Runs one job for a time, and returns its execution. */
async function run(handler: Handler, duration: string, options?: WorkerOptions) {
  await node().work('q', { run: handler, echo: ({ data }) => data }, { ...QUIET, ...options });
  await create('a');
  await node().advance(duration);
  return execution();
}

/** Returns a promise and the function that resolves it. */
function gate(): [Promise<void>, () => void] {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return [opened, open];
}

class Declined extends Error {
  constructor(readonly status: number) {
    super('declined');
  }

  get isFinal(): boolean {
    return this.status === 402;
  }
}

describe('concurrent calls', () => {
  it('generated handlers have the effects of plain promises, with and without crashes', async (t) => {
    const first = Number(process.env.REPLAY_FIRST_SEED ?? 0);
    const seeds = Array.from({ length: Number(process.env.REPLAY_SEEDS ?? 4) }, (_, index) => first + index);
    const effects = new Map<string, string[]>();
    const random = randomOf(first);
    let crashes = 0;
    const handler = (job: LeasedJob<number>) => {
      const runtime: Runtime = {
        step: (name, work) => job.step(name, work),
        sleep: (name, seconds) => job.sleep(name, `${seconds}s`),
        call: (name, seconds) => job.call(name, echo, name, { delay: `${seconds}s` }),
        async event(name, seconds, timeout) {
          const sender = { delay: `${seconds}s`, handler: 'send', payload: [job.id, name] };
          await job.step(`ask ${name}`, () => create(`${job.id}-${name}`, sender).then(() => {}));
          return (await job.waitForEvent(name, { timeout: `${timeout}s` })).value;
        },
        effect: (text) => void effects.set(job.id, [...(effects.get(job.id) ?? []), text]),
      };
      return randomHandler(job.data)(runtime);
    };
    const send = ({ data: [id, name] }: LeasedJob<[string, string]>) =>
      node()
        .client.jobs.sendEvent(id, name, name)
        .catch(() => {});
    // A worker that dies after a pass has stored its steps, but the server never learns of its waits or its result.
    const { url } = await proxy(t, node().url, (request) => {
      const crash = (report: { action: string; token: string }) =>
        ['suspend', 'complete'].includes(report.action) && random(3) === 0 && ++crashes
          ? { token: report.token, action: 'fail', error: 'crash' }
          : report;
      const reports = request.url === '/leases/batch' && JSON.parse(request.body).reports.map(crash);
      return reports ? { send: JSON.stringify({ reports }) } : undefined;
    });
    const errors: unknown[] = [];
    const results = new Map<string, unknown>();
    const options = { concurrency: 100, onError: (error: unknown) => errors.push(error) };
    const crashing = new ScheduledDb(url).work('q', { crashing: handler }, options);
    await crashing.ready;
    const steady = await node().work('q', { steady: handler, send, echo: ({ data }) => data }, options);
    for (const worker of [crashing, steady]) {
      worker.on('completed', ({ id }, result) => results.set(id, JSON.parse(JSON.stringify(result ?? null))));
    }
    const retry = { max_attempts: 50, initial_backoff: '10ms', max_backoff: '10ms' };
    const jobs = seeds.flatMap((seed) =>
      ['steady', 'crashing'].map((name) => [`${name}-${seed}`, name, seed] as const),
    );
    await Promise.all(jobs.map(([id, handler, payload]) => create(id, { handler, payload, retry })));
    await node()
      .advance('3d', { maxCalls: 1000 * seeds.length })
      .finally(() => crashing.stop());
    assert.deepEqual(errors, []);
    for (const [id, , seed] of jobs) {
      const actual = { id, result: results.get(id), effects: effects.get(id)?.sort() };
      const expected = await runWithPlainPromises(randomHandler(seed));
      assert.deepEqual(actual, { id, result: expected.result, effects: expected.effects });
    }
    assert.ok(crashes > seeds.length, `crashes: ${crashes}`);
  });

  it('a sleep wins against a running step, and loses against a quick one', async () => {
    const done = await run(async (job) => {
      const [limitPassed, pass] = gate();
      const first = await Promise.race([
        job.step('slow', () => limitPassed.then(() => 'slow')),
        job.sleep('limit', 0).then(() => 'limit'),
      ]).finally(pass);
      const second = await Promise.race([job.sleep('limit', '1h').then(String), job.step('quick', () => 'quick')]);
      const third = await Promise.race([job.sleep('limit', '1h'), job.step('quick', () => 'again')]);
      await job.sleep('rest', '1m');
      return [first, second, third];
    }, '2m');
    assert.deepEqual(done.result, ['limit', 'quick', 'again']);
  });

  it('an event ends its wait while a step is running', async () => {
    const done = await run(async (job) => {
      const [received, receive] = gate();
      const sending = job.step('send', () =>
        node()
          .client.jobs.sendEvent('a', 'go', 7)
          .then(() => received),
      );
      const event = await job.waitForEvent('go', { timeout: '1h' }).finally(receive);
      await sending;
      return event;
    }, '1s');
    assert.deepEqual(done.result, { timedOut: false, value: 7 });
  });

  it('a wait that has lost a race, or is not awaited yet, does not interrupt other work', async () => {
    const done = await run(async (job) => {
      const later = job.sleep('later', '1m');
      await pause(20);
      const branch = async () => void (await job.sleep('indirect', '1d'));
      await Promise.race([job.sleep('direct', '1d'), branch(), job.step('quick', () => 1)]);
      await pause(20);
      const at = await job.step('time', minutes);
      await later;
      return at;
    }, '2m');
    assert.equal(done.result, 0);
  });

  it('branches that read outside steps still wait in parallel', async () => {
    const branch = async (job: LeasedJob, index: number) => {
      await pause(20 * index);
      await job.sleep(`rest ${index}`, '10m');
    };
    const done = await run((job) => Promise.all([0, 1, 2].map((index) => branch(job, index))), '11m');
    assert.equal(done.outcome, 'completed');
  });

  it('all finally blocks run in each pass, and no step starts in them', async () => {
    const seen: string[] = [];
    const branch = async (job: LeasedJob, name: string, duration: string) => {
      try {
        await job.sleep(name, duration);
      } finally {
        seen.push(`${name} ${job.suspended}`);
        await job.step(`after ${name}`, () => seen.push(`after ${name}`));
      }
    };
    await run((job) => Promise.race([branch(job, 'a', '2h'), branch(job, 'b', '1h')]), '1h');
    assert.deepEqual(seen, ['a true', 'b true', 'b false', 'after b', 'a true']);
  });

  it('a function that is awaited late cannot end the process, but other rejections still do', async () => {
    const script = `
      import { ScheduledDb } from ${JSON.stringify(new URL('../src/index.js', import.meta.url))};
      process.argv[1] && process.on('unhandledRejection', (error) => { throw error; });
      let runs = 0;
      const convert = async (job, name) => {
        try {
          await job.step(name, () => (name === 'audio' && runs++ === 0 ? Promise.reject('busy') : 1));
          return (await job.children(name + ' parts', [{ key: 1, handler: 'part' }])).completed;
        } catch (error) {
          throw new Error('wrapped without a cause');
        }
      };
      const run = async (job) => {
        const [video, audio] = [convert(job, 'video'), convert(job, 'audio')];
        return (await video) + (await audio);
      };
      new ScheduledDb('${node().url}').work('q', { run, part() {} }, { onError() {} }).on('completed', (job, result) => {
        job.handler === 'run' && Promise.reject(new Error('unrelated after ' + result));
      });`;
    for (const [id, ...listener] of [['a'], ['b', 'with a fatal listener']] as const) {
      await create(id, { retry: { initial_backoff: '10ms' } });
      let stderr = '';
      const args = ['--input-type=module', '--eval', script, ...listener];
      promisify(execFile)(process.execPath, args, { timeout: 60_000 }).catch((error) => {
        stderr = error.stderr;
      });
      const advanced = () =>
        node()
          .advance('1s')
          .then(() => stderr);
      assert.match(await until('the process exits', advanced, Boolean), /^Error: unrelated after 2$/m);
    }
  });
});

describe('caught failures', () => {
  it('match the same clause in every pass', async () => {
    const seen: unknown[] = [];
    const thrown = [new Declined(402), new RangeError('far'), 'text', new DOMException('late', 'TimeoutError')];
    await run(async (job) => {
      for (const [index, each] of thrown.entries()) {
        await job
          .step(`fail ${index}`, () => Promise.reject(each))
          .catch((error) => {
            const type = error.constructor.name;
            const types = [Declined, RangeError, DOMException, JobFailure].filter((type) => error instanceof type);
            seen.push([types.map(({ name }) => name), error.isFinal, String(error), type]);
          });
      }
      await job.sleep('rest', '1m');
    }, '2m');
    assert.deepEqual(seen[0], [['Declined'], true, 'Error: declined', 'Declined']);
    assert.deepEqual(seen.slice(thrown.length), seen.slice(0, thrown.length));
    assert.ok(!Object.hasOwn(Error, Symbol.hasInstance));
  });

  it('keep nested data, but nothing that usually holds credentials', async () => {
    const response = { status: 503, data: { code: 'busy', errors: [{ field: 'a' }], next: null } };
    const secrets = { headers: { authorization: 'secret' }, config: { data: 'secret' }, user: { apiKey: 'secret' } };
    const error = Object.assign(new Error('no'), { response }, secrets);
    const waiting = await run(async (job) => {
      await job.step('a', () => Promise.reject(error)).catch(() => job.sleep('rest', '1h'));
    }, '1s');
    const [stored] = await node().client.executions.steps(waiting);
    assert.deepEqual(Object(stored?.result).fields, { response });
    assert.deepEqual(lostParts(error), ['the field headers', 'the field config', 'the field user']);
  });

  it('can be retried after a sleep, with the same idempotency key', async () => {
    const keys: string[] = [];
    const done = await run(async (job) => {
      for (let tries = 1; ; tries++) {
        try {
          await job.step('charge', ({ idempotencyKey }) => assert.equal(keys.push(idempotencyKey), 3));
          await job.step('charge', ({ idempotencyKey }) => keys.push(idempotencyKey));
          return tries;
        } catch {
          await job.sleep('backoff', '1m');
        }
      }
    }, '5m');
    assert.deepEqual([done.result, keys.map((key) => keys.indexOf(key))], [3, [0, 0, 0, 3]]);
  });

  it('are replayed in the form that release 1.2 stored', async () => {
    await create('a');
    await node().advance('0s');
    const db = node().client;
    const poll = { body: { handlers: ['run'], resumable: true } };
    const { leases } = await db.request<{ leases: [{ token: string }] }>('POST', '/queues/q/leases', poll);
    const report = (action: string, body: object) =>
      db.request('POST', `/leases/${leases[0].token}/${action}`, { body });
    await report('step', { name: 'charge', failure: true, result: { name: 'Error', message: 'no', code: 402 } });
    await report('suspend', { name: 'rest', delay: '1m' });
    const handler: Handler = async (job) => {
      const charge = () => job.step('charge', () => 'paid').catch((error) => error.code);
      return [await charge(), await charge(), await job.sleep('rest', '1m'), await charge()];
    };
    await node().work('q', { run: handler });
    await node().advance('2m');
    assert.deepEqual((await execution()).result, [402, 402, null, 'paid']);
  });
});

describe('a caught failure that a step follows', () => {
  /** Returns a step that fails the first time, and one that doesn't. */
  const stepsOf = (job: LeasedJob, seen: string[]) => ({
    flaky: (name: string) =>
      job.step(name, () => {
        const isRetry = seen.some((each) => each.startsWith(name));
        seen.push(`${name} ${job.attempt}`);
        assert.ok(isRetry);
      }),
    steady: (name: string) => job.step(name, () => void seen.push(`${name} ${job.attempt}`)),
  });
  type Steps = ReturnType<typeof stepsOf>;
  const cases: Record<string, [(steps: Steps, job: LeasedJob) => Promise<unknown>, string]> = {
    'stays when a later step fails': [
      ({ flaky, steady }) => flaky('a').catch(() => steady('b').then(() => flaky('c'))),
      'a 1, b 1, c 1, c 2',
    ],
    'stays when other code fails once': [
      ({ flaky, steady }, job) => flaky('a').catch(() => steady('b').then(() => assert.equal(job.attempt, 2))),
      'a 1, b 1',
    ],
    'is retried when it is rethrown': [({ flaky, steady }) => flaky('a').finally(() => steady('b')), 'a 1, b 1, a 2'],
    'is retried in the next attempt when another error replaces it': [
      ({ flaky, steady }) => flaky('a').catch(() => steady('b').then(() => assert.fail('1 item failed'))),
      'a 1, b 1, a 2',
    ],
    'is retried after a snooze': [
      ({ flaky, steady }, job) => flaky('a').catch(() => steady('b').then(() => job.snooze('1s'))),
      'a 1, b 1, a 1',
    ],
  };
  for (const [rule, [handler, expected]] of Object.entries(cases)) {
    it(rule, async (t) => {
      const [seen, warnings]: [string[], string[]] = [[], []];
      const db = new ScheduledDb({ url: node().url, onWarning: (message) => warnings.push(message) });
      const worker = db.work('q', { run: (job) => handler(stepsOf(job, seen), job) }, QUIET);
      t.after(() => worker.stop());
      await worker.ready;
      await create('a');
      await node().advance('1h');
      await worker.stop();
      assert.deepEqual([seen.join(', '), (await execution()).outcome], [expected, 'completed']);
      assert.equal(/"a" will run again.*tryStep/.test(warnings.join()), rule.startsWith('is retried'));
    });
  }

  it('is retried only by a redelivery after a final failure, even in a later attempt', async () => {
    const seen: string[] = [];
    const done = await run(async (job) => {
      const { flaky, steady } = stepsOf(job, seen);
      await flaky('a').catch(async (cause) => {
        await steady('b').then(() => flaky('c'));
        throw new JobFailure('undone', { final: true, cause });
      });
    }, '1h');
    assert.deepEqual([seen.join(', '), done.outcome], ['a 1, b 1, c 1, c 2', 'failed']);
    assert.match(String(done.attempts.at(-1)?.log), /redeliver with restart/);
    await node().client.executions.redeliver(done);
    await node().advance('1s');
    assert.equal((await execution()).outcome, 'completed');
  });
});

describe('careless handlers', () => {
  it('a loop that catches its suspension still sleeps', async () => {
    let [checks, caught] = [0, 0];
    const done = await run(async (job) => {
      while (caught < 10_000) {
        try {
          if (await job.step('check', () => ++checks === 3)) return 'ready';
          await job.sleep('wait', '1h');
        } catch {
          caught++;
        }
      }
      return 'spinning';
    }, '3h');
    assert.deepEqual([done.result, checks, caught < 200], ['ready', 3, true]);
  });

  it('branches that forEach starts run to their end', async () => {
    const seen: number[] = [];
    const done = await run((job) => {
      [1, 2].forEach(async (each) => {
        await job.sleep(`rest ${each}`, `${each}m`);
        await job.step(`mail ${each}`, async () => seen.push(await minutes()));
      });
    }, '3m');
    assert.deepEqual([done.outcome, seen], ['completed', [1, 2]]);
  });

  it('a branch that is dropped later is logged', async () => {
    const done = await run(async (job) => {
      void (async () => await job.sleep('rest', '1h'))();
      await job.step('last', () => 1);
    }, '1s');
    assert.match(String(done.attempts[0]?.log), /sleep\("rest"\), so that branch is dropped/);
  });

  for (const sleeps of [false, true]) {
    it(`the name of a nested step cannot be used again ${sleeps ? 'in a later' : 'in the same'} pass`, async () => {
      const done = await run(async (job) => {
        const mail = () => job.step('mail', () => 1);
        await job.step('outer', () => job.step('middle', mail));
        await (sleeps && job.sleep('rest', '1m'));
        await mail();
      }, '2m');
      assert.deepEqual([done.outcome, done.attempts.length], ['failed', 1]);
      assert.match(done.attempts[0]?.error_message ?? '', /"mail" is inside the step .* used twice/);
    });
  }
});

describe('promises whose results can differ between passes', () => {
  /** Starts a step that runs until the handler has made its next call. */
  const slowly = (job: LeasedJob, combine: (slow: Promise<unknown>, next: () => Promise<unknown>) => unknown) => {
    const [opened, open] = gate();
    return combine(
      job.step('slow', () => opened),
      () => job.step('next', open),
    );
  };
  const settle = (job: LeasedJob) => Promise.allSettled([job.sleep('a', '1m'), job.step('b', () => 1)]);
  const cases: Record<string, [Handler, RegExp]> = {
    'a step that beats another does not warn': [
      (job) =>
        slowly(job, (slow, next) => Promise.race([slow, job.step('quick', () => 1)]).then(() => pause(20).then(next))),
      /^$/,
    ],
    'a timer in a parallel branch does not': [
      (job) => slowly(job, (slow, next) => Promise.all([slow, pause(20).then(next)])),
      /^$/,
    ],
    'allSettled with a pending wait warns': [
      (job) => settle(job),
      /^The handler "run" continues after Promise.allSettled/,
    ],
    'allSettled with a check of job.suspended does not': [(job) => settle(job).then(() => job.suspended), /^$/],
  };
  for (const [rule, [handler, expected]] of Object.entries(cases)) {
    it(rule, async (t) => {
      const warnings: string[] = [];
      const db = new ScheduledDb({ url: node().url, onWarning: (message) => warnings.push(message) });
      const worker = db.work([defineTask<void, unknown>({ name: 'run', queue: 'q' }).handler(handler)], QUIET);
      t.after(() => worker.stop());
      await worker.ready;
      await create('a');
      await node().advance('2m');
      await worker.stop();
      assert.equal((await execution()).outcome, 'completed');
      assert.match(warnings.join(), expected);
    });
  }
});

describe('names and durations', () => {
  it('middleware that runs the handler again does not repeat its steps', async () => {
    const seen: string[] = [];
    const again: Middleware = (_, next) => next().catch(next);
    const handler: Handler = async (job) => {
      await job.step('a', () => seen.push('a'));
      await job.step('b', () => assert.equal(seen.push('b'), 3));
    };
    assert.equal((await run(handler, '1s', { middleware: [again] })).outcome, 'completed');
    assert.deepEqual(seen, ['a', 'b', 'b']);
  });

  it('computed durations are rounded up and clamped', async () => {
    const given = ['333.3333ms', '-5ms', 1500, '1.1s', '1e-7s', '0.5d', 'PT-2S', 'PT0.5H', '1h30m', '5M', NaN];
    assert.deepEqual(
      given.map((duration) => clampedDuration(duration, 0)),
      ['PT0.334S', 'PT0S', 'PT1.5S', 'PT1.1S', 'PT0.001S', 'PT43200S', 'PT0S', 'PT1800S', '1h30m', '5M', 'NaN'],
    );
    let passes = 0;
    const done = await run(async (job) => {
      await (passes++ === 0 ? job.snooze('500ms') : job.sleep('past', '-5ms'));
      await job.waitForEvent('never', { timeout: -1 });
      return job.call('child', echo, 'done', { delay: -5, timeout: '0.5h' });
    }, '1m');
    assert.equal(done.result, 'done');
  });
});

describe('calls and events', () => {
  it("a call throws its child's error, which fails the parent without a retry", async () => {
    const seen: unknown[] = [];
    const handler: Handler = async (job) => {
      await job.call('pay', echo, 'card').catch((error: JobFailedError) => {
        if (job.suspended) throw error;
        seen.push([error instanceof JobFailedError, error.outcome, error.result]);
        throw error;
      });
    };
    const decline = () => Promise.reject(new JobFailure('declined', { final: true, result: 402 }));
    await node().work('q', { run: handler, echo: decline });
    await create('a');
    await node().advance('1h');
    const { outcome, attempts } = await execution();
    assert.deepEqual([outcome, attempts.length, seen], ['failed', 1, [[true, 'failed', 402]]]);
    assert.match(attempts[0]?.error_message ?? '', /^the call "pay" failed: .*declined$/);
  });

  it('a handle sends an event, whose first value wins', async () => {
    const ask = defineTask<void, unknown>({ name: 'ask', queue: 'q' });
    await node().work([ask.handler((job) => job.waitForEvent('answer', { timeout: '3d' }))]);
    const { sendEvent, result } = await node().client.enqueue(ask);
    await node().advance('1d');
    assert.equal((await sendEvent('answer', 2 ** 60)).applied, true);
    assert.equal((await sendEvent('answer', 'no')).applied, false);
    assert.deepEqual(await result(), { timedOut: false, value: 2 ** 60 });
  });
});

describe('long jobs', () => {
  it('a stopping worker continues with the next step, and a failure that was in flight is still retried', async () => {
    const seen: string[] = [];
    const [stopping, stop] = gate();
    const handler: Handler = async (job) => {
      try {
        await job.step('work', async () => {
          seen.push(`work ${job.attempt}`);
          await stopping;
          assert.equal(job.attempt, 2);
        });
      } finally {
        await job.step('clean up', () => seen.push(`clean up ${job.attempt}`));
      }
    };
    const first = await node().work('q', { run: handler }, { shutdownTimeoutMs: 60_000, ...QUIET });
    await create('a');
    await until('the step runs', () => seen.length, Boolean);
    await Promise.all([first.stop(), stop()]);
    assert.deepEqual(seen, ['work 1', 'clean up 1']);
    await node().work('q', { run: handler }, QUIET);
    await node().advance('1h');
    assert.deepEqual([seen, (await execution()).outcome], [['work 1', 'clean up 1', 'work 2'], 'completed']);
  });

  it('the success of the step that failed ends the last attempt', async () => {
    const seen: boolean[] = [];
    const handler: Handler = async (job) => {
      await job.step(`note ${job.attempt}`, () => 1);
      seen.push(job.isLastAttempt);
      await job.step('a', () => assert.equal(job.attempt, 2));
      seen.push(job.isLastAttempt);
    };
    await node().work('q', { run: handler }, QUIET);
    await create('a', { retry: { max_attempts: 2 } });
    await node().advance('1h');
    assert.deepEqual(seen, [false, true, false]);
  });

  it('a handler sees the key and the priority of its job', async () => {
    const seen: string[] = [];
    await node().work('q', { run: (job) => void seen.push(`${job.concurrencyKey} ${job.priority}`) }, QUIET);
    await create('a', { concurrency_key: 'k', priority: 7 });
    await node().advance('1m');
    assert.deepEqual(seen, ['k 7']);
  });

  it('a rate limit can hold all keys of a fair queue', async () => {
    const seen: string[] = [];
    await node().client.queues.put('q', { order: 'fair' });
    const limited = { rateLimited: true, retryAfter: '10m' };
    const handler: Handler = ({ id }) => {
      seen.push(id);
      throw new JobFailure('quota', { ...limited, wholeQueue: id === 'b' });
    };
    await node().work('q', { run: handler });
    for (const id of ['a', 'b', 'c']) {
      await create(id, { concurrency_key: id });
      await node().advance('1s');
    }
    assert.deepEqual(seen, ['a', 'b']);
  });
});
