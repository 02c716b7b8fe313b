package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.store.NoteStore;
import java.util.List;

/// Decides whether an expired attempt still accepts the output of its holder. It does so once,
/// which leaves it with a stack trace, possibly an empty one.
public final class LateReports {
  private LateReports() {}

  /// @param attempts the last `AttemptOutput.MAX_ATTEMPTS` attempts of the lease's execution
  public static boolean isAwaited(LeaseId lease, List<Attempt> attempts, NoteStore.Reader notes) {
    return attempts.stream()
            .anyMatch(attempt ->
                attempt.number() == lease.attempt()
                    && (!lease.isOfWorker() || attempt.fence() == lease.fence())
                    && attempt.result().errorType() == ErrorType.LEASE_EXPIRED)
        && notes.note(lease.job(), lease.due(), ExecutionNote.stackTrace(lease.attempt())) == null;
  }
}
