package io.scheduleddb.api.lease;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.step.StepList;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An execution that was leased to a worker, with everything that the worker needs to run it.
///
/// @param token the credential for reports. It must never be logged or stored
/// @param due the scheduled time of the execution
/// @param fence the fencing token, which is greater for every later lease of the execution
/// @param payload JSON text, or null if the job has none
/// @param checkpoint the JSON text that an earlier attempt saved last, if any
/// @param after the JSON array that describes the job's predecessors, or null if it has none
/// @param trace the span of this attempt, if it is traced
/// @param shutdownReturns how many more attempts a shutdown may end without using one up
/// @param steps null unless the worker supports steps
/// @param isLastAttempt whether the retry policy allows no further attempt
/// @param failures how many earlier attempts count toward the retry policy
/// @param isAtMostOnce whether the job's delivery rules out steps and waits
/// @param placement the job's queue, priority and concurrency key
/// @param movedFrom the time that `exclude_policy` has moved to `due`, or null
public record GrantedLease(
    String token,
    JobId job,
    String handler,
    Instant due,
    int attempt,
    long fence,
    @Nullable String payload,
    @Nullable String checkpoint,
    Instant expiresAt,
    LeaseTerms terms,
    @Nullable String after,
    @Nullable TraceContext trace,
    int shutdownReturns,
    @Nullable StepList steps,
    boolean isLastAttempt,
    int failures,
    boolean isAtMostOnce,
    QueuePlacement placement,
    @Nullable Instant movedFrom) {

  @Override
  public String toString() {
    return "lease of " + job + " at " + due + ", attempt " + attempt;
  }
}
