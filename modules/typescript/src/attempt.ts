import { clearTimeout, setTimeout } from 'node:timers';
import { ApiError, InvalidRequestError, messageOf } from './errors.js';
import { decode, encode } from './json.js';
import type { LeaseReporter, Report } from './lease-reporter.js';
import { type Handler, JobFailure, JobStoppedError, type LeasedJob } from './leased-job.js';

const PROGRESS_DELAY_MS = 1000;
const MAX_CHECKPOINT_BYTES = 4096;
const MAX_MESSAGE_CHARACTERS = 1024;
/** The server keeps only the first kilobyte of a result, so a longer one can be truncated. */
const MAX_RESULT_CHARACTERS = 16_384;

export type JobFacts = Omit<LeasedJob, 'signal' | 'progress' | 'saveCheckpoint'>;

export interface AttemptContext {
  reporter: LeaseReporter;
  heartbeatIntervalMs: number;
  onError(error: unknown, job: LeasedJob): void;
  /** Is aborted when reports should no longer be repeated. */
  giveUp: AbortSignal;
}

/** Runs a handler under its lease: sends heartbeats while it runs, and then reports its outcome. */
export class Attempt {
  readonly #token: string;
  readonly #context: AttemptContext;
  readonly #job: LeasedJob;
  readonly #stop = new AbortController();
  #status: Pick<Report, 'progress' | 'message'> = {};
  #hasNewStatus = false;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;
  /** The last checkpoint request. Each waits for its predecessor, so that an older one can't overwrite a newer one. */
  #saving: Promise<unknown> = Promise.resolve();

  constructor(token: string, facts: JobFacts, context: AttemptContext) {
    this.#token = token;
    this.#context = context;
    const stop = this.#stop;
    this.#job = {
      ...facts,
      // Creating a signal is expensive, and the controller does it only on first use.
      get signal() {
        return stop.signal;
      },
      progress: (fraction, message) => this.#progress(fraction, message),
      saveCheckpoint: (checkpoint) => this.#save(checkpoint),
    };
  }

  /** Asks the handler to stop. */
  stop(reason: JobStoppedError['reason']): void {
    this.#stop.abort(new JobStoppedError(reason));
  }

  /** Ends the heartbeats of a handler that has ignored the request to stop, so that its lease expires. */
  abandon(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
  }

  /** Resolves when the outcome has been reported, and never rejects. */
  async run(handler: Handler): Promise<void> {
    this.#schedule(this.#context.heartbeatIntervalMs);
    const report = await this.#outcome(handler);
    await this.#saving;
    this.abandon();
    const { reporter, giveUp } = this.#context;
    try {
      await reporter.deliver(report, giveUp).catch((error: unknown) => {
        if (!(error instanceof InvalidRequestError)) {
          throw error;
        }
        // An invalid detail, such as `retryAfter`, must not leave the attempt without an outcome.
        this.#context.onError(error, this.#job);
        const { token, action, error: text, final } = report;
        return reporter.deliver({ token, action, error: text, final }, giveUp);
      });
    } catch (error) {
      this.#context.onError(error, this.#job);
    }
  }

  async #outcome(handler: Handler): Promise<Report> {
    const token = this.#token;
    try {
      return { token, action: 'complete', result: this.#result(await handler(this.#job)) };
    } catch (error) {
      if (!(error instanceof JobFailure) && !this.#stop.signal.aborted) {
        this.#context.onError(error, this.#job);
      }
      const { final, retryAfter, result } = error instanceof JobFailure ? error.options : {};
      const text = cut(messageOf(error));
      return { token, action: 'fail', error: text, final, retry_after: retryAfter, result: this.#result(result) };
    }
  }

  /** Omits a result that isn't JSON. The work is done, so failing the attempt would only repeat it. */
  #result(value: unknown): unknown {
    try {
      const json = encode(value);
      return json.length > MAX_RESULT_CHARACTERS ? json.slice(0, MAX_RESULT_CHARACTERS).toWellFormed() : value;
    } catch (cause) {
      this.#context.onError(new TypeError(`The result was not stored: ${messageOf(cause)}`, { cause }), this.#job);
      return undefined;
    }
  }

  #progress(fraction: number, message: string | undefined): void {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw new RangeError(`The progress is ${fraction}; expected a number from 0 to 1`);
    }
    this.#status = { progress: fraction, message: message === undefined ? this.#status.message : cut(message) };
    // No timer is set while a heartbeat is in flight. That heartbeat schedules the next one.
    if (!this.#hasNewStatus && this.#timer) {
      this.#schedule(Math.min(PROGRESS_DELAY_MS, this.#context.heartbeatIntervalMs));
    }
    this.#hasNewStatus = true;
  }

  async #save(checkpoint: unknown): Promise<void> {
    const json = encode(checkpoint);
    if (Buffer.byteLength(json) > MAX_CHECKPOINT_BYTES) {
      throw new RangeError(
        `The checkpoint has ${Buffer.byteLength(json)} bytes; expected at most ${MAX_CHECKPOINT_BYTES}`,
      );
    }
    // The copy is needed because the handler can change the value before it is sent.
    const report: Report = { token: this.#token, action: 'heartbeat', ...this.#status, checkpoint: decode(json) };
    const saved = this.#saving.then(() => this.#watch(this.#context.reporter.deliver(report, this.#context.giveUp)));
    this.#saving = saved.catch(() => {});
    await saved;
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = this.#isOver ? undefined : setTimeout(() => this.#heartbeat(), delayMs);
  }

  async #heartbeat(): Promise<void> {
    const { reporter, heartbeatIntervalMs, onError } = this.#context;
    this.#timer = undefined;
    this.#hasNewStatus = false;
    let isUrgent = false;
    try {
      await this.#watch(reporter.send({ token: this.#token, action: 'heartbeat', ...this.#status }));
    } catch (error) {
      isUrgent = true;
      if (!this.#isOver) {
        onError(error, this.#job);
      }
    }
    this.#schedule(Math.min(heartbeatIntervalMs, isUrgent || this.#hasNewStatus ? PROGRESS_DELAY_MS : Infinity));
  }

  /** Stops the handler if the response to a heartbeat calls for that. */
  async #watch(heartbeat: ReturnType<LeaseReporter['send']>): Promise<void> {
    try {
      const { stop } = await heartbeat;
      if (stop) {
        this.stop(stop);
      }
    } catch (error) {
      if (error instanceof ApiError && error.type.startsWith('/problems/lease-') && !this.#isOver) {
        this.abandon();
        this.stop('lease_lost');
      }
      throw error;
    }
  }
}

function cut(text: string): string {
  return String(text).slice(0, MAX_MESSAGE_CHARACTERS).toWellFormed();
}
