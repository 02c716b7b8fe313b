package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import java.time.Instant;

/// Decides whether an execution is retried after its lease has failed or expired.
public record LeaseRetryRules(RetryRules retries) {
  /// Returns the verdict on a failure that the holder reports at `now`.
  public Verdict failed(JobSpec spec, SlotEntry entry, LeaseReport.Fail fail, Instant now) {
    return fail.isFinal()
        ? new Verdict.Final(Outcome.FAILED)
        : retries.verdict(
            spec,
            entry,
            new Attempt.Result(
                now,
                now,
                fail.isRateLimited() ? ThrottledReceivers.TOO_MANY_REQUESTS : 0,
                null,
                ErrorType.WORK_FAILED,
                null,
                fail.retryAfter()),
            true);
  }

  /// Returns the verdict on a lease that expires at `now`. The work of an at-most-once job may or
  /// may not have been done.
  public Verdict expired(JobSpec spec, SlotEntry entry, Instant now) {
    if (spec.policies().delivery() == Guarantee.AT_MOST_ONCE) {
      return new Verdict.Final(Outcome.UNKNOWN, "its lease expired");
    }
    Verdict verdict =
        retries.verdict(
            spec,
            entry,
            new Attempt.Result(now, now, 0, null, ErrorType.LEASE_EXPIRED, null, null),
            true);
    return verdict instanceof Verdict.Final(_, var reason)
        ? new Verdict.Final(Outcome.TIMEOUT, reason)
        : verdict;
  }
}
