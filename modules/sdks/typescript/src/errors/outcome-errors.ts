import type { ExecutionDetails, Outcome } from '../api/schemas.js';
import { identify } from './error-identity.js';
import { ScheduledDbError } from './errors.js';

/** A job has ended with another outcome than `completed`. */
export class JobFailedError extends ScheduledDbError {
  static {
    identify(JobFailedError, 'JobFailedError');
  }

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
export class JobCancelledError extends JobFailedError {
  static {
    identify(JobCancelledError, 'JobCancelledError');
  }
}

/** The job's last attempt exceeded its `work_timeout` or `heartbeat_timeout`. */
export class JobTimedOutError extends JobFailedError {
  static {
    identify(JobTimedOutError, 'JobTimedOutError');
  }
}

/** `result` has stopped waiting. The job is unaffected. */
export class WaitTimeoutError extends ScheduledDbError {
  static {
    identify(WaitTimeoutError, 'WaitTimeoutError');
  }
}

export function outcomeError(
  jobId: string,
  outcome: Outcome,
  reason?: string,
  execution?: ExecutionDetails,
): JobFailedError {
  const type = outcome === 'cancelled' ? JobCancelledError : outcome === 'timeout' ? JobTimedOutError : JobFailedError;
  return new type(jobId, outcome, reason, execution);
}
