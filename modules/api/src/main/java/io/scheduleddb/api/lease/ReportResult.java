package io.scheduleddb.api.lease;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The result of a [LeaseReport].
public sealed interface ReportResult {

  /// A heartbeat was accepted.
  ///
  /// @param stop why the holder should stop, or null if it should continue
  record Extended(Instant expiresAt, @Nullable StopReason stop) implements ReportResult {}

  /// A completion, failure or release was accepted.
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
  record UnknownToken() implements ReportResult {}

  /// The report was rejected for another reason, such as the release of a callback's lease.
  record Rejected(Problem problem) implements ReportResult {}
}
