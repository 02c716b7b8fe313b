import { ConflictError } from './errors.js';
import { awaitJob } from './job-outcome.js';
import type { Jobs } from './jobs.js';
import { outcomeError, WaitTimeoutError } from './outcome-errors.js';
import { inRange, type RequestOptions } from './request.js';
import { guardResult } from './results.js';
import { checkTask, type UntypedTask } from './task.js';
import { startTimer } from './timing.js';
import type { Transport } from './transport.js';
import { parse } from './validation.js';

export interface ResultOptions {
  /** Ends the wait, but doesn't cancel the job. */
  signal?: AbortSignal | undefined;
  /** The time limit for the whole wait. Default: none. */
  timeoutMs?: number | undefined;
}

/** A one-time job of a task. Any process can recreate it with `db.job(task, id)`. */
export class JobHandle<Result = unknown> {
  readonly #transport: Transport;
  readonly #jobs: Jobs;
  readonly #task: UntypedTask;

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
  }

  /**
   * Waits until the job has ended, including its retries, and returns its result.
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
    return parse(this.#task, 'result', guardResult(execution).result) as Result;
  }

  async #wait(options: ResultOptions) {
    if (typeof options !== 'object') {
      throw new TypeError(`The options are ${options}; expected an object such as { timeoutMs: 5000 }`);
    }
    const { signal, timeoutMs } = options;
    signal?.throwIfAborted();
    const end = new AbortController();
    const abort = () => end.abort(signal?.reason);
    const cancelTimer = startTimer(
      timeoutMs === undefined ? Infinity : inRange('timeoutMs', timeoutMs, 1, Number.MAX_SAFE_INTEGER),
      () =>
        end.abort(new WaitTimeoutError(`The job "${this.id}" has no outcome after ${timeoutMs} ms, and may still run`)),
    );
    signal?.addEventListener('abort', abort);
    try {
      return await awaitJob(this.#transport, this.id, { signal: end.signal }, this.#task.name);
    } finally {
      cancelTimer();
      signal?.removeEventListener('abort', abort);
    }
  }

  /**
   * Cancels the job. A running handler gets its stop signal, but can still complete.
   *
   * @returns false if the job had already ended in another way
   */
  async cancel(reason?: string, options?: RequestOptions): Promise<boolean> {
    try {
      await this.#jobs.cancel(this.id, { reason }, options);
      return true;
    } catch (error) {
      if (error instanceof ConflictError) {
        return false;
      }
      throw error;
    }
  }
}
