package io.scheduleddb.api.job;

import org.jspecify.annotations.Nullable;

/// The recent outcomes of a recurring job. The streak ignores executions that were skipped or
/// cancelled, and misfires that were dropped in favor of a newer execution.
///
/// @param last the latest outcome that wasn't ignored; null if there has been none since the
///   cluster was upgraded to release 1.0
/// @param failures the number of consecutive failures
/// @param notified whether a notification was sent; only one is sent per run of failures
public record Streak(@Nullable Outcome last, int failures, boolean notified) {
  public static final Streak NONE = new Streak(null, 0, false);

  /// Returns the streak after an execution with the given outcome.
  ///
  /// @param again whether this is a redelivery or backfill, whose failure doesn't lengthen an
  ///   existing streak
  public Streak then(Outcome outcome, boolean again) {
    return switch (outcome) {
      case COMPLETED -> new Streak(outcome, 0, false);
      case FAILED, TIMEOUT, MISSED, UNKNOWN ->
          new Streak(outcome, again ? Math.max(failures, 1) : failures + 1, notified);
      case CANCELLED, SKIPPED -> this;
    };
  }

  /// Returns a copy that is marked as notified.
  public Streak asNotified() {
    return new Streak(last, failures, true);
  }
}
