import { ScheduledDbError } from './errors.js';
import type { ExecutionDetails, Outcome } from './schemas.js';

/** A job has ended with another outcome than `completed`. */
export class JobFailedError extends ScheduledDbError {
  /** For `job.call`, the `result` of the child's `JobFailure`. */
  declare readonly result?: unknown;

  /** @param execution has the attempts with their stack traces. Undefined if the job ended without an execution */
  constructor(
    readonly jobId: string,
    readonly outcome: Outcome,
    reason?: string,
    readonly execution?: ExecutionDetails,
  ) {
    super(`The job "${jobId}" ended as ${outcome}${reason ? `: ${reason}` : ''}`);
  }
}

/** The job or its execution was cancelled. */
export class JobCancelledError extends JobFailedError {}

/** The job's last attempt exceeded its `work_timeout` or `heartbeat_timeout`. */
export class JobTimedOutError extends JobFailedError {}

/** `result` has stopped waiting. The job is unaffected. */
export class WaitTimeoutError extends ScheduledDbError {}

export function outcomeError(
  jobId: string,
  outcome: Outcome,
  reason?: string,
  execution?: ExecutionDetails,
): JobFailedError {
  const type = outcome === 'cancelled' ? JobCancelledError : outcome === 'timeout' ? JobTimedOutError : JobFailedError;
  return new type(jobId, outcome, reason, execution);
}
