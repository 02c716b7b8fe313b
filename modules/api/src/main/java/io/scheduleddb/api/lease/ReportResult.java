package io.scheduleddb.api.lease;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.StepList;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The result of a [LeaseReport].
public sealed interface ReportResult {

  /// A heartbeat was accepted.
  ///
  /// @param stop why the holder should stop, or null if it should continue
  record Extended(Instant expiresAt, @Nullable StopReason stop) implements ReportResult {}

  /// A step has a stored value.
  ///
  /// @param applied false if it had one before
  /// @param value null in the state machine's reply, to save memory
  /// @param order its position in the order of finishing
  /// @param ended the waits that [LeaseReport#after] asks for, or null
  /// @param isBudgetReset whether the retry budget begins with this attempt because of progress;
  ///   null without [LeaseReport#after]
  record StepSaved(
      boolean applied,
      @Nullable String value,
      Extended lease,
      int order,
      @Nullable StepList ended,
      @Nullable Boolean isBudgetReset)
      implements ReportResult {}

  /// Waits have begun, and the lease continues.
  ///
  /// @param checkAfter when to ask again which waits have ended; null if none is open
  /// @param ended as in [StepSaved]
  /// @param isBudgetReset as in [StepSaved]
  record WaitsBegun(
      Extended lease,
      @Nullable Duration checkAfter,
      @Nullable StepList ended,
      @Nullable Boolean isBudgetReset)
      implements ReportResult {}

  /// A completion, failure, release or suspension was accepted.
  ///
  /// @param applied false if the report repeats an earlier one and changed nothing
  /// @param outcome the outcome of the execution, or null if it remains open
  /// @param nextAttemptAt when a failed execution is retried; otherwise null
  record Accepted(boolean applied, @Nullable Outcome outcome, @Nullable Instant nextAttemptAt)
      implements ReportResult {}

  /// A report was accepted, but only the excerpt of its result was kept.
  record Truncated(Accepted accepted) implements ReportResult {}

  /// The lease had ended, and the report doesn't repeat the one that ended it.
  ///
  /// @param outcome the outcome of the execution, or null if it remains open
  record Ended(@Nullable Outcome outcome) implements ReportResult {}

  /// The token is forged or malformed, or its job was deleted.
  record UnknownToken() implements ReportResult {
    public static final Problem PROBLEM =
        Problem.of(
            Problem.Kind.LEASE_NOT_FOUND,
            "this cluster didn't issue the token, or the lease's job has been deleted");
  }

  /// The report was rejected for another reason, such as the release of a callback's lease.
  record Rejected(Problem problem) implements ReportResult {}
}
