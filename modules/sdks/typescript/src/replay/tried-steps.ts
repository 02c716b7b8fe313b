import { inspect } from 'node:util';
import { cut, summaryOf } from '../errors/error-text.js';
import { durationMs, ignoredNote, retryDelayMs } from '../reporting/retry-after.js';
import { JobFailure, StepFailedError } from '../tasks/leased-job.js';
import type { StepContext, TryStepOptions } from '../tasks/resumable.js';
import { type HandlerPass, isSuspension } from './handler-pass.js';
import { guard, type UnhandledPromises } from './rejection-guard.js';
import { enclosingStep } from './step-work.js';

const FAILED = '(failed)';
const BACKOFF_SUFFIX = ' (backoff)';
const FAILED_SUFFIX = ' (failed)';
const MAX_ATTEMPTS = 100;
const MAX_REASON_BYTES = 512;
/** The backoff stops doubling here. */
const BACKOFF_CAP_MS = 3_600_000;
/** The same as for `retryAfter`. */
const MAX_BACKOFF_DAYS = 30;

type Work = (step: StepContext) => unknown;
type Policy = { attempts: number; backoffMs: number };

/** What a failed try stores under the key `(failed)`. All SDKs use this format, and the timeline reads it. */
interface FailedTry {
  /** The idempotency key of the first try. */
  key: string;
  reason: string;
  last: boolean;
  delay_ms?: number | undefined;
}

type Verdict = Omit<FailedTry, 'key'>;

/** The job's own methods, which also stop a loop that repeats a refused call. */
interface Steps {
  step(name: string, work: Work): Promise<unknown>;
  sleep(name: string, ms: number): Promise<unknown>;
}

/**
 * Runs the calls of `tryStep` in one pass, each as a loop of steps and sleeps. A failed try is stored as a value that says
 * what follows it, so neither a crash nor a deployment with other options can revive a step that was given up.
 */
export class TriedSteps {
  /** The names of the calls that haven't ended. */
  readonly #active = new Set<string>();
  readonly #thrown: { error: JobFailure; unhandled: UnhandledPromises }[] = [];

  constructor(private readonly pass: HandlerPass) {}

  /** Throws if the call is refused. */
  run(steps: Steps, name: string, work: Work, options: TryStepOptions | undefined): Promise<unknown> {
    const { pass } = this;
    pass.checkName('name of tryStep', name, BACKOFF_SUFFIX);
    pass.requireOutsideStep(`tryStep("${name}")`);
    if (typeof work !== 'function') {
      // The promise of a function that has been called must not end the process.
      Promise.resolve(work).catch(() => {});
      throw pass.reject(
        `the work of tryStep("${name}") has the type ${typeof work}; expected a function, such as () => f() instead of f()`,
      );
    }
    const policy = this.#policyOf(name, options ?? {});
    // Once the pass is over, the call is refused anyway, and an earlier one may not have unwound yet.
    if (this.#active.has(name) && !pass.isOver) {
      throw pass.reject(`the step name "${name}" is used twice at the same time; add an ID to the name`);
    }
    return this.#repeat(steps, name, work, policy);
  }

  /** Refuses a step inside a try. A replay skips it with the try, and so couldn't number its uses. */
  checkNesting(step: string): void {
    const outer = enclosingStep(this.pass);
    if (outer !== undefined && this.#active.has(outer)) {
      throw this.pass.reject(
        `the step "${step}" is inside tryStep("${outer}"), which can't contain steps; give each part its own tryStep`,
      );
    }
  }

  /** Returns the stored value of a step. A deployment may have made it a plain one, which can't continue the tries. */
  read(name: string, value: unknown): unknown {
    if (this.#active.has(name) || !isFailedTry(value)) {
      return value;
    }
    const message = `"${name}" is stored as a failed try, but is now a plain step; use tryStep, or redeliver with restart`;
    return Promise.reject(this.pass.reject(message));
  }

  /** Throws the first failure that no code of the handler has seen. */
  throwIfUnhandled(): void {
    const first = this.#thrown.splice(0).find(({ unhandled }) => unhandled.size > 0);
    if (first) {
      throw first.error;
    }
  }

  #policyOf(name: string, options: TryStepOptions): Policy {
    const invalid = (subject: string, value: unknown, expected: string) =>
      this.pass.reject(`tryStep("${name}") has ${subject} ${inspect(value).slice(0, 200)}; expected ${expected}`);
    const { attempts = 3, backoff = '1s', ...unknown } = options;
    if (typeof options !== 'object' || Object.keys(unknown).length > 0) {
      throw invalid('the options', options, 'an object with only attempts and backoff');
    }
    if (!Number.isInteger(attempts) || attempts < 1 || attempts > MAX_ATTEMPTS) {
      throw invalid('attempts', attempts, `an integer from 1 to ${MAX_ATTEMPTS}`);
    }
    const backoffMs = typeof backoff === 'number' ? backoff : durationMs(String(backoff));
    if (!(backoffMs >= 0 && backoffMs <= MAX_BACKOFF_DAYS * 86_400_000)) {
      throw invalid('the backoff', backoff, `a duration such as '5s', or milliseconds, up to ${MAX_BACKOFF_DAYS} days`);
    }
    return { attempts, backoffMs };
  }

  async #repeat(steps: Steps, name: string, work: Work, policy: Policy): Promise<unknown> {
    const { queue } = this.pass;
    let firstKey: string | undefined;
    this.#active.add(name);
    try {
      for (let tries = 1; ; tries++) {
        const value = await steps.step(name, ({ idempotencyKey }) =>
          this.#try(name, work, firstKey ?? idempotencyKey, (error) => this.#onError(name, error, policy, tries)),
        );
        if (!isFailedTry(value)) {
          return value;
        }
        const { key, reason, last, delay_ms = 0 } = value[FAILED];
        if (last) {
          // Completion deletes the values of steps, but keeps this name. A handler that has ended can't start a step.
          if (!queue.isEnding) {
            await steps.step(this.#afterTry(name, FAILED_SUFFIX), () => {});
          }
          throw this.#guarded(new StepFailedError(name, reason));
        }
        if (queue.isEnding) {
          const message = `the handler has ended without awaiting tryStep("${name}"): ${reason}`;
          throw this.#guarded(new JobFailure(message, { final: true }));
        }
        firstKey = key;
        await steps.sleep(this.#afterTry(name, BACKOFF_SUFFIX), delay_ms);
      }
    } finally {
      this.#active.delete(name);
    }
  }

  /** Returns the name of the call that follows a failed try. It gets the try's use, also if a loop repeats `tryStep`. */
  #afterTry(name: string, suffix: string): string {
    const { names } = this.pass;
    names.next(name + suffix, false).use = names.lastUse(name);
    return name + suffix;
  }

  /** Runs the work once, and returns the value to store. */
  async #try(name: string, work: Work, key: string, onError: (error: unknown) => Verdict): Promise<unknown> {
    let value: unknown;
    try {
      value = await work({ idempotencyKey: key });
    } catch (error) {
      return { [FAILED]: { key, ...onError(error) } };
    }
    if (Object(typeof Object(value).toJSON === 'function' ? Object(value).toJSON() : value)[FAILED] != null) {
      throw this.pass.reject(
        `the value of tryStep("${name}") has the key "${FAILED}", which marks a failed try; wrap it in an object`,
      );
    }
    return value;
  }

  /** Decides what follows a try that has thrown. Rethrows an error that says nothing about the work. */
  #onError(name: string, error: unknown, { attempts, backoffMs }: Policy, tries: number): Verdict {
    const { job } = this.pass.host;
    const { final, rateLimited, retryAfter } = error instanceof JobFailure ? error.options : {};
    this.pass.throwIfFailed();
    if (job.signal.aborted || isSuspension(error) || (rateLimited && !final)) {
      throw error;
    }
    const reason = cut(summaryOf(error).replace(/^JobFailure: /, ''), MAX_REASON_BYTES);
    job.log(`Try ${tries} of the step "${name}" failed: ${reason}${ignoredNote(retryAfter)}`);
    if (final || tries >= attempts) {
      return { reason, last: true };
    }
    const doubledMs = Math.min(backoffMs * 2 ** (tries - 1), Math.max(backoffMs, BACKOFF_CAP_MS));
    return { reason, last: false, delay_ms: retryDelayMs(retryAfter) ?? Math.ceil(doubledMs) };
  }

  /** The handler may await the call only later, so its rejection must not end the process. */
  #guarded(error: JobFailure): JobFailure {
    const thrown = { error, unhandled: new Set() };
    this.#thrown.push(thrown);
    return guard(error, thrown.unhandled);
  }
}

/** Matches only the exact format, because a plain step may store any other value with that key. */
function isFailedTry(value: unknown): value is { [FAILED]: FailedTry } {
  const failure = Object(Object(value)[FAILED]);
  return (
    typeof failure.key === 'string' &&
    typeof failure.reason === 'string' &&
    (failure.last === true || (failure.last === false && Number.isInteger(failure.delay_ms))) &&
    Object.keys(failure).length === (failure.last ? 3 : 4) &&
    Object.keys(Object(value)).length === 1
  );
}
