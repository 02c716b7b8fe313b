package io.scheduleddb.scheduler.service;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.RetryBudget;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Derives a job's retry state from its slot entries, so the state doesn't have to be stored
/// separately.
final class PendingRetries {
  private PendingRetries() {}

  static @Nullable PendingRetry of(Job job, JobStore.Reader reader) {
    SlotEntry entry = reader.nextRetry(job.number());
    if (entry == null) {
      return null;
    }
    int made = RetryBudget.countedAttempt(reader.notes(), entry) - 1;
    int limit = Math.max(job.spec().retry().maxAttempts(), made + 1);
    return new PendingRetry(backoffEnd(job, entry, reader), made, limit, entry.state() == HELD);
  }

  /// Returns when the backoff of a retry ends. The start time of a queued or parked entry is only a
  /// placeholder, so for such an entry the time is read from its queue ticket.
  private static Instant backoffEnd(Job job, SlotEntry entry, JobStore.Reader reader) {
    if (entry.state() instanceof Timed) {
      return entry.at();
    }
    Instant beforePause = reader.notes().note(entry.job(), entry.due(), ExecutionNote.NOT_BEFORE);
    if (beforePause != null) {
      return beforePause;
    }
    QueueTicket ticket =
        reader.queues().standing(job.spec().placement(), job.number(), entry.due()).ticket();
    return ticket == null ? entry.due() : ticket.asked();
  }
}
