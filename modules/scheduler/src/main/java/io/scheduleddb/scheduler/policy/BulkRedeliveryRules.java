package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps a bulk redelivery from doing the work of a one-time job twice. Each execution has its own
/// `webhook-id`, so a handler couldn't recognize the repetition.
public final class BulkRedeliveryRules {
  private BulkRedeliveryRules() {}

  /// Returns whether another execution of a one-time job has done the work of a finished one, or is
  /// open or pending.
  ///
  /// @param open reads the job's open executions
  /// @param hasCompletedSince reads [io.scheduleddb.api.store.RedeliveryStore#hasCompletedSince]
  public static boolean isSuperseded(
      Job job,
      @Nullable Outcome outcome,
      Supplier<List<SlotEntry>> open,
      BooleanSupplier hasCompletedSince) {
    if (job.spec().schedule().recurring()) {
      return false;
    }
    // The status remains if the successful execution was purged early.
    return (job.status() == JobStatus.COMPLETED && outcome != Outcome.COMPLETED)
        || hasCompletedSince.getAsBoolean()
        || !job.status().isFinal()
        || !open.get().isEmpty();
  }
}
