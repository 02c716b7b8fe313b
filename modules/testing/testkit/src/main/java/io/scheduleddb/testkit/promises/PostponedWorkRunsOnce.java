package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A future time for a one-time worker job moves its execution, if no worker has had it yet.
final class PostponedWorkRunsOnce extends LeasePromise {
  private final Set<ExecutionKey> moved = new HashSet<>();
  private final Set<ExecutionKey> requested = new HashSet<>();

  PostponedWorkRunsOnce(LeaseModel model) {
    super(model);
  }

  @Override
  void changed(Command command, Reply reply) {
    if (reply instanceof Reply.Placed(Job job, Instant due, _)) {
      requested.add(new ExecutionKey(job.number(), due));
    }
    if (command instanceof JobCommand.ReplaceJob replace
        && reply instanceof Reply.Stored(Job job, boolean created, _)
        && !created
        && job.spec().schedule() instanceof Schedule.Once(Instant due, var debounce)) {
      Instant before = model.job(job.number()).nextDue();
      Overlap overlap = job.spec().policies().overlap();
      if (before != null
          && debounce == null
          && due.isAfter(replace.from())
          && (overlap == Overlap.SKIP || overlap == Overlap.REPLACE)
          && !model.everHttp.contains(job.number())
          && !model.latest.containsKey(new ExecutionKey(job.number(), before))) {
        moved.add(new ExecutionKey(job.number(), before));
      }
      moved.remove(new ExecutionKey(job.number(), due));
    }
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    ExecutionKey key = ExecutionKey.of(lease.id);
    check(
        !moved.contains(key) || requested.contains(key),
        "postponed work ran at its old time",
        lease);
  }
}
