import { setImmediate } from 'node:timers/promises';
import { inspect } from 'node:util';
import { chainOf, type StoredFailure, summaryOf } from './error-text.js';
import type { Report } from './lease-reporter.js';
import { JobFailure } from './leased-job.js';
import { JobSuspension } from './resumable.js';
import type * as Api from './schemas.js';
import { enclosingStep } from './step-work.js';

const MAX_NAME_LENGTH = 128;
const MAX_STEPS = 1000;

type Wait = 'sleep' | 'snooze' | 'children';

/**
 * One pass of a handler through its steps. A handler can catch anything, so a wait or a misuse is recorded here before it
 * is thrown. From then on, no step starts, and the record decides the outcome.
 *
 * A handler that reaches a sleep or a group has acted on the failures that it caught. They are stored with the wait, so
 * that later passes take the same branches.
 */
export class HandlerPass {
  readonly #stored: Map<string, Api.Step>;
  readonly #used = new Set<string>();
  readonly #running = new Set<Promise<unknown>>();
  readonly #onError: (error: unknown) => void;
  readonly #names: Set<string>;
  /** The errors of the steps that have thrown in this pass, and haven't been retried. */
  readonly #caught = new Map<string, unknown>();
  /** The stored failures that this pass has thrown again. */
  readonly #replayed = new Map<string, unknown>();
  /** The waits whose promises haven't settled. */
  readonly #pending = new Set<{ kind: Wait }>();
  #suspendedBy: Wait | undefined;
  #isUnwinding = false;
  #suspension: Partial<Report> | undefined;
  #failure: { error: unknown } | undefined;

  constructor(steps: Api.Step[], onError: (error: unknown) => void) {
    this.#stored = new Map(steps.map((step) => [step.name, step]));
    this.#names = new Set(this.#stored.keys());
    this.#onError = onError;
  }

  get suspension(): Partial<Report> | undefined {
    return this.#failure ? undefined : this.#suspension;
  }

  /** The failures to store with the pending wait. A snooze has none, because it is used to retry. */
  get caughtFailures(): [name: string, error: unknown][] {
    return this.suspension && this.#suspendedBy !== 'snooze' ? [...this.#caught] : [];
  }

  /**
   * Runs a wait. Waits take turns, so a sleep that is concurrent with another would end late, and is rejected. A handler
   * that has swallowed a suspension differs in that it has seen its first wait settle, and is still running.
   */
  async wait<T>(kind: Wait, name: string | undefined, begin: () => Promise<T>): Promise<T> {
    const call = `${kind}(${name === undefined ? '' : `"${name}"`})`;
    const step = enclosingStep(this);
    if (step !== undefined) {
      throw this.reject(`${call} was called inside the step "${step}", whose work would run again; wait between steps`);
    }
    const others = [...this.#pending].map((other) => other.kind);
    if (this.#isUnwinding && this.#suspension && this.#suspendedBy) {
      others.push(this.#suspendedBy);
    }
    if (!this.#failure && others.some((other) => other === 'sleep' || kind === 'sleep')) {
      throw this.reject(
        `${call} is concurrent with another wait, and one of them is a sleep; ` +
          "use sequential sleeps, children with a delay, or the group's timeout",
      );
    }
    const pending = { kind };
    this.#pending.add(pending);
    try {
      return await begin();
    } catch (error) {
      if (isSuspension(error)) {
        // This also ends a `Promise.all` of groups, which the handler may swallow.
        this.#pending.clear();
      }
      throw error;
    } finally {
      this.#pending.delete(pending);
    }
  }

  /** Runs a step, and gives it what an earlier pass has stored for it. */
  run<T>(name: string, kind: Api.Step['kind'], work: (stored: Api.Step | undefined) => Promise<T>): Promise<T> {
    const stored = this.#enter(name, kind);
    if (stored?.kind === 'failure') {
      throw this.#replay(stored);
    }
    const running = work(stored)
      .catch((error: unknown) => {
        // Nothing was stored, so the handler can retry the step.
        this.#used.delete(name);
        if (kind === 'step' && !isSuspension(error)) {
          this.#caught.set(name, error);
        }
        const isUnobserved = (this.#suspension || this.#isUnwinding) && !isSuspension(error);
        throw isUnobserved ? this.fail(error) : error;
      })
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
    return running;
  }

  #replay(step: Api.Step): Error {
    const { name = 'Error', message, code }: Partial<StoredFailure> = Object(step.result);
    const error = Object.assign(new Error(message), code === undefined ? { name } : { name, code });
    this.#used.delete(step.name);
    this.#replayed.set(step.name, error);
    return error;
  }

  #enter(name: string, kind: Api.Step['kind']): Api.Step | undefined {
    this.requireActive();
    this.checkName('step name', name);
    const stored = this.#stored.get(name);
    if (this.#used.has(name)) {
      throw this.reject(`the step name "${name}" is used twice; in a loop, add an ID to the name`);
    }
    if (stored && (stored.kind === 'failure' ? 'step' : stored.kind) !== kind) {
      throw this.reject(
        `the step "${name}" was stored with the kind ${stored.kind}, but is now used by ${kind}(); choose another name`,
      );
    }
    if (this.#names.add(name).size > MAX_STEPS) {
      throw this.reject(`the step "${name}" exceeds the limit of ${MAX_STEPS} steps; use children for more work`);
    }
    this.#used.add(name);
    this.#caught.delete(name);
    if (kind !== 'step') {
      // After a wait, the same name would mean another try, which could never succeed.
      for (const failed of this.#replayed.keys()) {
        this.#used.add(failed);
      }
    }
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
    this.throwIfFailed();
    if (this.#suspension) {
      throw new JobSuspension();
    }
  }

  throwIfFailed(): void {
    if (this.#failure) {
      throw this.#failure.error;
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
  suspend(fields: Partial<Report>, kind?: Wait): JobSuspension {
    if (!this.#suspension) {
      this.#suspension = fields;
      this.#suspendedBy = kind ?? (fields.children ? 'children' : fields.name ? 'sleep' : 'snooze');
    }
    return new JobSuspension();
  }

  /**
   * Waits for the running steps after a handler or a middleware has ended, because their work must not overlap with the
   * next lease. Rejects if the attempt has failed.
   */
  async settle(thrown?: { error: unknown }): Promise<void> {
    const isUncaught = thrown && stepThatThrew(thrown.error, this.#caught);
    const own = this.#failure || (this.#suspension && !isUncaught) ? undefined : thrown;
    this.#isUnwinding = true;
    while (this.#running.size > 0) {
      await Promise.allSettled(this.#running);
    }
    if (this.#suspension) {
      // Lets the other branches of the handler reach their waits.
      await setImmediate();
    }
    this.#isUnwinding = false;
    if (own) {
      this.#failure = this.#suspension = undefined;
      const step = stepThatThrew(own.error, this.#replayed);
      if (step === undefined) {
        throw own.error;
      }
      const message = `the step "${step}" failed before a wait, so only a restart runs it again: ${summaryOf(own.error)}`;
      throw new JobFailure(message, { final: true, cause: own.error });
    }
    this.throwIfFailed();
    if (thrown && !isSuspension(thrown.error)) {
      this.#onError(thrown.error);
    }
  }
}

function stepThatThrew(error: unknown, byStep: Map<string, unknown>): string | undefined {
  const chain = chainOf(error);
  return [...byStep].find(([, thrown]) => chain.includes(thrown))?.[0];
}

export function isSuspension(error: unknown): boolean {
  return chainOf(error).some((each) => each instanceof JobSuspension);
}
