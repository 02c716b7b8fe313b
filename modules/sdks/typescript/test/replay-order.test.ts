// Checks when results are withheld and when a handler is suspended, on a virtual clock.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LeasedJob } from '../src/index.js';
import { PERIOD_MS } from '../src/replay/inference/idle-timer.js';
import { idOf } from '../src/replay/marks.js';
import { HOUR } from './support/model-execution.js';
import { type SimulatedHandler, Simulation, simulate, type World } from './support/simulation.js';

const PAID_IN_TIME = { answers: { paid: HOUR } };
const periodsOf = ({ leasedMs }: Simulation) => Math.floor(leasedMs / PERIOD_MS);
const actionsOf = ({ execution }: Simulation) => execution.reports.map(({ action }) => action).join(' ');

/** Races a payment against a limit, with other code before and after the payment's wait. */
function order(before?: SimulatedHandler, after?: SimulatedHandler): SimulatedHandler {
  return async (job, world) => {
    const payment = async () => {
      await before?.(job, world);
      await job.waitForEvent('paid', { timeout: '7d' });
      await after?.(job, world);
      return 'ship';
    };
    await world.act((await Promise.race([payment(), job.sleep('limit', '2h')])) ?? 'cancel');
    await job.sleep('follow-up', '1d');
    await job.sleep('survey', '1d');
  };
}

describe('a race keeps its winner', () => {
  const changes: Record<string, SimulatedHandler> = {
    'a read of 59 seconds': (_, { pass, read }) => pass > 2 && read(59_000),
    'an added step of five minutes': (job, { pass, read }) => pass > 2 && job.step('audit', () => read(300_000)),
    'a removed step': (job, { pass }) => pass <= 2 && job.step('audit', () => {}),
  };
  for (const [title, change] of Object.entries(changes)) {
    for (const lacksMarks of [undefined, (pass: number) => pass <= 2]) {
      it(`despite ${title}${lacksMarks ? ' in an execution of release 1.3' : ''}`, async () => {
        for (const handler of [order(change), order(undefined, change)]) {
          const { effects, errors } = await simulate(handler, { ...PAID_IN_TIME, lacksMarks });
          assert.deepEqual([effects, errors], [['ship'], []]);
        }
      });
    }
  }

  it('if both results are stored before its first pass gets either', async () => {
    const handler = order(undefined, (_, { read }) => read(10_000));
    assert.deepEqual((await simulate(handler, { ...PAID_IN_TIME, queuedMs: () => 5 * HOUR })).effects, ['ship']);
  });

  it('if a timer has beaten a step', async () => {
    const { effects } = await simulate(async (job, { act, read }) => {
      await act(await Promise.race([act('quote', 5000).then(() => 'accept'), read(100).then(() => 'decline')]));
      await job.sleep('rest', '1d');
    });
    assert.deepEqual(effects, ['decline', 'quote']);
  });
});

describe('the fixed period', () => {
  const removal: SimulatedHandler = async (job, { pass, act }) => {
    await Promise.all([pass === 1 && act('a').then(() => act('b')), job.sleep('c', '1h')]);
    await job.sleep('d', '1h');
    await job.sleep('e', '1h');
  };

  it('is paid once for a removed branch', async () => {
    const done = await simulate(removal);
    assert.deepEqual([periodsOf(done), done.errors], [1, []]);
    assert.match(done.warnings.join(), /didn't reach the step "a".*delivered "c"/);
  });

  it('ends before a shorter work timeout', async () => {
    const done = await simulate(removal, { workTimeoutMs: 10_000 });
    assert.deepEqual([done.leasedMs, done.errors], [9000, []]);
  });

  it('fails a handler that reaches an overtaken step, and names both steps', async () => {
    const done = await simulate(
      async (job, { pass, act, read }) => {
        await Promise.all([read(pass === 2 ? 90_000 : 0).then(() => act('a')), job.sleep('b', '1h')]);
        await act(`end ${job.attempt}`);
      },
      { latencyMs: () => 1 },
    );
    assert.match(done.errors.join(), /^the step "a" finished before "b"[^;]*;[^;]*$/);
    assert.deepEqual(done.effects, ['a', 'end 2']);
  });

  it('makes that failure final after new work, even if the handler was suspended', async () => {
    const handler = order((_, { pass, read }) => pass > 2 && read(600_000));
    const { errors, execution } = await simulate(handler, PAID_IN_TIME);
    assert.match(errors.join(), /^the step "paid" finished before "limit"/);
    assert.deepEqual([execution.state, errors.length], ['failed', 1]);
  });

  for (const names of ['cba', 'abc', 'bca', 'b']) {
    for (const [title, periods] of [
      ['is not paid if parallel steps', 0],
      ['is paid once if longer branches', 1],
    ] as const) {
      it(`${title} become the sequence ${names}`, async () => {
        const done = await simulate(async (job, { pass, act }) => {
          const branch = async (name: string, index = 0) => {
            await act(name, 200 + 700 * index);
            await (periods > 0 && act(`${name}2`, 50));
          };
          await (pass === 1 && Promise.all([...'abc'].map(branch)));
          for (const name of pass === 1 ? '' : names) {
            await branch(name);
          }
          await job.sleep('rest', '1h');
          await job.sleep('last', '1h');
        });
        assert.deepEqual([periodsOf(done), done.errors, done.effects], [periods, [], [...new Set(done.effects)]]);
      });
    }
  }

  const free: Record<string, SimulatedHandler> = {
    'removed and reordered sequential steps': async (job, { pass, act }) => {
      for (const name of pass === 1 ? 'abcde' : 'cxa') {
        await act(name);
      }
      await job.sleep(pass === 1 ? 'old' : 'new', '1h');
    },
    "a race's removed loser": async (job, { pass, act }) => {
      await Promise.race([act('a'), ...(pass === 1 ? [job.sleep('limit', '30m')] : [])]);
      await job.sleep('rest', '1h');
    },
    'a sequential step that is removed while a loser is open': async (job, { pass, act }) => {
      await Promise.race([act('a'), job.sleep('limit', '30m')]);
      await (pass === 1 && act('b'));
      await job.sleep('rest', '1h');
    },
    'an added step that awaits a stored result': async (job, { pass, act }) => {
      const first = (async () => await act('a', 10))();
      await (pass > 1 && job.step('added', () => first));
      await Promise.all([first, act('b', 20)]);
      await job.sleep('rest', '1h');
    },
    'a step in an asynchronous finally block': (job, { act, read }) =>
      Promise.all(
        ['1h', '2h'].map((time) => job.sleep(time, time).finally(() => read(3000).then(() => act(`after ${time}`)))),
      ),
    'branches that wait for a mutex': (job) => {
      let last: Promise<unknown> = Promise.resolve();
      const locked = async (name: string) => {
        last = last.then(async () => await job.sleep(name, '1h'));
        await last;
      };
      return Promise.all([...'abc'].map(locked));
    },
    'a timeout that never fires': async (job, { act }) => {
      await Promise.race([new Promise(() => {}), act('a')]);
      await job.sleep('b', '1h');
      await Promise.race([job.sleep('c', '1h'), new Promise(() => {})]);
    },
    'the path of a revoked failure': async (job, { act }) => {
      const charge = job.step('charge', () => assert.equal(job.attempt, 2));
      await Promise.all([
        charge.catch((error) => act('notify').then(() => Promise.reject(error))),
        job.sleep('a', '1h'),
      ]);
    },
  };
  for (const [title, handler] of Object.entries(free)) {
    it(`is not paid for ${title}`, async () => {
      const done = await simulate(async (job, world) => {
        await handler(job, world);
        await job.sleep('last', '1d');
      });
      assert.deepEqual([periodsOf(done), done.execution.state], [0, 'completed']);
      assert.deepEqual(done.effects, [...new Set(done.effects)]);
    });
  }
});

describe('a suspension', () => {
  it('of a sequential handler takes no time, mark or further request', async () => {
    const done = await simulate(async (job, { act, read }) => {
      await Promise.all([read(0), read(0)]);
      await act('a');
      await job.step('b', () => assert.fail()).catch(() => act('c'));
      await job.step('d', () => assert.fail()).catch(() => job.sleep('e', '1h'));
      await job.waitForEvent('f', { timeout: '1h' });
      return job.sleep('g', '1h');
    });
    assert.equal(actionsOf(done), 'step step step step suspend suspend suspend complete');
    assert.deepEqual([done.leasedMs, done.execution.marks.size, done.warnings], [0, 0, []]);
  });

  const late = async (job: LeasedJob, { act, read, effect }: World) => {
    const asking = read(10_000).then(() => act('ask'));
    await job.waitForEvent('answer', { timeout: '3d' });
    effect('timeout');
    await asking;
  };

  it('is ended by a late call, without a warning', async () => {
    const { effects, warnings, execution } = await simulate(late);
    assert.deepEqual([effects, warnings, execution.passes], [['ask', 'timeout'], [], 3]);
  });

  it('leaves the steps that follow concurrent sleeps in parallel', async () => {
    const names = Array.from({ length: 100 }, (_, index) => String(index));
    const done = await simulate((job, { act }) =>
      Promise.all(names.map((name) => job.sleep(`rest ${name}`, '1h').then(() => act(name, 5000)))),
    );
    assert.deepEqual([done.effects.length, done.leasedMs], [100, 5000]);
  });
});

it('the marks of many parallel steps are sent once', async () => {
  const { execution } = await simulate((job) =>
    Promise.all(Array.from({ length: 200 }, (_, index) => job.step(String(index), () => {}))),
  );
  assert.equal(execution.reports.flatMap(({ marks = [] }) => marks).length, 200);
});

it('a sequential handler can replace a step without a mark or a warning', async () => {
  const { warnings, execution, leasedMs } = await simulate(async (job, { pass, act }) => {
    await act(`version ${pass}`);
    await job.sleep('rest', '1h');
  });
  assert.deepEqual([warnings, execution.marks.size, leasedMs], [[], 0, 0]);
});

it("marks have the SDK's prefix, and all others are ignored", async () => {
  const handler = order((_, { pass, read }) => pass > 2 && read(5000));
  const [plain, moved] = [new Simulation(handler, PAID_IN_TIME), new Simulation(handler, PAID_IN_TIME)];
  for (const prefix of ['j:', 'p:', '']) {
    moved.execution.marks.add(`${prefix}free ${idOf({ name: 'paid' })}`).add(`${prefix}since 0123456789ab 0`);
  }
  await plain.run();
  await moved.run();
  assert.match([...plain.execution.marks].join('\n'), /^(t:[a-z]+ .*\n?)+$/);
  assert.deepEqual([moved.execution.reports, moved.leasedMs], [plain.execution.reports, plain.leasedMs]);
});

describe('an open wait', () => {
  it("doesn't withhold the steps that a deployment has added before it", async () => {
    const { effects, warnings, longestStallMs } = await simulate(async (job, { pass, act, read }) => {
      if (pass > 1) {
        await act('a');
        await act('b');
      }
      const rest = job.sleep('rest', '1h');
      await read(100);
      assert.ok(pass > 1, 'the first attempt fails');
      await rest;
    });
    assert.deepEqual([effects, warnings, longestStallMs], [['a', 'b'], [], 0]);
  });

  it("doesn't hide a branch that reads, after losing a race at once", async () => {
    const { clock } = await simulate((job, { act, read }) => {
      const branch = async () => {
        const first = job.sleep('first', '1s');
        await first;
        await Promise.race([first, job.sleep('second', '50h').then(() => 'second')]);
        await act('a');
        await read(300);
      };
      return Promise.any([job.sleep('deadline', '100h'), branch()]);
    });
    assert.equal(clock.now, 1300);
  });
});
