package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the JSON payloads of an execution's attempts, which differ if its job has been edited.
record ExecutionPayloads(JobStore.Reader reader, ExecutionService.Snapshot snapshot) {
  /// Implements [ExecutionService#payload].
  @Nullable String latest() {
    PastSpecStore.Used used = reader.pastSpecs().usedBy(snapshot.job(), latestFence());
    return used == null ? null : of(used);
  }

  private long latestFence() {
    StoredLease lease =
        snapshot.open() == null ? null : reader.leases().lease(snapshot.job(), due());
    if (lease != null && (lease.phase().isOpen() || lease.isSuspended())) {
      return lease.fence();
    }
    List<Attempt> attempts = snapshot.execution().attempts();
    return attempts.isEmpty() ? Long.MAX_VALUE : attempts.getLast().fence();
  }

  /// Returns the payload of an attempt that started under this spec.
  @Nullable String of(PastSpecStore.Used used) {
    String own = reader.notes().payload(snapshot.job(), due());
    boolean hadOwn = own != null && !precedesKeptCopy(used);
    return ContentFilter.Fields.of(used.spec()).withPayload(hadOwn ? own : null).payload();
  }

  /// Returns the payload that a retry or redelivery gets instead of the job's, or null.
  @Nullable String own(Job job) {
    // With another handler, a redelivery restarts the execution, which discards a kept copy.
    boolean isDiscarded = snapshot.open() == null && isKept() && !hasHandlerOfSteps(job.spec());
    return isDiscarded ? null : reader.notes().payload(snapshot.job(), due());
  }

  /// An execution with steps gets a copy of the job's payload when the job gets another time or
  /// handler. That payload may be a correction, which earlier attempts didn't have.
  private boolean precedesKeptCopy(PastSpecStore.Used used) {
    return used.replaced()
        && used.spec().schedule() instanceof Schedule.Once once
        && once.due().equals(due())
        && isKept()
        && hasHandlerOfSteps(used.spec());
  }

  private boolean isKept() {
    return reader.notes().note(snapshot.job(), due(), ExecutionNote.KEPT_PAYLOAD) != null;
  }

  private boolean hasHandlerOfSteps(JobSpec spec) {
    StepRecords records = StepRecords.of(reader.notes(), snapshot.job(), due());
    return records != null && records.state().handler.equals(JobSchema.HANDLER.of(spec));
  }

  private Instant due() {
    return snapshot.execution().due();
  }
}
