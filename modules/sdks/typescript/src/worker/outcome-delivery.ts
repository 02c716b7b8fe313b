import { ResultTooLargeError } from '../json/results.js';
import { describeWaits, reduced } from '../reporting/failure-report.js';
import { isInvalid, isLeaseLost, isPermanent, type LeaseReporter, type Report } from '../reporting/lease-reporter.js';
import { JobFailure, JobStoppedError, type LeasedJob } from '../tasks/leased-job.js';
import type { EventListeners } from './worker-events.js';

export interface DeliveryContext {
  reporter: LeaseReporter;
  events?: EventListeners;
  onError(error: unknown, job: LeasedJob): void;
  /** Is aborted when reports should no longer be repeated. */
  giveUp: AbortSignal;
}

/**
 * Sends the last report of a lease, and emits its event. A rejected report is replaced, so that the attempt still gets an
 * outcome. Never rejects.
 *
 * @param value what the handler has returned or thrown
 * @param isOverdue whether the handler has outlasted its work timeout
 */
export async function deliverOutcome(
  context: DeliveryContext,
  job: LeasedJob,
  report: Report,
  value: unknown,
  isOverdue: boolean,
): Promise<void> {
  const { reporter, giveUp, onError, events } = context;
  const { token, action, log } = report;
  try {
    if ((await reporter.deliver(report, giveUp)).result_truncated) {
      const message = "The result was too large and has been truncated; callers and dependent jobs can't read it";
      onError(new ResultTooLargeError(message), job);
    }
    if (action === 'suspend') {
      events?.emit('suspended', job);
    } else if (action !== 'release') {
      events?.emit(action === 'fail' ? 'failed' : 'completed', job, value);
    }
  } catch (error) {
    const isKnown = job.signal.reason?.reason === 'lease_lost' && isLeaseLost(error);
    if (!isKnown || action === 'complete') {
      onError(error, job);
    }
    if (action === 'suspend' && isPermanent(error)) {
      const message = `${describeWaits(report)} was rejected: ${error.message}`;
      const failure: Report = { token, action: 'fail', final: true, error: message, log };
      return deliverOutcome(context, job, failure, new JobFailure(message, { final: true }), isOverdue);
    }
    const simpler = isInvalid(error) && reduced(report);
    if (simpler) {
      await deliverOutcome(context, job, simpler, value, isOverdue);
    } else if (action !== 'release') {
      const cause = isOverdue && isLeaseLost(error) ? new JobStoppedError('lease_lost', true) : error;
      events?.emit('failed', job, action === 'fail' ? value : cause);
    }
  }
}
