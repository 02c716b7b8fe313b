// Runs ordinary workflows against the real server: sagas, races with reads, reminders and loops.
import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import { setTimeout as read } from 'node:timers/promises';
import { JobFailure, type JobRequest, type LeasedJob, ScheduledDb } from '../src/index.js';
import { START, suiteNode } from './support/servers.js';
import { until } from './support/until.js';

type Workflow = (job: LeasedJob, act: (name: string, succeeds?: boolean) => Promise<unknown>) => unknown;

const node = suiteNode();
const execution = () => node().client.executions.get({ job_id: '0', scheduled_at: START });

/** Starts a worker and jobs with the IDs 0, 1 and so on. */
async function start(test: TestContext, workflow: Workflow, jobs = 1, fields?: JobRequest) {
  const [effects, warnings]: [string[], string[]] = [[], []];
  const run = (job: LeasedJob) =>
    workflow(job, (name, succeeds = true) =>
      job.step(name, () => (effects.push(name) && succeeds) || Promise.reject(new Error('unavailable'))),
    );
  const db = new ScheduledDb({ url: node().url, onWarning: (message) => warnings.push(message) });
  const worker = db.work('q', { run }, { onError() {} });
  test.after(() => worker.stop());
  await worker.ready;
  const ids = Array.from({ length: jobs }, (_, index) => String(index));
  await Promise.all(ids.map((id) => db.jobs.create({ id, delay: '0s', queue: 'q', handler: 'run', ...fields })));
  const send = (event: string) => Promise.all(ids.map((id) => db.jobs.sendEvent(id, event, true)));
  return { effects, warnings, worker, send };
}

describe('undoing work', () => {
  it('an error that is rethrown in the last attempt is final', async (t) => {
    const saga: Workflow = async (job, act) => {
      await act('charge', job.attempt > 3).catch(async (error) => {
        await (job.isLastAttempt && act('release'));
        throw error;
      });
      await act('ship');
    };
    const { effects, warnings } = await start(t, saga, 1, { retry: { max_attempts: 3 } });
    await node().advance('1d');
    assert.deepEqual(
      [effects.join(), (await execution()).outcome, warnings],
      ['charge,charge,charge,release', 'failed', []],
    );
  });

  it('an undo that fails does not lead back to the forward path', async (t) => {
    const { effects } = await start(t, (job, act) =>
      act('flight', job.attempt > 1).catch(async (cause) => {
        await act('cancel', job.attempt > 1);
        throw new JobFailure('no flight', { final: true, cause });
      }),
    );
    await node().advance('1d');
    assert.deepEqual([effects.join(), (await execution()).outcome], ['flight,cancel,cancel', 'failed']);
  });

  it('a shutdown runs no error path', async (t) => {
    let isStopping = false;
    const errors: unknown[] = [];
    const { effects, worker } = await start(t, (job, act) =>
      act('reserve')
        .then(() => job.step('charge', () => until('the worker stops', () => isStopping, Boolean)))
        .then(() => act('ship'))
        .catch((error) => errors.push(error)),
    );
    await until('the job runs', () => effects.length, Boolean);
    isStopping = true;
    await worker.stop();
    assert.deepEqual([effects, errors], [['reserve', 'ship'], []]);
  });
});

describe('the retry budget', () => {
  it('is not reset by a step that is named after the attempt', async (t) => {
    const workflow: Workflow = (job, act) => act(`log ${job.attempt}`).then(() => act('charge', job.attempt > 5));
    await start(t, workflow, 1, { retry: { max_attempts: 3 } });
    await node().advance('1d');
    assert.equal((await execution()).attempts.length, 3);
  });

  it('lasts for 30 steps that each fail once, even if the handler logs isLastAttempt', async (t) => {
    const workflow: Workflow = async (job, act) => {
      job.log(job.isLastAttempt);
      for (let index = 1; index <= 30; index++) {
        await act(`item ${index}`, job.attempt > index);
      }
    };
    const { warnings } = await start(t, workflow, 1, { retry: { max_attempts: 2 } });
    await node().advance('1d');
    assert.deepEqual([(await execution()).outcome, warnings], ['completed', []]);
  });
});

describe('work outside steps', () => {
  for (const change of ['read', 'new step']) {
    it(`a late payment does not win after a ${change}`, async (t) => {
      let isDeployed = false;
      const order: Workflow = async (job, act) => {
        const paid = job.waitForEvent('paid', { timeout: '7d' });
        await (change === 'read' ? read(20) : isDeployed && job.step('audit', () => read(20)));
        await act((await Promise.race([paid, job.sleep('limit', '5s')])) ? 'ship' : 'cancel');
        await job.sleep('follow-up', '45s');
      };
      const { effects, warnings, send } = await start(t, order, 8);
      await node().advance('10s');
      isDeployed = true;
      await send('paid');
      await node().advance('1m');
      assert.deepEqual([effects, warnings, (await execution()).outcome], [Array(8).fill('cancel'), [], 'completed']);
    });
  }

  it('a timely payment wins despite reads in its branch', async (t) => {
    let isSlow = false;
    const order: Workflow = async (job, act) => {
      const payment = async () => {
        await (isSlow && read(100));
        await job.waitForEvent('paid', { timeout: '7d' });
        return read(20, 'ship');
      };
      await act((await Promise.race([payment(), job.sleep('limit', '1h')])) ?? 'cancel');
      await job.sleep('follow-up', '1d');
    };
    const { effects, send } = await start(t, order, 24);
    await node().advance('1m');
    await send('paid');
    await node().advance('1m');
    assert.equal(effects.length, 24);
    isSlow = true;
    await node().advance('2d');
    assert.deepEqual(effects, Array(24).fill('ship'));
  });

  it('a warm worker strands no branch', async (t) => {
    const workflow: Workflow = (job, act) => {
      const ask = async () => {
        await job.sleep('day', '1d');
        await (job.id === '11' && read(1200));
        await act('ask');
      };
      return Promise.all([job.waitForEvent('answer', { timeout: '30d' }), ask()]);
    };
    const { effects, warnings } = await start(t, workflow, 12);
    await node().advance('2d');
    assert.deepEqual([effects.length, warnings], [12, []]);
  });

  it('a call after the suspension wakes the execution', async (t) => {
    let isSuspended = false;
    const { effects, warnings } = await start(t, async (job, act) => {
      const asking = until('the job waits', () => isSuspended, Boolean).then(() => act('ask'));
      await job.waitForEvent('answer', { timeout: '3d' });
      await asking;
    });
    await node().advance('1s');
    isSuspended = true;
    await until('the step runs', () => effects.length, Boolean);
    assert.deepEqual([effects, warnings], [['ask'], []]);
  });
});

describe('loops', () => {
  it('a wait for an event can be repeated after its timeout', async (t) => {
    const { effects, send } = await start(t, async (job, act) => {
      while ((await job.waitForEvent('ok', { timeout: '1d' })).timedOut) {
        await act('remind');
      }
    });
    await node().advance('60h');
    await send('ok');
    await node().advance('1s');
    assert.deepEqual([effects, (await execution()).outcome], [['remind', 'remind'], 'completed']);
  });

  it('a retry that never reaches the failed step says so', async (t) => {
    const { warnings } = await start(t, async (job, act) => {
      for (const user of job.attempt === 1 ? 'abcdef' : 'def') {
        await act('send', user !== 'd');
      }
    });
    await node().advance('1h');
    assert.match(warnings.join(), /completed the job "0" without running the step "send"/);
    assert.equal((await execution()).attempts.at(-1)?.unreached_step, 'send');
  });

  it('a retry that catches the failed step does not', async (t) => {
    const { warnings } = await start(t, (job, act) =>
      act('send', false).catch((error) => job.attempt > 1 || Promise.reject(error)),
    );
    await node().advance('1h');
    const { outcome, attempts } = await execution();
    assert.deepEqual([outcome, warnings, attempts.at(-1)?.unreached_step], ['completed', [], undefined]);
  });
});

it('a group that a redelivery repairs does not wait for the steps after it', async (t) => {
  const { effects, warnings } = await start(t, async (job, act) => {
    if (job.data) {
      return assert.equal(job.attempt, 2);
    }
    const group = await job.children('parts', [{ key: 1, handler: 'run', payload: true, retry: { max_attempts: 1 } }]);
    await act('report');
    return group.throwIfIncomplete();
  });
  await node().advance('1m');
  await node().client.executions.redeliver(await execution(), { failed_children: true });
  await node().advance('1m');
  assert.deepEqual([effects, warnings, (await execution()).outcome], [['report'], [], 'completed']);
});
