import { clearTimeout, setTimeout } from 'node:timers';
import type { AttemptLog } from '../reporting/attempt-log.js';
import { shortenedMessage } from '../reporting/failure-report.js';
import { isLeaseLost, type LeaseReporter, type Report, type ReportResult } from '../reporting/lease-reporter.js';
import type { JobStoppedError } from '../tasks/leased-job.js';
import type { AttemptContext } from './attempt-context.js';

const PROGRESS_DELAY_MS = 1000;

export interface HeartbeatListener {
  /** Is called when a response asks the handler to stop. */
  onStop(reason: JobStoppedError['reason']): void;
  /** Is called when the server no longer knows the lease, unless the heartbeats have ended. */
  onLeaseLost(): void;
  onError(error: unknown): void;
}

/** Keeps a lease alive, and sends the handler's progress and log with the heartbeats. */
export class Heartbeats {
  #token: string;
  #fence: number;
  readonly #context: AttemptContext;
  readonly #log: AttemptLog;
  readonly #listener: HeartbeatListener;
  #status: Pick<Report, 'progress' | 'message'> = {};
  #hasNewStatus = false;
  #sentLog: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  /** Schedules the first heartbeat. */
  constructor(token: string, fence: number, context: AttemptContext, log: AttemptLog, listener: HeartbeatListener) {
    this.#token = token;
    this.#fence = fence;
    this.#context = context;
    this.#log = log;
    this.#listener = listener;
    this.#schedule(context.heartbeatIntervalMs);
  }

  get token(): string {
    return this.#token;
  }

  get status(): Pick<Report, 'progress' | 'message'> {
    return this.#status;
  }

  /** Switches to another lease, unless that one is older. */
  adopt(token: string, fence: number): void {
    if (fence >= this.#fence) {
      [this.#token, this.#fence] = [token, fence];
    }
  }

  /** Sends the next heartbeat now, unless one is in flight. */
  hurry(): void {
    if (this.#timer) {
      this.#schedule(0);
    }
  }

  end(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
  }

  progress(fraction: number, message: string | undefined): void {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw new RangeError(`The progress is ${fraction}; expected a number from 0 to 1`);
    }
    this.#status = {
      progress: fraction,
      message: message === undefined ? this.#status.message : shortenedMessage(message),
    };
    this.statusChanged();
  }

  /** Moves the next heartbeat forward, because the progress or the log has changed. */
  statusChanged(): void {
    // No timer is set while a heartbeat is in flight. That heartbeat schedules the next one.
    if (!this.#hasNewStatus && this.#timer) {
      this.#schedule(Math.min(PROGRESS_DELAY_MS, this.#context.heartbeatIntervalMs));
    }
    this.#hasNewStatus = true;
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = this.#isOver ? undefined : setTimeout(() => this.#heartbeat(), delayMs);
  }

  async #heartbeat(): Promise<void> {
    const { reporter, heartbeatIntervalMs } = this.#context;
    this.#timer = undefined;
    this.#hasNewStatus = false;
    let isUrgent = false;
    try {
      const log = this.#log.brief();
      await this.beat({ ...this.#status, log: log === this.#sentLog ? undefined : log }, (report) =>
        reporter.send(report),
      );
      this.#sentLog = log;
    } catch (error) {
      isUrgent = true;
      if (!this.#isOver) {
        this.#listener.onError(error);
      }
    }
    this.#schedule(Math.min(heartbeatIntervalMs, isUrgent || this.#hasNewStatus ? PROGRESS_DELAY_MS : Infinity));
  }

  /** Sends a heartbeat or a step, and tells the listener if the handler must stop. */
  async beat(fields: Partial<Report>, send: LeaseReporter['send']): Promise<ReportResult> {
    const token = this.#token;
    try {
      const result = await send({ token, action: 'heartbeat', ...fields });
      if (result.stop) {
        this.#listener.onStop(result.stop);
      }
      return result;
    } catch (error) {
      if (token !== this.#token) {
        return this.beat(fields, send);
      }
      if (isLeaseLost(error) && !this.#isOver) {
        this.#listener.onLeaseLost();
      }
      throw error;
    }
  }
}
