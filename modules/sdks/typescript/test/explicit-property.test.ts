// Checks that generated handlers with tryStep, waitForAny and joins have the effects of one uninterrupted run. To try
// more of them, set REPLAY_SEEDS to their number, and REPLAY_FIRST_SEED to the first.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { type LeasedJob, type StepContext, StepFailedError } from '../src/index.js';
import {
  ATTEMPTS,
  type Choice,
  expectedEffects,
  type Node,
  type Program,
  randomProgram,
  type Saga,
} from './support/explicit-programs.js';
import { HOUR } from './support/model-execution.js';
import { randomOf } from './support/random-handlers.js';
import { Simulation, type World } from './support/simulation.js';

const FIRST_SEED = Number(process.env.REPLAY_FIRST_SEED ?? 0);
const SEEDS = Number(process.env.REPLAY_SEEDS ?? 10);
const DELAYS_MS = [0, 1, 20, 100, 700, 1500, 6000, 10_000];
const READ_ERROR = 'a read has failed';
/** A stall is measured to the last read, so one of a minute can seem a little shorter. */
const MAX_STALL_MS = 50_000;

interface Conditions {
  hasFailingReads?: boolean;
  hasKills?: boolean;
  hasOutages?: boolean;
  /** A deployment also allows more tries. */
  deployment?: 'adds steps' | 'adds and removes steps';
  /** Replaces one of the two calls with what a handler would write without it. */
  native?: 'try' | 'race';
}

/** One execution of a generated program. Every pass has other delays. */
class Trial {
  readonly #program: Program;
  readonly #random: (bound: number) => number;
  readonly #deployedAt: number;
  /** The idempotency keys of each provider's calls. */
  readonly #calls = new Map<string, string[]>();
  /** The number of tries that the code allowed when each provider last failed. */
  readonly #allowed = new Map<string, number>();
  /** For each place, 0 if the deployment adds a step there, and 1 if it removes one. */
  readonly #changes = new Map<string, number>();
  #failedReads = 0;
  #faults = 0;

  constructor(
    seed: number,
    private readonly conditions: Conditions,
  ) {
    this.#program = randomProgram(randomOf(seed));
    this.#random = randomOf(~seed);
    this.#deployedAt = conditions.deployment ? 2 + this.#random(10) : Infinity;
  }

  async check(): Promise<void> {
    const [random, { hasKills, hasOutages }] = [this.#random, this.conditions];
    const fault = () => (random(3) === 0 ? 'shutdown' : 'kill');
    const simulation = new Simulation((job, world) => this.#run(job, world, this.#program.nodes), {
      fault: () => (hasKills && random(20) === 0 && this.#faults++ < 8 ? fault() : undefined),
      latencyMs: () => random(10),
      queuedMs: () => (hasOutages && random(4) === 0 ? random(100) * HOUR + random(1000) : 0),
    });
    this.#program.sentAt.forEach((ms, name) => simulation.clock.after(ms, () => simulation.execution.send(name)));
    const { execution, effects, errors, warnings, longestStallMs } = await simulation.run();

    const expected = expectedEffects(this.#program, {
      startOf({ id }, round) {
        // Without a deadline, an event had arrived before the round.
        const isRound = ({ name, use = 1 }: { name: string; use?: number }) =>
          [`${id} (decision)`, `${id} (deadline)`].includes(name) && use === round;
        const { started_at = '' } = execution.steps.find(isRound) ?? {};
        return Date.parse(started_at);
      },
      isGivenUp: (name) => this.#isGivenUp(name, effects),
    });
    // A kill between an effect and its report repeats the effect.
    const actual = hasKills ? [...new Set(effects)] : effects;
    assert.deepEqual(actual.toSorted(), expected.sort(), 'the effects differ');
    assert.equal(execution.state, 'completed');
    assert.equal(errors.filter((error) => !error.includes(READ_ERROR)).join(), '');
    this.#calls.forEach((keys) => assert.equal(new Set(keys).size, 1, 'an idempotency key has changed'));
    // In any handler, a step that was removed from a join looks like a slow branch, so the worker can wait, and warn.
    if (this.conditions.deployment !== 'adds and removes steps') {
      assert.equal(warnings.join(), '');
      assert.ok(longestStallMs < MAX_STALL_MS, `a pass has stalled for ${longestStallMs} ms`);
    }
  }

  /** A kill can lose a failed try, so that the provider gets one more call, and recovers. */
  #isGivenUp(name: string, effects: string[]): boolean {
    const isLost = (this.#program.failures.get(name) ?? 0) >= (this.#allowed.get(name) ?? ATTEMPTS);
    return isLost && !(this.#faults > 0 && effects.includes(name));
  }

  #delayMs(): number {
    return DELAYS_MS[this.#random(DELAYS_MS.length)] ?? 0;
  }

  async #run(job: LeasedJob, world: World, nodes: Node[] = []): Promise<void> {
    for (const node of nodes) {
      await this.#between(job, world, node.id);
      if (node.kind === 'step') {
        await world.act(node.id, this.#delayMs());
      } else if (node.kind === 'sleep') {
        await job.sleep(node.id, '7h');
      } else if (node.kind === 'join') {
        await Promise.all(node.parts.map((part) => this.#run(job, world, part)));
      } else {
        const next = node.kind === 'choice' ? this.#choice(job, world, node) : this.#saga(job, world, node);
        await this.#run(job, world, await next);
      }
    }
  }

  /** Reads outside steps, or runs a step that the deployment adds or removes. */
  async #between(job: LeasedJob, { pass, read }: World, place: string): Promise<void> {
    const { deployment, hasFailingReads } = this.conditions;
    this.#changes.set(place, this.#changes.get(place) ?? this.#random(12));
    const isAdded = this.#changes.get(place) === 0 && pass >= this.#deployedAt;
    const isKept = this.#changes.get(place) === 1 && pass < this.#deployedAt && deployment === 'adds and removes steps';
    if (isAdded || isKept) {
      await job.step(`${place} ${isAdded ? 'added' : 'removed'}`, () => read(this.#delayMs()));
    } else if (this.#random(3) === 0) {
      await read(this.#delayMs());
      if (hasFailingReads && this.#random(10) === 0 && this.#failedReads++ < 4) {
        throw new Error(READ_ERROR);
      }
    }
  }

  async #choice(job: LeasedJob, world: World, choice: Choice): Promise<Node[] | undefined> {
    const { id, events, parts } = choice;
    for (let round = 1; round <= choice.rounds; round++) {
      const event = await this.#first(job, choice, round);
      if (event) {
        await world.act(`${id} ${event}`);
        return parts[events.indexOf(event)];
      }
      await world.act(`${id} remind ${round}`);
    }
    await world.act(`${id} expired`);
    return parts.at(-1);
  }

  async #first(job: LeasedJob, { id, events, hours, isInstant }: Choice, round: number): Promise<string | undefined> {
    const timeout = isInstant ? new Date(round * hours * HOUR) : `${hours}h`;
    if (this.conditions.native === 'race') {
      const waits = events.map((event) => job.waitForEvent(event, { timeout: '300d' }).then(() => event));
      return Promise.race([...waits, job.sleep(`${id} (deadline)`, timeout).then(() => undefined)]);
    }
    const { event, value } = await job.waitForAny(id, { events, timeout });
    assert.equal(value, event);
    return event;
  }

  async #saga(job: LeasedJob, world: World, { id, providers, onSuccess, onFailure }: Saga): Promise<Node[]> {
    const done: string[] = [];
    try {
      for (const name of providers) {
        await this.#provider(job, world, name);
        done.unshift(name);
        await this.#between(job, world, `${name} after`);
      }
      return onSuccess;
    } catch (error) {
      if (this.conditions.native === 'try' ? job.suspended : !(error instanceof StepFailedError)) {
        throw error;
      }
      for (const name of [...done, id]) {
        await world.act(`undo ${name}`);
      }
      return onFailure;
    }
  }

  #provider(job: LeasedJob, { pass, read, effect }: World, name: string): Promise<unknown> {
    // The deployment allows more tries, which must not revive a step that was given up.
    const attempts = pass < this.#deployedAt ? ATTEMPTS : ATTEMPTS + 2;
    const work = async ({ idempotencyKey }: StepContext) => {
      await read(this.#delayMs());
      const keys = [...(this.#calls.get(name) ?? []), idempotencyKey];
      this.#calls.set(name, keys);
      if (keys.length <= (this.#program.failures.get(name) ?? 0)) {
        this.#allowed.set(name, attempts);
        throw new Error('unavailable');
      }
      effect(name);
    };
    return this.conditions.native === 'try' ? job.step(name, work) : job.tryStep(name, work, { attempts });
  }
}

/** Returns the error of each seed that fails. */
async function failuresOf(conditions: Conditions, first: number, count: number): Promise<string[]> {
  const failures: string[] = [];
  for (let seed = first; seed < first + count; seed++) {
    await new Trial(seed, conditions).check().catch((error: Error) => failures.push(`seed ${seed}: ${error.message}`));
  }
  return failures;
}

const FAULTS = { hasFailingReads: true, hasKills: true, hasOutages: true };
const CONDITIONS: Record<string, Conditions> = {
  'slow reads': {},
  'failing reads': { hasFailingReads: true },
  kills: { hasKills: true },
  outages: { hasOutages: true },
  'added steps': { deployment: 'adds steps' },
  'removed steps': { deployment: 'adds and removes steps' },
  'all faults and added steps': { ...FAULTS, deployment: 'adds steps' },
  'all faults and removed steps': { ...FAULTS, deployment: 'adds and removes steps' },
};

for (const [name, conditions] of Object.entries(CONDITIONS)) {
  it(`generated handlers take one path with ${name}`, async () => {
    const failures = await failuresOf(conditions, FIRST_SEED, SEEDS);
    assert.ok(failures.length === 0, failures.join('\n'));
  });
}

for (const native of ['try', 'race'] as const) {
  it(`the check finds the wrong effects of a native ${native}`, async () => {
    assert.match((await failuresOf({ native, hasOutages: true }, 0, 10)).join(), /the effects differ/);
  });
}
