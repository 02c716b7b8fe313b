import type { GrantedLease } from '../api/schemas.js';
import type { Report } from '../reporting/lease-reporter.js';
import { type Attempt, STILL_RUNNING } from './attempt.js';

/** A job with this many abandoned handlers gets no further one. */
const MAX_PER_JOB = 3;
/** With this margin, one job stays below the limit even if it hangs in all slots at once. */
const MARGIN = 10;
/** How long after its abandonment a handler only postpones other attempts. Then they fail. */
const MAX_POSTPONEMENT_MS = 30_000;

/** A handler that was asked to stop and was still running after the stop timeout. */
export interface AbandonedHandler {
  readonly jobId: string;
  readonly handler: string;
  readonly executionId: string;
  /** The older name of `executionId`. */
  readonly webhookId: string;
  readonly attempt: number;
  /** The `reason` of its `JobStoppedError`. */
  readonly reason: string;
  readonly since: Date;
}

/** The abandoned handlers of a worker. A limited number of them run without a slot, and the others keep theirs. */
export class AbandonedHandlers {
  readonly #handlers = new Map<Attempt, AbandonedHandler>();
  /** The jobs of which no handler has ended in time since one was abandoned. Their running ones may hang too. */
  readonly #hangingJobs = new Set<string>();
  readonly #limit: number;

  constructor(concurrency: number) {
    this.#limit = concurrency + MARGIN;
  }

  add(attempt: Attempt, handler: string): void {
    const { id: jobId, executionId, attempt: number, signal } = attempt.job;
    this.#hangingJobs.add(jobId);
    this.#handlers.set(attempt, {
      jobId,
      handler,
      executionId,
      webhookId: executionId,
      attempt: number,
      reason: signal.reason.reason,
      since: new Date(),
    });
  }

  /** Records the end of any handler. */
  delete(attempt: Attempt): void {
    if (!this.#handlers.delete(attempt) || ofJob(attempt.job.id, this.#handlers).length === 0) {
      this.#hangingJobs.delete(attempt.job.id);
    }
  }

  get occupiedSlots(): number {
    return Math.max(0, this.#handlers.size - this.#limit);
  }

  /** Returns the report that declines a lease if its job is at its limit. */
  refusal({ job_id, token }: GrantedLease, running: Map<Attempt, unknown>): Report | undefined {
    if (this.#handlers.size === 0) {
      return undefined;
    }
    const abandoned = ofJob(job_id, this.#handlers);
    const atRisk = this.#hangingJobs.has(job_id) ? ofJob(job_id, running).length : 0;
    const [oldest, newest] = [abandoned[0], abandoned.at(-1)];
    if (!oldest || !newest || abandoned.length + atRisk < MAX_PER_JOB) {
      return undefined;
    }
    // A released execution keeps its place in the queue. The delay grows, so that a backlog stays out of the way.
    return abandoned.length < MAX_PER_JOB
      ? postponement(token, newest.abandonedForMs)
      : refusalBehind(oldest, token, newest.abandonedForMs);
  }

  attempts(): Attempt[] {
    return [...this.#handlers.keys()];
  }

  list(): AbandonedHandler[] {
    return [...this.#handlers.values()];
  }
}

/** Returns the report for a lease whose handler doesn't start because an earlier one is in its way. */
export function refusalBehind(earlier: Attempt, token: string, delayMs = 0): Report {
  return earlier.abandonedForMs >= MAX_POSTPONEMENT_MS
    ? { token, action: 'fail', error: STILL_RUNNING }
    : postponement(token, delayMs);
}

function postponement(token: string, delayMs: number): Report {
  const seconds = Math.floor(Math.min(delayMs, MAX_POSTPONEMENT_MS) / 1000);
  return { token, action: 'release', delay: `${Math.max(1, seconds)}s` };
}

function ofJob(jobId: string, attempts: Map<Attempt, unknown>): Attempt[] {
  return [...attempts.keys()].filter(({ job }) => job.id === jobId);
}
