package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;

/// Limits how often a worker's shutdown can end an attempt without using it up.
public final class ShutdownReturns {
  /// The limit per execution, which progress renews. Without one, a handler that makes its worker
  /// shut down would run forever.
  static final int MAX_PER_EXECUTION = 25;

  private ShutdownReturns() {}

  /// Returns how many of the attempts before `attempt` a shutdown has ended.
  public static int used(NoteStore.Reader notes, long job, Instant due, int attempt) {
    Integer count = attempt == 1 ? null : notes.note(job, due, ExecutionNote.SHUTDOWNS);
    return count == null ? 0 : count;
  }

  /// Returns how many returns the execution of a lease has left.
  public static int left(NoteStore.Reader notes, JobSpec spec, StoredLease lease) {
    boolean repeatable =
        lease.isOfWorker()
            && spec.policies().delivery() == Guarantee.AT_LEAST_ONCE
            && (spec.retry().maxAttempts() > 1 || spec.retry().afterShutdown());
    return repeatable
        ? MAX_PER_EXECUTION - used(notes, lease.job(), lease.due(), lease.attempt())
        : 0;
  }
}
