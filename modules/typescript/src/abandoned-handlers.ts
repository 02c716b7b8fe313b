import type { Attempt } from './attempt.js';

/** A job with this many abandoned handlers gets no further one. */
const MAX_PER_JOB = 3;
/** With this margin, one job stays below the limit even if it hangs in all slots at once. */
const MARGIN = 10;

/** A handler that was asked to stop and was still running after the stop timeout. */
export interface AbandonedHandler {
  readonly jobId: string;
  readonly handler: string;
  readonly webhookId: string;
  readonly attempt: number;
  /** The `reason` of its `JobStoppedError`. */
  readonly reason: string;
  readonly since: Date;
}

/** The abandoned handlers of a worker. A limited number of them run without a slot, and the others keep theirs. */
export class AbandonedHandlers {
  readonly #handlers = new Map<Attempt, AbandonedHandler>();
  readonly #limit: number;

  constructor(concurrency: number) {
    this.#limit = concurrency + MARGIN;
  }

  add(attempt: Attempt, handler: string): void {
    const { id: jobId, webhookId, attempt: number, signal } = attempt.job;
    this.#handlers.set(attempt, {
      jobId,
      handler,
      webhookId,
      attempt: number,
      reason: signal.reason.reason,
      since: new Date(),
    });
  }

  delete(attempt: Attempt): void {
    this.#handlers.delete(attempt);
  }

  get occupiedSlots(): number {
    return Math.max(0, this.#handlers.size - this.#limit);
  }

  /** Returns the job's oldest abandoned attempt if the job is at its limit. */
  blocking(jobId: string): Attempt | undefined {
    const ofJob = this.attempts().filter(({ job }) => job.id === jobId);
    return ofJob.length < MAX_PER_JOB ? undefined : ofJob[0];
  }

  attempts(): Attempt[] {
    return [...this.#handlers.keys()];
  }

  list(): AbandonedHandler[] {
    return [...this.#handlers.values()];
  }
}
