// Checks branches that reach a limiter in another order in each pass. REPLAY_SEEDS sets the number of runs of each case.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LeasedJob } from '../src/index.js';
import { PERIOD_MS } from '../src/replay/inference/idle-timer.js';
import { semaphore, type Work } from './support/concurrency.js';
import { randomOf } from './support/random-handlers.js';
import { simulate } from './support/simulation.js';

const FIRST_SEED = Number(process.env.REPLAY_FIRST_SEED ?? 0);
const SEEDS = Number(process.env.REPLAY_SEEDS ?? 4);
const ITEMS = [...'abcdefgh'];
const LIMITS = [1, 2, 5];

interface Tools {
  job: LeasedJob;
  read: Work;
  send(name: string): Promise<unknown>;
  limit(work: Work): Promise<unknown>;
}

function all(read: Work, work: (item: string) => Promise<unknown>): Promise<unknown> {
  return Promise.all(
    ITEMS.map(async (item) => {
      await read();
      await work(item);
    }),
  );
}

/** Like p-map, it uses no combinator. */
function pool(read: Work, work: (item: string) => Promise<unknown>): Promise<unknown> {
  const items = [...ITEMS];
  let left = items.length;
  return new Promise<void>((resolve, reject) => {
    const loop = async () => {
      for (let item = items.shift(); item; item = items.shift()) {
        await read();
        await work(item);
        if (--left === 0) {
          resolve();
        }
      }
    };
    Array.from({ length: 3 }, () => loop().catch(reject));
  });
}

const single = ({ read, limit, send }: Tools) => all(read, (item) => limit(() => send(item)));
const paced = ({ job, read, limit, send }: Tools) =>
  all(read, (item) =>
    limit(async () => {
      await send(item);
      await job.sleep(`rest ${item}`, '1m');
      await send(`${item}2`);
    }),
  );

const CASES: Record<string, (tools: Tools) => Promise<unknown>> = {
  'one step per permit': single,
  'two steps per permit': ({ read, limit, send }) =>
    all(read, (item) => limit(() => send(item).then(() => send(`${item}2`)))),
  'a step after the permit': ({ read, limit, send }) =>
    all(read, (item) => limit(() => send(item)).then(() => send(`${item}2`))),
  'a step before the read': ({ read, limit, send }) =>
    Promise.all(
      ITEMS.map((item) =>
        send(`${item}0`)
          .then(read)
          .then(() => limit(() => send(item))),
      ),
    ),
  'a pool of workers': ({ read, send }) => pool(read, send),
  'a pool of workers that share a limiter': ({ read, limit, send }) => pool(read, (item) => limit(() => send(item))),
  'a deadline for all steps': (tools) =>
    Promise.race([single(tools), tools.job.sleep('deadline', '30m').then(() => 'late')]).then((winner) =>
      assert.notEqual(winner, 'late'),
    ),
  'a deadline for each step': ({ job, read, limit, send }) =>
    all(read, (item) => limit(() => Promise.race([send(item), job.sleep(`deadline ${item}`, '30m')]))),
  'a sleep with the permit': ({ job, read, limit, send }) =>
    all(read, (item) => limit(() => job.sleep(`rest ${item}`, `${1 + ITEMS.indexOf(item)}m`)).then(() => send(item))),
  'steps and a sleep with the permit': paced,
  'a deadline for all sleeps': (tools) => Promise.race([paced(tools), tools.job.sleep('deadline', '30m')]),
  'a deadline for each wait': ({ job, read, limit, send }) =>
    all(read, (item) =>
      limit(async () => {
        const work = async () => void (await job.sleep(`rest ${item}`, item < 'e' ? '1m' : '9m'));
        const deadline = async () => void (await job.sleep(`deadline ${item}`, '5m'));
        await Promise.race([work(), deadline()]);
        await send(item);
      }),
    ),
  'a read and a sleep with the permit': ({ job, read, limit, send }) =>
    all(read, (item) => limit(() => read().then(() => job.sleep(`rest ${item}`, '1m'))).then(() => send(item))),
  'a pool of workers that sleep': ({ job, read, limit, send }) =>
    pool(read, (item) => limit(() => send(item).then(() => job.sleep(`rest ${item}`, '1m')))),
  'a chain of promises as the lock': (tools) => {
    let last: Promise<unknown> = Promise.resolve();
    const limit = (work: Work) => {
      last = last.then(work);
      return last;
    };
    return paced({ ...tools, limit });
  },
  'a sleep after the permit': ({ job, read, limit, send }) =>
    all(read, (item) => limit(() => send(item)).then(() => job.sleep(`rest ${item}`, '1m'))),
};

async function check(seed: number, run: (tools: Tools) => Promise<unknown>, fault: string): Promise<void> {
  const random = randomOf(seed);
  const failing = fault === 'a failed step' && ITEMS[random(ITEMS.length)];
  const names = new Set<string>();
  let untilKill = fault === 'a kill' ? 1 + random(30) : 0;
  const { effects, errors, warnings, longestStallMs } = await simulate(
    async (job, { read, effect }) => {
      const send = (name: string) => {
        names.add(name);
        return job.step(name, async () => {
          await read(random(200));
          assert.ok(name !== failing || job.attempt > 1, 'declined');
          effect(name);
        });
      };
      await (seed % 4 > 1 && send('first'));
      const limit = semaphore(LIMITS[seed % LIMITS.length] ?? 1);
      await run({ job, send, limit, read: () => read(random(seed % 2 ? 2000 : 100)) });
      await job.sleep('rest', '1h');
      await send('report');
      await job.sleep('last', '1h');
    },
    {
      lacksMarks: (pass) => fault === 'an upgrade' && pass < 4,
      latencyMs: () => random(10),
      fault: () => (--untilKill === 0 ? 'kill' : undefined),
    },
  );
  assert.deepEqual(
    errors.map((error) => /declined/.test(error) || error),
    failing ? [true] : [],
  );
  assert.deepEqual([...(fault === 'a kill' ? new Set(effects) : effects)].sort(), [...names].sort());
  assert.doesNotMatch(warnings.join(), /stopped waiting|, but not /);
  assert.ok(longestStallMs <= (seed % 2 ? 6000 : 2500), `a pass has stalled for ${longestStallMs} ms`);
}

describe('reads before a limiter cause neither a failure nor a period', () => {
  for (const [title, run] of Object.entries(CASES)) {
    for (const fault of ['no fault', 'a failed step', 'a kill']) {
      it(`with ${title} and ${fault}`, async () => {
        const failures: string[] = [];
        for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
          await check(seed, run, fault).catch((error) => failures.push(`seed ${seed}: ${error.message}`));
        }
        assert.equal(failures.length, 0, failures.join('\n'));
      });
    }
  }
});

it('an execution of release 1.3 continues behind a limiter', async () => {
  for (const seed of [0, 4, 6]) {
    await check(seed, paced, 'an upgrade');
  }
});

it('a worker of a pool that queues for a limiter is not taken for a slow read', () =>
  check(16, CASES['a pool of workers that sleep'] ?? assert.fail(), 'no fault'));

it('no step starts while the failure of another branch is being recorded', () =>
  check(10, CASES['a step before the read'] ?? assert.fail(), 'a failed step'));

it('a step that overtakes another never changes the winner of a race', async () => {
  const { execution, errors, leasedMs } = await simulate(async (job, { pass, read, act }) => {
    const branch = async (name: string, firstMs: number, laterMs: number) => {
      await read(pass === 1 ? firstMs : laterMs);
      await act(name);
      return name;
    };
    const branches = [branch('a', 500, 0), branch('b', 0, 5000)];
    const winner = await Promise.race(branches);
    await Promise.all(branches);
    await job.sleep('rest', '1h');
    return winner;
  });
  assert.deepEqual([execution.reports.at(-1)?.result, errors, execution.passes], ['b', [], 3]);
  assert.ok(leasedMs < PERIOD_MS);
});
