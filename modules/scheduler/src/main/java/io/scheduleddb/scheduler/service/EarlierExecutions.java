package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Finds the executions that will still run in addition to a job's next one.
final class EarlierExecutions {
  private EarlierExecutions() {}

  static @Nullable Instant oldest(Job job, JobStore.Reader reader) {
    return OpenExecutions.of(reader, job.number()).stream()
        .map(SlotEntry::due)
        .filter(due -> !due.equals(job.nextDue()) && !isCancelled(job.number(), due, reader))
        .findFirst()
        .orElse(null);
  }

  private static boolean isCancelled(long job, Instant due, JobStore.Reader reader) {
    StoredLease lease = reader.leases().lease(job, due);
    return (lease != null && lease.phase().stop() != null)
        || reader.notes().note(job, due, ExecutionNote.CANCELLED) != null;
  }
}
