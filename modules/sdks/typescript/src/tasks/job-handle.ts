import { inRange, type RequestOptions, type SendEventOptions } from '../api/request.js';
import type { EventReceipt, ExecutionDetails } from '../api/schemas.js';
import { ApiError, ConflictError, messageOf, NotFoundError, UnavailableError } from '../errors/errors.js';
import { outcomeError, WaitTimeoutError } from '../errors/outcome-errors.js';
import { startTimer } from '../http/timing.js';
import { pause, type Transport } from '../http/transport.js';
import { guardResult } from '../json/results.js';
import { awaitJob, holders, scheduledTimes } from '../resources/job-outcome.js';
import type { Jobs } from '../resources/jobs.js';
import { onAbort } from '../runtime/shared-abort.js';
import { handleRows } from './outbox-rows.js';
import { isMissing, onceRelayed } from './relay-wait.js';
import { checkTask, type UntypedTask } from './task.js';
import { parse } from './validation.js';

const OUTAGE_PAUSE_MS = 500;
const LAST_PROBLEM_MS = 1000;

export interface ResultOptions {
  /** Ends the wait, but doesn't cancel the job. */
  signal?: AbortSignal | undefined;
  /** The time limit for the whole wait. Reading the last problem can take another second. Default: none. */
  timeoutMs?: number | undefined;
}

/** A one-time job of a task. Any process can recreate it with `db.job(task, id)`. */
export class JobHandle<Result = unknown> {
  readonly #transport: Transport;
  readonly #jobs: Jobs;
  readonly #task: UntypedTask;
  /** Is used only once the job is deleted, because a stored job can run again. */
  #finished: ExecutionDetails | undefined;

  constructor(
    transport: Transport,
    jobs: Jobs,
    task: UntypedTask,
    readonly id: string,
  ) {
    checkTask(task);
    this.#transport = transport;
    this.#jobs = jobs;
    this.#task = task;
    // The methods can be destructured, but aren't copied or printed with the fields.
    for (const name of ['result', 'cancel', 'sendEvent'] as const) {
      Object.defineProperty(this, name, { value: this[name].bind(this), writable: true, configurable: true });
    }
  }

  /**
   * Waits until the job has ended, including its retries, and returns its result. The wait continues through outages.
   *
   * @throws JobFailedError if it didn't complete; `JobCancelledError` and `JobTimedOutError` are subclasses
   * @throws ResultTooLargeError if it completed, but its result was too large to store
   * @throws WaitTimeoutError if `timeoutMs` passes first
   */
  async result(options: ResultOptions = {}): Promise<Result> {
    const execution = await this.#wait(options);
    const { outcome = 'unknown', reason, attempts } = execution;
    if (outcome !== 'completed') {
      const error = outcome === 'cancelled' ? undefined : attempts.at(-1)?.error_message;
      throw outcomeError(this.id, outcome, error ?? reason, execution);
    }
    return parse(this.#task, 'result', guardResult(structuredClone(execution)).result) as Result;
  }

  async #wait(options: ResultOptions) {
    if (typeof options !== 'object') {
      throw new TypeError(`The options are ${options}; expected an object such as { timeoutMs: 5000 }`);
    }
    const { signal, timeoutMs } = options;
    signal?.throwIfAborted();
    const end = new AbortController();
    const cancelTimer = startTimer(
      timeoutMs === undefined ? Infinity : inRange('timeoutMs', timeoutMs, 1, Number.MAX_SAFE_INTEGER),
      () => end.abort(),
    );
    const unregister = signal && onAbort(signal, () => end.abort());
    try {
      this.#finished = await this.#outcome(end.signal);
      return this.#finished;
    } catch (error) {
      signal?.throwIfAborted();
      if (!end.signal.aborted) {
        throw error;
      }
      const problem = await this.#lastProblem();
      throw new WaitTimeoutError(
        `The job "${this.id}" has no outcome after ${timeoutMs} ms, and may still run${problem}`,
      );
    } finally {
      cancelTimer();
      unregister?.();
    }
  }

  async #outcome(signal: AbortSignal): Promise<ExecutionDetails> {
    for (;;) {
      try {
        return await onceRelayed(this, { signal }, () =>
          awaitJob(this.#transport, this.id, { signal }, this.#task.name, scheduledTimes.get(this)),
        );
      } catch (error) {
        if (this.#isDeleted(error)) {
          if (this.#finished) {
            return this.#finished;
          }
          const detail = `${error.message}; a finished job is deleted when its retention ends`;
          throw new NotFoundError({ ...error.problem, detail });
        }
        if (!isOutage(error)) {
          throw error;
        }
      }
      await pause(OUTAGE_PAUSE_MS, signal);
    }
  }

  /** Reads the job's last error, which a long poll doesn't report until it ends. */
  async #lastProblem(): Promise<string> {
    try {
      const { items } = await this.#jobs.executions(this.id, { limit: 1 }, { timeoutMs: LAST_PROBLEM_MS }).page();
      const error = items[0]?.attempts.findLast((each) => each.error_message)?.error_message;
      return error ? `. Its last error: ${error}` : '';
    } catch (error) {
      return `. Its state is unknown: ${messageOf(error)}`;
    }
  }

  /**
   * Sends the value that the handler gets from `job.waitForEvent`. It is safe to repeat.
   *
   * @throws ConflictError if the event can have no effect, because the job has ended or the wait has timed out
   */
  async sendEvent(name: string, value?: unknown, options?: SendEventOptions): Promise<EventReceipt> {
    this.#requireOwnJob();
    return onceRelayed(this, options, () => this.#jobs.sendEvent(this.id, name, value, options));
  }

  /**
   * Cancels the job. A running handler gets its stop signal, but can still complete.
   *
   * @returns false if the job had already ended in another way, or is no longer stored
   * @throws TypeError if this is a duplicate of a job with another queue or handler
   * @throws NotFoundError if a job from the outbox doesn't arrive in time, so that it may still run
   */
  async cancel(reason?: string, options?: RequestOptions): Promise<boolean> {
    try {
      this.#requireOwnJob();
      await onceRelayed(this, options, () => this.#jobs.cancel(this.id, { reason }, options));
      return true;
    } catch (error) {
      if (error instanceof ConflictError || this.#isDeleted(error)) {
        return false;
      }
      throw error;
    }
  }

  /** A job from the outbox that this handle has never found can still arrive. */
  #isDeleted(error: unknown): error is NotFoundError {
    return isMissing(error) && !handleRows.get(this);
  }

  #requireOwnJob(): void {
    const { name, queue } = this.#task;
    const holder = holders.get(this);
    if (holder && (holder.handler !== name || holder.queue !== queue)) {
      throw new TypeError(
        `The job "${this.id}" holds the unique key, but has another queue or handler; expected a job of the task "${name}"`,
      );
    }
  }
}

function isOutage(error: unknown): boolean {
  return error instanceof ApiError ? error.status === 429 || error.status >= 500 : error instanceof UnavailableError;
}
