// Checks races that work outside steps decides. Either branch may win, but never both. REPLAY_SEEDS sets the number of
// generated races.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LeasedJob } from '../src/index.js';
import { PERIOD_MS } from '../src/replay/inference/idle-timer.js';
import { callbackRace, handMadeRace, lockRace, queueRace } from './support/concurrency.js';
import { randomOf } from './support/random-handlers.js';
import { type SimulatedHandler, simulate, type World } from './support/simulation.js';

const FIRST_SEED = Number(process.env.REPLAY_FIRST_SEED ?? 0);
const SEEDS = Number(process.env.REPLAY_SEEDS ?? 30);
const DELAYS_MS = [1, 20, 300, 1200, 3000, 10_000];

type Part = (job: LeasedJob, world: World) => Promise<unknown>;

function step(name: string, ms = 0): Part {
  return (_, { act }) => act(name, ms);
}

function sleep(name: string, seconds: number): Part {
  return (job) => job.sleep(name, `${seconds}s`);
}

function read(firstMs: number, laterMs = firstMs): Part {
  return (_, world) => world.read(world.pass === 1 ? firstMs : laterMs);
}

const standardRace: typeof handMadeRace = (branches) => Promise.race(branches.map((branch) => branch()));

function race(branches: Part[][], before: Part[] = [], after: Part[] = [], first = standardRace): SimulatedHandler {
  return async (job, world) => {
    const run = async (parts: Part[]) => {
      for (const part of parts) {
        await part(job, world);
      }
    };
    if (before.length > 0) {
      await run(before);
    }
    const winner = await first(branches.map((parts, index) => () => run(parts).then(() => 'ABC'[index])));
    await run([...after, step(`win ${winner}`), sleep('rest', 4), step(`end ${winner}`), sleep('last', 3600)]);
  };
}

const pathOf = (effects: string[]) => [...new Set(effects)].filter((each) => /^(win|end)/.test(each)).join();

describe('a race that a read has decided', () => {
  const [slow, fast] = [read(3000, 20), read(20, 3000)];
  const tails = [
    [step('a'), slow],
    [step('b', 1500), fast],
  ];
  const cases: Record<string, SimulatedHandler> = {
    'before the steps': race([
      [slow, step('a')],
      [fast, step('b')],
    ]),
    'between the steps': race([
      [step('a'), slow, step('a2')],
      [step('b'), fast, step('b2')],
    ]),
    'after the steps': race(tails),
    'after the steps and the race': race(tails, [], [read(5000)]),
    'before a step that both paths share': race(tails, [], [step('log')]),
    'against a sleep': race([
      [step('a', 2000), slow, step('a2')],
      [read(1500), sleep('limit', 1)],
    ]),
    'before a step that a deployment adds': race(tails, [], [async (_, { pass, act }) => pass > 3 && act('audit')]),
  };
  for (const [title, handler] of Object.entries(cases)) {
    it(`keeps its winner with reads ${title}`, async () => {
      const { effects, errors, warnings, leasedMs } = await simulate(handler);
      assert.deepEqual([pathOf(effects), errors, warnings], ['win B,end B', [], []]);
      assert.ok(leasedMs < PERIOD_MS);
    });
  }

  it('fails before new work if a timer takes over, and keeps its winner in the retry', async () => {
    const slowOnce: Part = (_, world) => world.read(world.pass === 2 ? 3000 : 20);
    const { effects, errors } = await simulate(race([[read(1000)], [step('b'), slowOnce]]));
    assert.match(errors.join(), /^the handler reached step\("win A"\), but not the step "win B"/);
    assert.equal(pathOf(effects), 'win B,end B');
  });

  it('lets a deployment add steps after reads that have timeouts', async () => {
    const timed: Part = (_, world) => Promise.race([new Promise(() => {}), world.read(50).then(() => {})]);
    const added =
      (name: string): Part =>
      async (_, { pass, act }) =>
        pass > 1 && act(name);
    const branches = [[sleep('limit', 30)], [timed, added('y'), step('b'), timed, added('z')]];
    const { effects, errors } = await simulate(race(branches, [step('first'), timed, added('x')]));
    assert.deepEqual([effects.join(), errors], ['first,b,win B,x,y,z,end B', []]);
  });

  it('warns if a branch takes over before any has made a call', async () => {
    const { warnings } = await simulate(race([[slow], [fast, step('b')]]));
    assert.match(warnings.join(), /reached step\("win A"\).*, but not .*the step "win B"/);
  });
});

interface Generated {
  first: typeof standardRace;
  maxKills: number;
  /** Where the race runs, relative to a step that stores its winner. */
  stored?: 'before' | 'inside';
  /** Whether one branch makes no call. */
  hasTimer?: boolean;
}

async function runGenerated(seed: number, { first, maxKills, stored, hasTimer }: Generated) {
  const random = randomOf(seed);
  const delay = () => DELAYS_MS[random(DELAYS_MS.length)] ?? 0;
  const timer: Part = (_, world) => world.read(delay());
  const reads = () => (random(3) > 0 ? [timer] : []);
  const call = (name: string) => [
    random(3) > 0 || stored === 'inside' ? step(name, delay()) : sleep(name, 1 + random(3)),
    ...reads(),
  ];
  const branch = (name: string) => [...reads(), ...call(name), ...(random(2) ? call(`${name}2`) : [])];
  const branches = [...'abc'.slice(random(2))].map(branch);
  const before = random(2) ? [step('first')] : [];
  const handler: SimulatedHandler = (job, world) => {
    const storing: typeof first = async (starts) => {
      const winner = stored === 'before' ? await first(starts) : undefined;
      return (await job.step('winner', () => winner ?? first(starts))) as never;
    };
    return race(hasTimer ? branches.with(0, [timer]) : branches, before, [], stored ? storing : first)(job, world);
  };
  let kills = maxKills;
  return simulate(handler, {
    latencyMs: () => random(10),
    fault: () => (random(12) === 0 && kills-- > 0 ? 'kill' : undefined),
  });
}

function check(title: string, generated: Generated, count: number, moreSeeds: number[] = []): void {
  it(title, async () => {
    const failures: string[] = [];
    for (const seed of [...Array.from({ length: count }, (_, index) => FIRST_SEED + index), ...moreSeeds]) {
      const { effects, errors, warnings, longestStallMs } = await runGenerated(seed, generated);
      const hasOnePath = /^win (.),end \1$/.test(pathOf(effects)) && errors.length === 0;
      const isReported = generated.first === callbackRace && /, but not |didn't reach/.test(warnings.join());
      const isQuiet = warnings.length === 0 && longestStallMs < PERIOD_MS / 2;
      if (!(generated.stored ? hasOnePath && isQuiet : hasOnePath || isReported)) {
        failures.push(`seed ${seed}: ${effects} ${longestStallMs} ms ${errors} ${warnings}`);
      }
    }
    assert.equal(failures.length, 0, `${failures.length} seeds failed\n${failures.join('\n')}`);
  });
}

describe('a generated race', () => {
  check('takes one path', { first: standardRace, maxKills: 0 }, SEEDS);
  check('takes one path despite kills', { first: standardRace, maxKills: 3 }, SEEDS, [368]);
  check('takes one path with new Promise', { first: handMadeRace, maxKills: 3 }, SEEDS);
  check('takes one path or warns with callbacks', { first: callbackRace, maxKills: 3 }, SEEDS, [261]);
});

describe('a step that returns the winner causes no failure, warning or period', () => {
  const races = {
    reads: { first: standardRace },
    'a timer': { first: standardRace, hasTimer: true },
    'a queue': { first: queueRace },
    'a lock': { first: lockRace },
  };
  for (const [title, shape] of Object.entries(races)) {
    for (const stored of ['inside', 'before'] as const) {
      check(`with a race on ${title} ${stored} it`, { ...shape, stored, maxKills: 2 }, Math.ceil(SEEDS / 10), [28, 29]);
    }
  }
});
