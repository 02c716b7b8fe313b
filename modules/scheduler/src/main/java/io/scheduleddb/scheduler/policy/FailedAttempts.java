package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// The period in which an execution's attempts, and those of the executions that it has replaced,
/// have failed without progress. The times are the ends of the first and the last failure.
public record FailedAttempts(Instant first, Instant last) {

  /// Returns null if there has been no failure since the last progress. A first attempt starts
  /// again, unless the lease before it expired without a retry.
  ///
  /// @param attempts reads the attempts of an execution
  public static @Nullable FailedAttempts of(
      Job job,
      SlotEntry entry,
      NoteStore.Reader notes,
      BiFunction<Long, Instant, List<Attempt>> attempts) {
    int count = entry.isFirst() ? 0 : RetryBudget.countedAttempt(notes, entry) - 1;
    List<Attempt> all = count <= 0 ? List.of() : attempts.apply(entry.job(), entry.due());
    Instant inherited = job.healthRecord().failingSince();
    if (all.isEmpty()) {
      Instant expiredAt = job.healthRecord().expiredAt();
      return inherited == null || expiredAt == null || !entry.isFirst()
          ? null
          : new FailedAttempts(inherited, expiredAt);
    }
    // The history doesn't show which attempts a shutdown has ended, so the earliest are left out.
    Instant first = all.get(Math.max(0, all.size() - count)).result().endedAt();
    boolean hasProgress = RetryBudget.attemptsBefore(notes, entry) > 0;
    return new FailedAttempts(
        inherited == null || hasProgress || first.isBefore(inherited) ? first : inherited,
        all.getLast().result().endedAt());
  }
}
