// Generates handlers from steps, waits and combinators, and runs them with plain promises to get the expected effects.
import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { handMadeRace, semaphore, withHeartbeat } from './concurrency.js';

/** What a generated handler needs. Durations are in seconds. */
export interface Runtime {
  step(name: string, work: () => unknown): Promise<unknown>;
  sleep(name: string, seconds: number): Promise<unknown>;
  /** Runs a child that is due after a delay, and returns its name. */
  call(name: string, seconds: number): Promise<unknown>;
  /** Waits for an event that is sent after a delay. Returns its name, or `undefined` after the timeout. */
  event(name: string, seconds: number, timeoutSeconds: number): Promise<unknown>;
  effect(text: string): void;
  /** Pauses a background task. */
  beat?(): Promise<unknown>;
  /** Is called between calls, where a handler can work outside steps, and a deployment can add or remove a step. */
  between?(place: string): Promise<unknown> | undefined;
}

export type Program = (runtime: Runtime) => Promise<unknown>;

class Declined extends Error {}

const MAX_DEPTH = 3;
const MAX_SECONDS = 10_000;

/** Returns a generator of integers below a bound. */
export function randomOf(seed: number): (bound: number) => number {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

export interface Shape {
  /** Receives the names of the events that must be sent before the handler starts. Without it, there are none. */
  earlyEvents?: string[];
  /** Gives each branch one wait, so that the winners don't depend on when a worker is available. */
  isFlat?: boolean;
  /** Adds limiters, background tasks, branches that await each other, and races that are built with `new Promise`. */
  hasHelpers?: boolean;
}

/** Returns a handler in which every race has a clear winner, so that its effects don't depend on real time. */
export function randomHandler(seed: number, { earlyEvents, isFlat, hasHelpers }: Shape = {}): Program {
  const random = randomOf(seed);
  const pick = <T>(...choices: (() => T)[]) => (choices[random(choices.length)] as () => T)();
  const several = <T>(make: (index: number) => T) => Array.from({ length: 2 + random(2) }, (_, index) => make(index));
  let names = 0;
  const fresh = (kind: string) => `${kind}${names++}`;

  function delayed(program: Program): Program {
    const [before, after] = [fresh('before'), fresh('after')];
    return async (runtime) => {
      const work = runtime.between?.(before);
      if (work) {
        await work;
      }
      const value = await program(runtime);
      await runtime.between?.(after);
      return value;
    };
  }

  /** Passes the value on through a step that is named after it, so that each path has its own effect. */
  function noted(program: Program): Program {
    const [name, inner] = [fresh('note'), delayed(program)];
    return async (runtime) => {
      const value = JSON.stringify((await inner(runtime)) ?? null);
      const path = createHash('sha256').update(value).digest('hex').slice(0, 4);
      await runtime.step(`${name} ${path}`, () => runtime.effect(`${name} ${value}`));
      return JSON.parse(value);
    };
  }

  function step(): Program {
    const name = fresh('step');
    return (runtime) =>
      runtime.step(name, () => {
        runtime.effect(name);
        return name;
      });
  }

  function failingStep(): Program {
    const name = fresh('declined');
    return (runtime) => runtime.step(name, () => Promise.reject(new Declined(name)));
  }

  function wait(): Program {
    const [name, seconds, timeout] = [fresh('wait'), 1 + random(MAX_SECONDS), 1 + random(MAX_SECONDS)];
    return pick<Program>(
      () => (runtime) => runtime.sleep(name, seconds).then(() => name),
      () => (runtime) => runtime.call(name, seconds),
      () => (runtime) => runtime.event(name, seconds, timeout),
    );
  }

  function earlyEvent(): Program {
    const name = fresh('early');
    earlyEvents?.push(name);
    return earlyEvents ? (runtime) => runtime.event(name, 0, 1) : step();
  }

  function nestedSteps(): Program {
    const [name, inner] = [fresh('outer'), step()];
    return (runtime) => runtime.step(name, () => inner(runtime));
  }

  /** Begins waits one after another, and races them afterward. */
  function raceOfWaits(): Program {
    const waits = several(() => [pick(wait, () => sequence([wait()])), fresh('between')] as const);
    return async (runtime) => {
      const promises: Promise<unknown>[] = [];
      for (const [program, place] of waits) {
        promises.push(program(runtime));
        await runtime.between?.(place);
      }
      return Promise.race(promises);
    };
  }

  function raceOfBranches(): Program {
    const branches = several(() => delayed(wait()));
    return (runtime) => Promise.race(branches.map((branch) => branch(runtime)));
  }

  function sequence(programs: Program[]): Program {
    return async (runtime) => {
      const values: unknown[] = [];
      for (const program of programs) {
        values.push(await program(runtime));
      }
      return values;
    };
  }

  function caught(program: Program): Program {
    return async (runtime) => {
      try {
        return await program(runtime);
      } catch (error) {
        const errors: unknown[] = error instanceof AggregateError ? error.errors : [error];
        if (!errors.every((each) => each instanceof Declined || each instanceof AggregateError)) {
          throw error;
        }
        return 'caught';
      }
    };
  }

  /** Repeats names. Each round has its own value, so that a wrong number shows. */
  function loop(): Program {
    const [name, seconds, failing] = [fresh('loop'), 1 + random(MAX_SECONDS), random(4)];
    const sleeps = several(() => random(2) === 0);
    const round = (sleep: boolean, index: number) => async (runtime: Runtime) => {
      const work = () => (index === failing ? Promise.reject(new Declined(name)) : index);
      const value = await caught(() => runtime.step(name, work))(runtime);
      return [value, sleep ? await runtime.sleep(`${name} rest`, seconds) : null];
    };
    return sequence(sleeps.map(round));
  }

  /** The step that is called first finishes last. */
  function raceOfSteps(): Program {
    const [slow, quick] = [fresh('slow'), fresh('quick')];
    return async (runtime) => {
      let release = () => {};
      const gate = new Promise<void>((resolve) => {
        release = resolve;
      });
      const steps = [runtime.step(slow, () => gate.then(() => slow)), runtime.step(quick, () => quick)];
      return Promise.race(steps).finally(release);
    };
  }

  function combination(depth: number): Program {
    const immediate = random(3);
    const branches = several((index) => {
      const branch = random(5) === 0 ? failingStep() : any(depth + 1);
      return delayed(index === immediate ? branch : sequence([wait(), branch]));
    });
    const combine = pick<(promises: Promise<unknown>[]) => Promise<unknown>>(
      () => (promises) => Promise.all(promises),
      () => (promises) => Promise.race(promises),
      () => (promises) => Promise.any(promises),
      () => async (promises) => (await Promise.allSettled(promises)).map(({ status }) => status),
    );
    return caught((runtime) => combine(branches.map((branch) => branch(runtime))));
  }

  /** A longer sleep fixes its duration, because the sleeps of different passes can overlap. */
  function limited(): Program {
    const [seconds, names] = [random(2) * (1 + random(MAX_SECONDS)), several(() => fresh('item'))];
    return (runtime) => {
      const limit = semaphore(1);
      const send = async (name: string) => {
        await runtime.step(name, () => name);
        await (seconds > 0 && runtime.sleep(`${name} rest`, seconds));
      };
      const items = names.map(async (name) => {
        await runtime.between?.(`before ${name}`);
        await limit(() => send(name));
      });
      return Promise.all([...items, seconds > 0 && runtime.sleep(`${names[0]} total`, 4 * seconds)]);
    };
  }

  function helper(): Program {
    const [first, second] = [delayed(wait()), delayed(wait())];
    return pick<Program>(
      limited,
      () => (runtime) => withHeartbeat(() => first(runtime), runtime.beat ?? (() => new Promise(() => {}))),
      () => (runtime) => handMadeRace([() => first(runtime), () => second(runtime)]),
      () => (runtime) => {
        const shared = first(runtime);
        return Promise.all([shared, sequence([second, () => shared])(runtime)]);
      },
    );
  }

  function any(depth: number): Program {
    if (hasHelpers && random(2) === 0) {
      return noted(helper());
    }
    const leaf = () => pick(step, wait, loop, raceOfSteps, raceOfWaits, raceOfBranches, earlyEvent, nestedSteps);
    const nested = [() => combination(depth), () => sequence(several(() => any(depth + 1)))];
    return noted(depth < MAX_DEPTH ? pick(leaf, ...nested) : leaf());
  }

  if (isFlat) {
    return sequence([...several(() => noted(pick(raceOfWaits, raceOfBranches))), wait()]);
  }
  // The last wait separates the end of the handler from the steps of branches that have lost.
  return sequence([noted(combination(1)), any(1), noted(wait()), wait()]);
}

/** Runs a handler once, on a virtual clock, and returns its result, its effects and whether waits ended together. */
export async function runWithPlainPromises(handler: Program) {
  const effects: string[] = [];
  const timers: { at: number; fire(): void }[] = [];
  let now = 0;
  let hasTie = false;
  const after = (seconds: number, value?: string) =>
    new Promise((resolve) => timers.push({ at: now + seconds, fire: () => resolve(value) }));
  let outcome: { result: unknown } | undefined;
  void handler({
    step: async (_, work) => (await work()) ?? null,
    sleep: (_, seconds) => after(seconds),
    call: (name, seconds) => after(seconds, name),
    event: (name, seconds, timeout) =>
      seconds === 0 ? Promise.resolve(name) : seconds < timeout ? after(seconds, name) : after(timeout),
    effect: (text) => effects.push(text),
  }).then((result) => {
    outcome = { result: JSON.parse(JSON.stringify(result)) };
  });
  for (await setImmediate(); !outcome; await setImmediate()) {
    const [next] = timers.sort((a, b) => a.at - b.at).splice(0, 1);
    now = next?.at ?? now;
    hasTie ||= timers[0]?.at === now;
    next?.fire();
  }
  return { ...outcome, effects: effects.sort(), hasTie };
}
