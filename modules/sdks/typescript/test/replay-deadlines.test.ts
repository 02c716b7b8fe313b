// Checks that a race has the winner of an uninterrupted run if its waits end while a pass is repeating its reads.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LeasedJob } from '../src/index.js';
import { LONG_DELAY_MS, PERIOD_MS } from '../src/replay/inference/idle-timer.js';
import { semaphore, withHeartbeat } from './support/concurrency.js';
import { HOUR } from './support/model-execution.js';
import { type SimulatedHandler, Simulation, simulate, type World } from './support/simulation.js';

type Part = (job: LeasedJob, world: World & { readMs: number; isDeployed: boolean }) => Promise<unknown>;

interface Order {
  ship: Part;
  cancel: Part;
  /** The second at which each event is sent. */
  events: Record<string, number>;
  hasHeartbeat?: boolean;
}

/** No worker takes the execution from the first time until the deployment. */
const [STOPPED_AT_MS, DEPLOYED_AT_MS] = [39_000, 64_000];
const READS: Record<string, (pass: number, isDeployed: boolean) => number> = {
  'fast reads': () => 20,
  'slow reads': () => 8000,
  'slow reads in the first pass': (pass) => (pass === 1 ? 5000 : 20),
  'slow reads in later passes': (pass) => (pass === 1 ? 20 : 5000),
  'slow reads before a deployment': (_, isDeployed) => (isDeployed ? 20 : 8000),
};

const read: Part = async (_, world) => await world.read(world.readMs);
const added: Part = async (_, { isDeployed, act }) => isDeployed && (await act('added', 3000));
const [paid, withdrawn] = [event('paid'), event('withdrawn')];

function event(name: string): Part {
  return async (job) => await job.waitForEvent(name, { timeout: '1h' });
}

function sleep(seconds: number): Part {
  return (job) => job.sleep(`rest ${seconds}`, `${seconds}s`);
}

function sequence(...parts: Part[]): Part {
  return async (job, world) => {
    for (const part of parts) {
      await part(job, world);
    }
  };
}

function all(...parts: Part[]): Part {
  return (job, world) => Promise.all(parts.map((part) => part(job, world)));
}

function check(title: string, { ship, cancel, events, hasHeartbeat }: Order, expected: string): void {
  for (const [reads, readMs] of Object.entries(READS)) {
    it(`${title}, with ${reads}`, async () => {
      const deploys = expected.includes('added');
      const simulation: Simulation = new Simulation(
        async (job, base) => {
          const isDeployed = deploys && clock.now >= DEPLOYED_AT_MS;
          const world = { ...base, isDeployed, readMs: readMs(base.pass, isDeployed) };
          const finish = async (race: Promise<string>) => {
            const path = await race;
            await world.act(path, 20);
            await (deploys ? event('resume') : sleep(22))(job, world);
            await world.act(`end ${path}`, 20);
          };
          const run = () =>
            finish(Promise.race([ship(job, world).then(() => 'ship'), cancel(job, world).then(() => 'cancel')]));
          return hasHeartbeat ? withHeartbeat(run, () => clock.pause(5000)) : run();
        },
        {
          latencyMs: () => 5,
          queuedMs: () => (deploys && clock.now > STOPPED_AT_MS ? Math.max(0, DEPLOYED_AT_MS - clock.now) : 0),
        },
      );
      const { clock, execution } = simulation;
      for (const [name, second] of Object.entries({ ...events, resume: 66 })) {
        clock.after(second * 1000, () => execution.send(name));
      }
      const { effects, errors, warnings, longestStallMs } = await simulation.run();
      assert.deepEqual([effects.join(), errors, warnings], [expected, [], []]);
      assert.ok(longestStallMs < (hasHeartbeat ? PERIOD_MS / 2 : 3000), `a pass was idle for ${longestStallMs} ms`);
    });
  }
}

describe('an order that is paid in time is shipped', () => {
  const orders: Record<string, Order> = {
    'after a read': { ship: sequence(read, paid), cancel: withdrawn, events: { paid: 12, withdrawn: 18 } },
    'during a read': { ship: sequence(read, paid), cancel: withdrawn, events: { paid: 3, withdrawn: 10 } },
    'before a read': { ship: sequence(paid, read), cancel: withdrawn, events: { paid: 4, withdrawn: 14 } },
    'before reads in both branches': {
      ship: sequence(paid, read, read),
      cancel: sequence(withdrawn, read),
      events: { paid: 4, withdrawn: 14 },
    },
    'if the loser is still waiting at the end': {
      ship: sequence(read, paid),
      cancel: sequence(sleep(2), read, sleep(100)),
      events: { paid: 16 },
    },
  };
  for (const seconds of [21, 24, 27, 30]) {
    const cancel = sleep(seconds);
    const quorum = all(sequence(paid, read), sequence(read, event('ok')));
    orders[`between reads within ${seconds} s`] = { ship: sequence(read, paid, read), cancel, events: { paid: 12 } };
    orders[`and approved within ${seconds} s`] = { ship: quorum, cancel, events: { paid: 3, ok: 12 } };
  }
  Object.entries(orders).forEach(([title, order]) => check(title, order, 'ship,end ship'));
});

describe('a deployment can add a step to the winner', () => {
  const ship = sequence(read, paid);
  const late = { ship, cancel: sequence(sleep(10), added), events: { paid: 25 } };
  check('of a decided race', late, 'cancel,added,end cancel');
  const open = { ship: sequence(added, ship), cancel: sleep(55), events: { paid: 40 } };
  check('of an open race', open, 'added,ship,end ship');
  check('of a decided race with a heartbeat', { ...late, hasHeartbeat: true }, 'cancel,added,end cancel');
  check('of an open race with a heartbeat', { ...open, hasHeartbeat: true }, 'added,ship,end ship');
});

describe('a branch that only seems to be reading', () => {
  const rest = async (job: LeasedJob) => {
    for (let round = 0; round < 10; round++) {
      await job.sleep(`rest ${round}`, '5s');
    }
  };
  const cases: [string, number, SimulatedHandler][] = [
    [
      'costs no period if it awaits another',
      0,
      (job, { act }) => {
        const resting = rest(job);
        return Promise.all([resting, act('first').then(async () => await resting)]);
      },
    ],
    [
      'costs no period behind a limiter',
      0,
      (job, { act }) => {
        const limit = semaphore(1);
        return Promise.all(
          [...'abcd'].map((name) => act(name).then(() => limit(() => job.sleep(`rest ${name}`, '5s')))),
        );
      },
    ],
    [
      'costs no period if it never ends',
      LONG_DELAY_MS,
      (job, { act }) => Promise.race([rest(job), act('first').then(() => new Promise(() => {}))]),
    ],
  ];
  for (const [title, delayMs, handler] of cases) {
    it(title, async () => {
      const { leasedMs, warnings, execution } = await simulate(handler);
      assert.deepEqual(warnings, []);
      assert.ok(leasedMs <= delayMs + 1000 * execution.passes, `${execution.passes} passes took ${leasedMs} ms`);
    });
  }
});

describe('after an outage', () => {
  const outage = { queuedMs: () => 5 * HOUR, answers: { paid: 1000 } };

  it('branches that queue for a limiter or await each other cost no period', async () => {
    const { longestStallMs, warnings } = await simulate((job) => {
      const limit = semaphore(1);
      const shared = job.sleep('shared', '4h');
      const item = (name: string) => job.sleep(name, name).then(() => limit(() => job.sleep(`rest ${name}`, '1h')));
      return Promise.all([
        shared,
        job.sleep('first', '1m').then(() => shared.then(String)),
        ...['1h', '2h', '3h'].map(item),
      ]);
    }, outage);
    assert.deepEqual(warnings, []);
    assert.ok(longestStallMs <= 5000, `a pass was idle for ${longestStallMs} ms`);
  });

  it('a winner can still read for 59 seconds', async () => {
    const { effects } = await simulate(async (job, { act, read }) => {
      const payment = job.waitForEvent('paid', { timeout: '1d' }).then(() => read(59_000));
      await act((await Promise.race([payment.then(() => 'ship'), job.sleep('limit', '1h')])) ?? 'cancel');
    }, outage);
    assert.deepEqual(effects, ['ship']);
  });

  it('a deadline beats a branch that still has a step to run, in every pass and with a kill at any point', async () => {
    const handler: SimulatedHandler = async (job, { act }) => {
      const payment = job.waitForEvent('paid', { timeout: '1d' }).then(() => act('verify', 50));
      const path = (await Promise.race([payment.then(() => 'ship'), job.sleep('limit', '1h')])) ?? 'cancel';
      await act(path, 100);
      await job.sleep('rest', '1h');
      await act(`end ${path}`);
    };
    for (let point = 1, left = 0; left <= 0; point++) {
      left = point;
      const fault = () => (--left === 0 ? 'kill' : undefined);
      const { effects, errors, warnings } = await simulate(handler, { ...outage, fault });
      assert.deepEqual([[...new Set(effects)].sort(), errors, warnings], [['cancel', 'end cancel', 'verify'], [], []]);
    }
  });
});

it('a heartbeat costs no period if an event is sent before its wait', async () => {
  const simulation = new Simulation((job, world) =>
    withHeartbeat(
      () => sequence(sleep(3600), sleep(7200), paid)(job, { ...world, readMs: 0, isDeployed: false }),
      () => world.read(5000),
    ),
  );
  simulation.execution.send('paid');
  const { leasedMs, warnings } = await simulation.run();
  assert.deepEqual(warnings, []);
  assert.ok(leasedMs <= LONG_DELAY_MS + 3000, `the passes took ${leasedMs} ms`);
});
