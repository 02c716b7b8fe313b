// Checks that time can change when a job continues, but never what it does. To try more generated handlers, set
// REPLAY_SEEDS to their number, and REPLAY_FIRST_SEED to the first.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { HandlerState } from '../src/replay/handler-state.js';
import { HOUR } from './support/model-execution.js';
import { randomHandler, randomOf, runWithPlainPromises } from './support/random-handlers.js';
import { type SimulatedHandler, Simulation } from './support/simulation.js';

const FIRST_SEED = Number(process.env.REPLAY_FIRST_SEED ?? 0);
const SEEDS = Number(process.env.REPLAY_SEEDS ?? 20);
const DELAYS_MS = [0, 1, 20, 100, 700, 1500, 6000, 10_000];
const WARM_WORKER = new HandlerState('run', () => {});

interface Conditions {
  hasFaults?: boolean;
  /** Whether workers can be away until several waits have ended. */
  hasOutages?: boolean;
  hasHelpers?: boolean;
  deployment?: 'adds' | 'removes';
}

/** Each second of a generated handler lasts an hour, so that no delay decides a race. */
async function check(seed: number, { hasFaults, hasOutages, hasHelpers, deployment }: Conditions): Promise<void> {
  const earlyEvents: string[] = [];
  const program = randomHandler(seed, {
    earlyEvents,
    hasHelpers,
    isFlat: hasOutages || (!hasHelpers && seed % 4 === 0),
  });
  const expected = await runWithPlainPromises(program);
  if (expected.hasTie) {
    return;
  }
  const random = randomOf(~seed);
  const delay = () => DELAYS_MS[random(DELAYS_MS.length)] ?? 0;
  const deployedAt = 2 + random(8);
  const changed = new Map<string, boolean>();
  const handler: SimulatedHandler = (job, { pass, read, effect }) => {
    const sleep = (name: string, hours: number) => job.sleep(name, `${hours}h`);
    return program({
      effect,
      sleep,
      beat: () => read(5000),
      call: (name, hours) => sleep(name, hours).then(() => name),
      step: (name, work) => job.step(name, () => (random(4) === 0 ? read(delay()).then(work) : work())),
      event(name, hours, timeout) {
        simulation.execution.answers.set(name, hours * HOUR);
        return job.waitForEvent(name, { timeout: `${timeout}h` }).then(({ value }) => value);
      },
      between(place) {
        changed.set(place, changed.get(place) ?? random(6) === 0);
        if (changed.get(place) && deployment === (pass < deployedAt ? 'removes' : 'adds')) {
          return job.step(place, () => read(delay()));
        }
        return random(3) === 0 ? read(delay()) : undefined;
      },
    });
  };
  let faults = hasFaults ? 8 : 0;
  const simulation: Simulation = new Simulation(handler, {
    fault: () => (random(20) === 0 && faults-- > 0 ? (random(3) === 0 ? 'shutdown' : 'kill') : undefined),
    latencyMs: () => random(10),
    queuedMs: () => (hasOutages && hasJustEndedWait(simulation) ? random(10_000) * HOUR : 0),
    worker: seed % 2 === 0 ? WARM_WORKER : undefined,
  });
  earlyEvents.forEach((name) => simulation.execution.send(name));
  const { execution, effects, errors } = await simulation.run();
  assert.deepEqual(errors, []);
  assert.deepEqual([...(hasFaults ? new Set(effects) : effects)].sort(), expected.effects);
  assert.deepEqual(execution.reports.at(-1)?.result, expected.result);
  if (deployment !== 'removes') {
    assert.doesNotMatch(execution.reports.map(({ log }) => log).join(), /stopped waiting|, but not /);
  }
}

function hasJustEndedWait({ execution, clock }: Simulation): boolean {
  return execution.steps.some(({ until, ended_at = '' }) => until && Date.parse(ended_at) === clock.now);
}

describe('generated handlers have the effects of one uninterrupted run', () => {
  const cases: Record<string, Conditions> = {
    'with work outside steps': {},
    'with limiters and background tasks': { hasHelpers: true },
    'through kills and shutdowns': { hasFaults: true },
    'if several waits end before a worker is available': { hasOutages: true, hasFaults: true },
    'if a deployment adds steps': { deployment: 'adds', hasFaults: true },
    'if a deployment removes steps': { deployment: 'removes', hasFaults: true },
  };
  for (const [title, conditions] of Object.entries(cases)) {
    it(title, async () => {
      const failures = new Map<number, unknown>();
      for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        await check(seed, conditions).catch((error) => failures.set(seed, error));
      }
      const [first] = failures.values();
      assert.equal(failures.size, 0, `${failures.size} seeds failed: ${[...failures.keys()].slice(0, 20)}\n${first}`);
    });
  }

  for (const seed of [87, 90, 102, 103, 112, 123, 164, 181, 197, 271]) {
    it(`with a limiter or a shared promise beside a race, in seed ${seed}`, () => check(seed, { hasHelpers: true }));
  }

  it('if a branch that is reading is not counted', () => check(103, {}));

  it("if a removed step withholds a race's winner while its loser is deferred", () =>
    check(126, { deployment: 'removes', hasFaults: true }));

  it('if a pass misses the end of an earlier race', () => check(158, { deployment: 'removes', hasFaults: true }));

  it('if a removed step has cost the period before a race that reads', () =>
    check(500_024, { deployment: 'removes', hasFaults: true }));

  it('if a step is added before an open wait', () => check(148, { deployment: 'adds', hasFaults: true }));

  it('if a race has ended by the time that its last wait begins', () =>
    check(103, { deployment: 'adds', hasFaults: true }));

  it("if an earlier race's loser is still working at a suspension", () =>
    check(39, { hasOutages: true, hasFaults: true }));
});
