package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Under `misfire_policy: skip`, an execution of a recurring job isn't queued for a worker once it
/// is a misfire. The check ignores jobs that have been paused or have had a webhook, because a call
/// that may have started is made again regardless of the policy.
final class MisfiresGetNoLease extends LeasePromise {
  /// The ten seconds of a misfire, and time for the leader to repeat a rejected command.
  private static final Duration LATEST = Duration.ofSeconds(14);

  private final Set<Long> everCalled = new HashSet<>();

  /// The first entry of the current term.
  private LogPosition termStart = new LogPosition(0, 0);

  MisfiresGetNoLease(LeaseModel model) {
    super(model);
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    if (entry.position().term() != termStart.term()) {
      termStart = entry.position();
    }
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof Reply.Stored(Job job, _, _)
          && job.spec().target() instanceof Target.Http) {
        everCalled.add(job.number());
      }
      if (replies.get(i) instanceof Reply.Done
          && entry.commands().get(i)
              instanceof QueueCommand.Enqueue(SlotEntry queued, long fence, _)
          // An earlier leader decided on time, but its command can be logged after the outage.
          && fence >= termStart.index()
          && isSubject(queued)) {
        check(
            model.judgedAt(queued.due()).isBefore(queued.due().plus(LATEST)),
            "a misfire was queued",
            queued);
      }
    }
  }

  private boolean isSubject(SlotEntry queued) {
    Job job = model.jobs.get(queued.job());
    return job != null
        && job.spec().schedule().recurring()
        && job.spec().policies().misfire() == Policies.Misfire.SKIP
        // The other overlap policies make an execution wait before it is queued.
        && (job.spec().policies().overlap() == Policies.Overlap.ALLOW
            || job.spec().policies().overlap() == Policies.Overlap.SKIP)
        && queued.cause().equals(SlotEntry.Cause.SCHEDULE)
        && queued.at().equals(queued.due())
        && !everCalled.contains(job.number())
        && !model.everPaused.contains(job.number());
  }
}
