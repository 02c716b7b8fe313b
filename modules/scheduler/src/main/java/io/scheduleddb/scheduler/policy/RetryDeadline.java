package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The time after which no retry of an execution is due: the earlier end of `max_age` and
/// `give_up_after`. The state machine uses it too, so a change needs a new log format. Only the
/// leader extends it by the [RetryDelays].
///
/// @param length the value of the field that applies
/// @param isMaxAge whether that field is `max_age`
public record RetryDeadline(Instant at, Duration length, boolean isMaxAge) {

  /// Returns the deadline of an execution whose current attempt fails at `failedAt`, or null.
  ///
  /// @param attempts reads its recorded attempts
  public static @Nullable RetryDeadline of(
      RetryPolicy policy,
      SlotEntry entry,
      NoteStore.Reader notes,
      Supplier<List<Attempt>> attempts,
      Instant failedAt) {
    boolean readsHistory = policy.giveUpAfter() != null && !entry.isFirst();
    List<Attempt.Result> failures =
        readsHistory ? failures(entry, notes, attempts.get()) : List.of();
    return of(
        policy,
        endOfMaxAge(policy, entry, notes),
        failures.isEmpty() ? failedAt : failures.getFirst().endedAt());
  }

  static @Nullable RetryDeadline of(
      RetryPolicy policy, @Nullable Instant endOfMaxAge, Instant firstFailure) {
    Duration length = policy.giveUpAfter();
    Duration age = policy.maxAge();
    if (length != null
        && (endOfMaxAge == null || firstFailure.plus(length).isBefore(endOfMaxAge))) {
      return new RetryDeadline(firstFailure.plus(length), length, false);
    }
    return age == null || endOfMaxAge == null ? null : new RetryDeadline(endOfMaxAge, age, true);
  }

  /// Returns when `max_age` ends, or null. Backfills and redeliveries are exempt, because the age
  /// is measured from the scheduled time, which for them is already long past. After a suspension,
  /// the age is measured from its end, and for a retry that was moved, from its new time.
  public static @Nullable Instant endOfMaxAge(
      RetryPolicy policy, SlotEntry entry, NoteStore.Reader notes) {
    if (policy.maxAge() == null || entry.cause().origin().isRedeliveryOrBackfill()) {
      return null;
    }
    Instant resumed = StepRecords.stateOf(notes, entry).resumedAt;
    Instant moved = notes.note(entry.job(), entry.due(), ExecutionNote.MOVED_TO);
    Instant due = moved != null && moved.isAfter(entry.due()) ? moved : entry.due();
    return (resumed != null && resumed.isAfter(due) ? resumed : due).plus(policy.maxAge());
  }

  /// Returns the failed attempts since the last redelivery, progress or suspension. A shutdown
  /// isn't a failure.
  static List<Attempt.Result> failures(
      SlotEntry entry, NoteStore.Reader notes, List<Attempt> attempts) {
    int before = RetryBudget.attemptsBefore(notes, entry);
    Instant resumed = StepRecords.stateOf(notes, entry).resumedAt;
    return attempts.stream()
        .filter(attempt -> attempt.number() > before)
        .map(Attempt::result)
        .filter(result -> result.errorType() != ErrorType.CANCELLED)
        .filter(result -> resumed == null || !result.endedAt().isBefore(resumed))
        .toList();
  }

  /// Returns the name of the field that applies.
  String field() {
    return isMaxAge ? "retry.max_age" : "retry.give_up_after";
  }
}
