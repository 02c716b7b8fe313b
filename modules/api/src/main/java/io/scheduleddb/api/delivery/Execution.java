package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The history's record of one execution.
///
/// @param outcome null while it is open
/// @param reason why it was skipped, missed, cancelled or unknown, or the user's reason for
///   requesting it
/// @param origin what started it
public record Execution(
    Instant due,
    @Nullable Outcome outcome,
    @Nullable Instant recordedAt,
    @Nullable String reason,
    List<Attempt> attempts,
    SlotEntry.Origin origin) {
  public Execution {
    attempts = List.copyOf(attempts);
  }

  /// Returns a copy with the given attempts.
  public Execution with(List<Attempt> attempts) {
    return new Execution(due, outcome, recordedAt, reason, attempts, origin);
  }
}
