package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.NoteStore;

/// Counts the attempts that a retry policy limits. Attempt numbers never restart, but a redelivery
/// or progress renews the budget, and attempts that a worker's shutdown ended don't use it up.
public final class RetryBudget {
  private RetryBudget() {}

  /// Returns the number of an entry's attempt among those that count toward the retry policy.
  public static int countedAttempt(NoteStore.Reader notes, SlotEntry entry) {
    return entry.attempt()
        - attemptsBefore(notes, entry)
        - ShutdownReturns.used(notes, entry.job(), entry.due(), entry.attempt());
  }

  /// Returns how many attempts preceded the entry's retry budget, which a redelivery or progress
  /// renews.
  public static int attemptsBefore(NoteStore.Reader notes, SlotEntry entry) {
    Integer progress =
        entry.isFirst() ? null : notes.note(entry.job(), entry.due(), ExecutionNote.PROGRESS);
    return Math.max(entry.cause().before(), progress == null ? 0 : progress);
  }
}
