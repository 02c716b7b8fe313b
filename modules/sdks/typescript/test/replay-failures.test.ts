// Checks that nothing proceeds after an undo, and that a replayed error takes the same branch, on a virtual clock.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { JobFailure, type LeasedJob } from '../src/index.js';
import { lostParts } from '../src/replay/stored-errors.js';
import { type SimulatedHandler, simulate, type World } from './support/simulation.js';

type Saga = (job: LeasedJob, world: World, flight: () => Promise<unknown>) => Promise<unknown>;

const SAGAS: Record<string, Saga> = {
  'retries in a loop': async (job, { act }, flight) => {
    for (let tries = 1; ; tries++) {
      try {
        return await flight();
      } catch (cause) {
        if (tries === 3) {
          await act('cancel');
          throw new JobFailure('no flight is available', { final: true, cause });
        }
        await job.sleep('backoff', '1m');
      }
    }
  },
  'undoes in its last attempt': (job, { act }, flight) =>
    flight().catch(async (error) => {
      await (job.isLastAttempt && act('cancel'));
      throw error;
    }),
  'waits before it undoes in its last attempt': (job, { act }, flight) =>
    flight().catch(async () => {
      await (job.isLastAttempt && job.sleep('notice', '1m').then(() => act('cancel')));
      throw new Error('no flight is available');
    }),
  'has an undo that fails after its effect': (job, { effect }, flight) =>
    flight().catch(async (cause) => {
      await job.step('cancel', () => {
        effect('cancel');
        return job.attempt > 1 || Promise.reject(new Error('timeout', { cause }));
      });
      throw new JobFailure('no flight is available', { final: true, cause });
    }),
};

/** Kills the worker at the given points, and returns the effects and the number of points. */
async function runSaga(saga: Saga, failures: number, kills: number[], maxAttempts: number) {
  let [points, tries] = [0, 0];
  const handler: SimulatedHandler = async (job, world) => {
    const book = () => {
      world.effect(++tries > failures ? 'flight' : 'refused');
      assert.ok(tries > failures);
    };
    await world.act('hotel');
    await saga(job, world, () => job.step('flight', book));
  };
  const done = await simulate(handler, { maxAttempts, fault: () => (kills.includes(++points) ? 'kill' : undefined) });
  return { points, history: [...done.effects, done.execution.state].join(' ') };
}

describe('with a kill before or after any effect or request, nothing follows the undo of a saga that', () => {
  for (const [title, saga] of Object.entries(SAGAS)) {
    it(title, async () => {
      // A kill in the last attempt ends the execution without an undo.
      const usesBudget = title.includes('last attempt');
      const ending = usesBudget ? '(flight |(cancel )*)failed' : '(cancel )+failed';
      const expected = new RegExp(`^(hotel )+(refused )*((flight )+completed|${ending})$`);
      const histories: string[] = [];
      for (const failures of [0, 1, 2, 3, 9]) {
        const run = (...kills: number[]) => runSaga(saga, failures, kills, usesBudget ? 3 : 10);
        for (let kill = (await run()).points; kill >= 0; kill--) {
          histories.push((await run(kill)).history);
        }
      }
      assert.deepEqual(
        histories.filter((history) => !expected.test(history)),
        [],
      );
      assert.match(histories.join(), /flight completed.*cancel failed/);
    });
  }
});

describe('a caught failure that cannot be stored warns', () => {
  const fail = (job: LeasedJob, name: string) => job.step(name, () => Promise.reject(new Error('no'))).catch(() => {});

  it('inside another step', async () => {
    const { warnings } = await simulate((job, { act }) => job.step('outer', () => fail(job, 'a').then(() => act('b'))));
    assert.match(warnings.join(), /"a" that isn't stored, because it is inside another step/);
  });

  it('after 100 others', async () => {
    const { warnings } = await simulate(async (job) => {
      for (let index = 0; index < 102; index++) {
        await fail(job, `item ${index}`);
      }
    });
    assert.match(warnings.join(), /"item 100" that isn't stored, because the execution has too many/);
  });
});

describe('a replayed error', () => {
  class Declined extends Error {
    readonly status = 402;
  }

  it('keeps its causes, and stays a plain object or null', async () => {
    const thrown = [new TypeError('failed', { cause: new Declined('no funds') }), { code: 7, retry: false }, null];
    const seen: unknown[] = [];
    const { warnings } = await simulate(async (job) => {
      for (const [index, each] of thrown.entries()) {
        const error = await job.step(`fail ${index}`, () => Promise.reject(each)).catch((error) => error);
        seen.push(error instanceof Error ? error.cause instanceof Declined && error.cause.message : error);
      }
      await job.sleep('rest', '1m');
    });
    const expected = ['no funds', ...thrown.slice(1)];
    assert.deepEqual([seen, warnings], [[...expected, ...expected], []]);
  });

  it('keeps its dates', async () => {
    const fields = { retryAt: new Date(5000), tries: [{ at: new Date(1) }], text: new Date(2).toJSON() };
    const seen: unknown[] = [];
    const { warnings } = await simulate(async (job) => {
      const charge = job.step('charge', () => Promise.reject(Object.assign(new Declined(), fields)));
      await charge.catch(({ retryAt, tries, text }) => seen.push({ retryAt, tries, text }));
      await job.sleep('rest', '1m');
    });
    assert.deepEqual([seen, warnings], [[fields, fields], []]);
  });

  it('is compared with the original by types and values', () => {
    class Private extends Error {
      readonly #reason = 'funds';
      get reason(): string {
        return this.#reason;
      }
    }
    const fields = { body: 'x'.repeat(200), tags: new Set(), code: true, response: new Response() };
    const errors = Object.entries(fields).map(([key, value]) => Object.assign(new Error('no'), { [key]: value }));
    assert.deepEqual(
      [...errors, new Private(), new Error('x'.repeat(600))].flatMap(lostParts),
      [...Object.keys(fields), 'reason', 'message'].map((key) => `the field ${key}`),
    );
    assert.deepEqual([new Declined(), new DOMException('late', 'TimeoutError'), 'text'].flatMap(lostParts), []);
  });
});
