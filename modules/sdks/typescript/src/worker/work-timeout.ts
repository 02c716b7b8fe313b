import { performance } from 'node:perf_hooks';
import { startTimer } from '../http/timing.js';
import { JobStoppedError } from '../tasks/leased-job.js';

/** The lease began before it arrived here, so the server can report its timeout slightly early. */
const TRANSIT_MS = 250;

/** The time limit of an attempt. */
export class WorkTimeout {
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
  readonly cancel: () => void;
  /** Rejects the pending requests at the timeout, even if the handler was first stopped for another reason. */
  #rejections: Set<(error: unknown) => void> | undefined;
  #error: JobStoppedError | undefined;

  constructor(timeoutMs: number, onTimeout: () => void) {
    this.deadline = performance.now() + timeoutMs;
    this.cancel = startTimer(timeoutMs, () => {
      onTimeout();
      this.#error = new JobStoppedError('lease_lost', true);
      this.#rejections?.forEach((reject) => reject(this.#error));
    });
  }

  get isOverdue(): boolean {
    return performance.now() >= this.deadline - TRANSIT_MS;
  }

  /** Rejects at the timeout. During an outage, the handler would otherwise wait for a request beyond it. */
  limit<T>(request: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const end =
        <V>(settle: (value: V) => void) =>
        (value: V) =>
          this.#rejections?.delete(reject) && settle(value);
      this.#rejections = (this.#rejections ?? new Set()).add(reject);
      request.then(end(resolve), end(reject));
      if (this.#error) {
        reject(this.#error);
      }
    });
  }
}
