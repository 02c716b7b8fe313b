import { inspect } from 'node:util';
import { chainOf } from './error-text.js';
import type { Report } from './lease-reporter.js';
import { JobFailure } from './leased-job.js';
import { JobSuspension } from './resumable.js';
import type * as Api from './schemas.js';

const MAX_NAME_LENGTH = 128;
const MAX_STEPS = 1000;

/**
 * One pass of a handler through its steps. A handler can catch anything, so a wait or a misuse is recorded here before it
 * is thrown. From then on, no step starts, and the record decides the outcome.
 */
export class HandlerPass {
  readonly #stored: Map<string, Api.Step>;
  readonly #used = new Set<string>();
  readonly #running = new Set<Promise<unknown>>();
  readonly #onError: (error: unknown) => void;
  #count: number;
  #isUnwinding = false;
  #suspension: Partial<Report> | undefined;
  #failure: { error: unknown } | undefined;

  constructor(steps: Api.Step[], onError: (error: unknown) => void) {
    this.#stored = new Map(steps.map((step) => [step.name, step]));
    this.#count = steps.length;
    this.#onError = onError;
  }

  get suspension(): Partial<Report> | undefined {
    return this.#failure ? undefined : this.#suspension;
  }

  /** Runs a step, and gives it what an earlier pass has stored for it. */
  run<T>(name: string, kind: Api.Step['kind'], work: (stored: Api.Step | undefined) => Promise<T>): Promise<T> {
    const stored = this.#enter(name, kind);
    const running = work(stored)
      .catch((error: unknown) => {
        // Nothing was stored, so the handler can retry the step.
        this.#used.delete(name);
        this.#count -= stored ? 0 : 1;
        const isUnobserved = (this.#suspension || this.#isUnwinding) && !isSuspension(error);
        throw isUnobserved ? this.fail(error) : error;
      })
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
    return running;
  }

  #enter(name: string, kind: Api.Step['kind']): Api.Step | undefined {
    this.requireActive();
    this.checkName('step name', name);
    const stored = this.#stored.get(name);
    if (this.#used.has(name)) {
      throw this.reject(`the step name "${name}" is used twice; in a loop, add an ID to the name`);
    }
    if (stored && stored.kind !== kind) {
      throw this.reject(
        `the step "${name}" was stored by ${stored.kind}(), but is now used by ${kind}(); choose another name`,
      );
    }
    if (!stored && ++this.#count > MAX_STEPS) {
      throw this.reject(`the step "${name}" exceeds the limit of ${MAX_STEPS} steps; use children for more work`);
    }
    this.#used.add(name);
    return stored;
  }

  checkName(subject: string, name: string): void {
    if (typeof name !== 'string' || name.length === 0 || name.length > MAX_NAME_LENGTH) {
      throw this.reject(
        `the ${subject} is ${inspect(name).slice(0, 200)}; expected a string of 1 to ${MAX_NAME_LENGTH} characters`,
      );
    }
  }

  requireActive(): void {
    if (this.#failure || this.#suspension) {
      throw this.#failure ? this.#failure.error : new JobSuspension();
    }
  }

  /** Fails the execution, even if the handler catches the returned error. */
  reject(message: string): unknown {
    const error = new JobFailure(message, { final: true });
    this.#onError(error);
    return this.fail(error);
  }

  fail(error: unknown): unknown {
    this.#failure ??= { error };
    return error;
  }

  /** Records a wait. If another is pending, this one starts in a later pass. */
  suspend(fields: Partial<Report>): JobSuspension {
    this.#suspension ??= fields;
    return new JobSuspension();
  }

  /**
   * Waits for the running steps after a handler or a middleware has ended, because their work must not overlap with the
   * next lease. Rejects if the attempt has failed.
   */
  async settle(thrown?: { error: unknown }): Promise<void> {
    const own = this.#failure || this.#suspension ? undefined : thrown;
    this.#isUnwinding = true;
    while (this.#running.size > 0) {
      await Promise.allSettled(this.#running);
    }
    this.#isUnwinding = false;
    if (own) {
      this.#failure = this.#suspension = undefined;
      throw own.error;
    }
    if (this.#failure) {
      throw this.#failure.error;
    }
    if (thrown && !isSuspension(thrown.error)) {
      this.#onError(thrown.error);
    }
  }
}

export function isSuspension(error: unknown): boolean {
  return chainOf(error).some((each) => each instanceof JobSuspension);
}
