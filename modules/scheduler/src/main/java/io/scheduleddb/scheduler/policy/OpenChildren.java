package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the children that a suspended execution waits for.
public final class OpenChildren {
  private OpenChildren() {}

  /// Returns the first children of an execution that haven't ended.
  public static List<Job> of(Job parent, SlotEntry entry, JobStore.Reader reader, int limit) {
    JobFilter filter =
        new JobFilter(
            Set.of(JobStatus.PENDING, JobStatus.IN_PROGRESS, JobStatus.PAUSED),
            false,
            Map.of(ParentLink.LABEL, ExecutionIdFactory.of(parent.id(), entry.due())));
    return reader.jobs(filter, parent.number(), limit);
  }
}
