package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides whether an execution is retried after its lease has failed or expired.
public record LeaseRetryRules(RetryRules retries) {
  /// Returns the verdict on a failure that the holder reports at `now`.
  public Verdict failed(JobSpec spec, SlotEntry entry, LeaseReport.Fail fail, Instant now) {
    return fail.isFinal()
        ? new Verdict.Final(Outcome.FAILED)
        : retries.verdict(spec, entry, result(ErrorType.WORK_FAILED, fail.retryAfter(), now), true);
  }

  /// Returns the verdict on a lease that expires at `now`. The work of an at-most-once job may or
  /// may not have been done.
  public Verdict expired(JobSpec spec, SlotEntry entry, Instant now) {
    if (spec.policies().delivery() == Guarantee.AT_MOST_ONCE) {
      return new Verdict.Final(Outcome.UNKNOWN, "its lease expired");
    }
    Verdict verdict =
        retries.verdict(spec, entry, result(ErrorType.LEASE_EXPIRED, null, now), true);
    return verdict instanceof Verdict.Final(_, var reason)
        ? new Verdict.Final(Outcome.TIMEOUT, reason)
        : verdict;
  }

  private static Attempt.Result result(
      ErrorType error, @Nullable Duration retryAfter, Instant now) {
    return new Attempt.Result(now, now, 0, null, error, null, retryAfter);
  }
}
