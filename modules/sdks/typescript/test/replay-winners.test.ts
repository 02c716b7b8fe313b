// Checks that no other branch replaces the recorded winner of a race if the winner's work outside steps fails.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LeasedJob } from '../src/index.js';
import { withHeartbeat } from './support/concurrency.js';
import { HOUR } from './support/model-execution.js';
import { type SimulatedHandler, simulate, type World } from './support/simulation.js';

/** Returns the path to take. `lookup` is a read that can fail once the order has been shipped. */
type Race = (job: LeasedJob, lookup: () => Promise<string>, world: World) => Promise<unknown>;

const OPTIONS = { answers: { paid: HOUR }, maxAttempts: 3, latencyMs: () => 5 };
const CAUSE = /waitForEvent\("paid"\).*work outside steps in the earlier winner's branch failed or took too long/;

const never = () => new Promise<never>(() => {});
const paid = (job: LeasedJob) => job.waitForEvent('paid', { timeout: '7d' });
const limit = (job: LeasedJob) => job.sleep('limit', '1d').then(() => 'cancel');

async function payment(job: LeasedJob, lookup: () => Promise<string>): Promise<string> {
  await paid(job);
  return await lookup();
}

const anyRace: Race = (job, lookup) => Promise.any([payment(job, lookup), limit(job)]);

/** The lookup fails in the given number of passes, from the first after the limit. */
function order(race: Race, failures: number): SimulatedHandler {
  let isShipped = false;
  return async (job, world) => {
    const lookup = async () => {
      await world.read(20);
      assert.ok(!isShipped || failures-- <= 0, 'the database is down');
      return 'ship';
    };
    const path = String(await race(job, lookup, world));
    await job.step(path, () => {
      world.effect(path);
      isShipped = true;
      return path;
    });
    await job.sleep('rest', '2d');
    await world.act('end');
  };
}

const races: Record<string, Race> = {
  'Promise.any': anyRace,
  'Promise.any with a chain': (job, lookup) => Promise.any([limit(job), paid(job).then(lookup)]),
  'Promise.any with an open third branch': (job, lookup) =>
    Promise.any([payment(job, lookup), limit(job), job.sleep('backstop', '30d')]),
  'Promise.any inside another race': (job, lookup, world) =>
    Promise.race([anyRace(job, lookup, world), job.sleep('backstop', '30d')]),
  'Promise.any before a step that both paths share': async (job, lookup, world) => {
    const path = await anyRace(job, lookup, world);
    await job.step('log', () => 'logged');
    return path;
  },
  'Promise.any beside a heartbeat': (job, lookup, world) =>
    withHeartbeat(
      () => anyRace(job, lookup, world),
      () => world.read(5000),
    ),
  'allSettled inside Promise.any': (job, lookup) =>
    Promise.any([
      Promise.allSettled([payment(job, lookup)]).then(([each]) =>
        each.status === 'fulfilled' ? each.value : Promise.reject(each.reason),
      ),
      limit(job),
    ]),
  'a race that ignores errors': (job, lookup) =>
    new Promise((resolve, reject) => {
      payment(job, lookup).then(resolve, () => {});
      limit(job).then(resolve, reject);
    }),
  'a catch that never ends': (job, lookup) => Promise.race([payment(job, lookup).catch(never), limit(job)]),
  'a catch that never ends, before a step that both paths share': async (job, lookup) => {
    const path = await Promise.race([payment(job, lookup).catch(never), limit(job)]);
    await job.step('log', () => 'logged');
    return path;
  },
  'a catch that awaits the limit': (job, lookup) => {
    const deadline = limit(job);
    return Promise.race([payment(job, lookup).catch(() => deadline), deadline]);
  },
};

describe("a read that fails in the branch of a race's recorded winner", () => {
  for (const [title, race] of Object.entries(races)) {
    it(`fails one attempt with ${title}`, async () => {
      const { effects, errors } = await simulate(order(race, 1), OPTIONS);
      assert.deepEqual([effects, errors.length], [['ship', 'end'], 1], errors.join('\n'));
      assert.match(errors.join(), /sleep\("limit"\)/);
      assert.match(errors.join(), CAUSE);
    });

    it(`fails the job if it keeps failing with ${title}`, async () => {
      // After an outage, the limit has ended before the order is shipped.
      for (const outageMs of [0, 30 * HOUR]) {
        const options = { ...OPTIONS, queuedMs: () => outageMs };
        const { effects, errors, execution } = await simulate(order(race, Infinity), options);
        assert.deepEqual([effects, execution.state, errors.length], [['ship'], 'failed', 3]);
        errors.forEach((error) => assert.match(error, CAUSE));
      }
    });
  }

  it('fails the attempt if it precedes the last call of the branch', async () => {
    const race: Race = (job, lookup) =>
      Promise.any([payment(job, lookup).then((path) => job.step('verify', () => path)), limit(job)]);
    const { effects, errors } = await simulate(order(race, 1), OPTIONS);
    assert.deepEqual([effects, errors.length], [['ship', 'end'], 1]);
    assert.match(errors.join(), CAUSE);
  });

  it('keeps the execution from ending', async () => {
    const { execution, errors } = await simulate(async (job, world) => {
      const lookup = () => world.read(20).then(() => (world.pass === 3 ? assert.fail() : 'ship'));
      if ((await anyRace(job, lookup, world)) === 'cancel') {
        return 'cancelled';
      }
      await job.sleep('rest', '2d');
      return 'shipped';
    }, OPTIONS);
    assert.equal(execution.reports.at(-1)?.result, 'shipped');
    assert.match(errors.join(), CAUSE);
  });

  it('never leads to the other path, with a kill at any point', async () => {
    for (let point = 1, left = 0; left <= 0; point++) {
      left = point;
      const fault = () => (--left === 0 ? 'kill' : undefined);
      const { effects } = await simulate(order(anyRace, 2), { ...OPTIONS, maxAttempts: 10, fault });
      assert.deepEqual([...new Set(effects)], ['ship', 'end'], `point ${point}`);
    }
  });

  it('is noticed although a parallel race has ended in between', async () => {
    const handler = order(anyRace, Infinity);
    const { effects } = await simulate(
      (job, world) => Promise.all([handler(job, world), Promise.race([job.sleep('a', '23h'), job.sleep('b', '30d')])]),
      { ...OPTIONS, queuedMs: () => 2 * HOUR },
    );
    assert.deepEqual(effects, ['ship']);
  });
});

describe('no attempt fails', () => {
  it('if a read that has cost its branch the race succeeds later', async () => {
    let isCancelled = false;
    const { effects, errors } = await simulate(async (job, world) => {
      const lookup = () => world.read(20).then(() => (isCancelled ? 'ship' : assert.fail()));
      await world.act(String(await anyRace(job, lookup, world)));
      isCancelled = true;
      await job.sleep('rest', '2d');
    }, OPTIONS);
    assert.deepEqual([effects, errors], [['cancel'], []]);
  });

  const cases: Record<string, [Race, string]> = {
    "if a deployment removes the winner's call": [
      (job, lookup, world) => (world.pass > 2 ? Promise.any([never(), limit(job)]) : anyRace(job, lookup, world)),
      'ship,cancel,end',
    ],
    'if a deployment keeps only the winner': [
      (job, lookup, world) => (world.pass > 2 ? payment(job, lookup) : anyRace(job, lookup, world)),
      'ship,end',
    ],
    "if a loser's branch always fails": [
      (job, lookup) => Promise.any([job.sleep('a', '1m').then(() => assert.fail()), payment(job, lookup), limit(job)]),
      'ship,end',
    ],
    'if the branches of allSettled inside the winner end in another order': [
      async (job, lookup, { read, pass, act }) => {
        const failing = paid(job).then(() => read(pass > 2 ? 0 : 500).then(() => assert.fail()));
        const other = job.sleep('other', '1h').then(() => read(100));
        const path = await Promise.race([Promise.allSettled([failing, other]).then(lookup), limit(job)]);
        await (pass > 2 && act('added'));
        return path;
      },
      'ship,added,end',
    ],
  };
  for (const [title, [race, expected]] of Object.entries(cases)) {
    it(title, async () => {
      const { effects, errors } = await simulate(order(race, 0), OPTIONS);
      assert.deepEqual([effects.join(), errors], [expected, []]);
    });
  }
});
