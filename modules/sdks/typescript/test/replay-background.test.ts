// Checks that branches which never end, or which wait for each other, don't hold the worker.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { semaphore, withHeartbeat } from './support/concurrency.js';
import { type SimulatedHandler, simulate, type World } from './support/simulation.js';

const MAX_PASS_MS = 2500;

async function course(job: Parameters<SimulatedHandler>[0], { act }: World, onLesson = (_: string) => {}) {
  for (const name of 'abc') {
    await act(name);
    onLesson(name);
    await job.sleep(`rest ${name}`, '1h');
  }
}

const CASES: Record<string, SimulatedHandler> = {
  'a heartbeat in a race': (job, world) =>
    withHeartbeat(
      () => course(job, world),
      () => world.read(5000),
    ),
  'a task that nothing awaits': async (job, world) => {
    (async () => await new Promise(() => {}))().catch(() => {});
    await course(job, world);
  },
  'a race with a signal': (job, world) => Promise.race([new Promise(() => {}).then(String), course(job, world)]),
  "a branch that awaits another's promise": (job, world) => {
    const lessons = course(job, world);
    const branch = async (name: string) => {
      await job.sleep(name, '1m');
      await lessons;
      await world.act(`after ${name}`);
    };
    return Promise.all([branch('x'), branch('y')]);
  },
  'a latch that a suspension never opens': (job, world) => {
    let open = () => {};
    const latch = new Promise<void>((resolve) => {
      open = resolve;
    });
    return Promise.all([
      course(job, world).then(open),
      world
        .act('x')
        .then(() => latch)
        .then(() => world.act('y')),
    ]);
  },
  'a consumer that polls a queue': (job, world) => {
    const items: string[] = [];
    let isDone = false;
    const consume = async () => {
      while (!isDone) {
        const item = items.shift();
        await (item ? world.act(`use ${item}`) : world.read(70));
      }
    };
    const producing = course(job, world, (name) => items.push(name)).finally(() => {
      isDone = true;
    });
    return Promise.all([producing, consume()]);
  },
  'a limiter that is entered before the read': (job, { read, act }) => {
    const limit = semaphore(2);
    const send = (name: string) =>
      read(50)
        .then(() => job.sleep(`rest ${name}`, '1h'))
        .then(() => act(name));
    return Promise.all([...'abcde'].map((name) => limit(() => send(name))));
  },
};

describe('no pass stalls or warns', () => {
  for (const [title, handler] of Object.entries(CASES)) {
    for (const addsSteps of [false, true]) {
      it(`with ${title}${addsSteps ? ' and added steps' : ''}`, async () => {
        const done = await simulate(async (job, world) => {
          await (addsSteps && world.pass > 2 && world.act('added before'));
          await handler(job, world);
          await (addsSteps && world.pass > 4 && world.act('added after'));
          await job.sleep('survey', '1h');
          await job.sleep('last', '1h');
        });
        const { passes } = done.execution;
        assert.deepEqual([done.errors, done.warnings, done.effects], [[], [], [...new Set(done.effects)]]);
        assert.ok(passes <= 10 && done.leasedMs <= passes * MAX_PASS_MS, `${passes} passes took ${done.leasedMs} ms`);
      });
    }
  }
});
