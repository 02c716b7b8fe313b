package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A worker gets no checkpoint that was saved for another payload. In these histories, a new
/// payload always comes with a new time. A redelivery has a checkpoint only if it resumes.
final class CheckpointsFollowPayloads extends LeasePromise {
  /// The current payload of each job, and the payload of each worker's lease.
  private final Map<Long, String> payloads = new HashMap<>();

  private final Map<LeaseId, String> leasedWith = new HashMap<>();

  /// The payload for which each checkpoint was saved. Checkpoints are unique.
  private final Map<String, String> savedFor = new HashMap<>();

  private final Set<ExecutionKey> startingOver = new HashSet<>();

  CheckpointsFollowPayloads(LeaseModel model) {
    super(model);
  }

  @Override
  void changed(Command command, Reply reply) {
    if (reply instanceof Reply.Stored(Job job, _, _)) {
      payloads.put(job.number(), String.valueOf(job.spec().target().payload()));
    }
    if (command instanceof ManualRunCommand.RedeliverExecution redeliver
        && !redeliver.options().resume()
        && reply instanceof Reply.Placed(Job job, Instant due, _)) {
      startingOver.add(new ExecutionKey(job.number(), due));
    }
  }

  @Override
  void polled(LeaseRequest request, List<StoredLease> response, long index) {
    for (StoredLease lease : response) {
      String payload = payloads.getOrDefault(lease.job(), "");
      String checkpoint = lease.progress().checkpoint();
      if (leasedWith.putIfAbsent(lease.id(), payload) == null && checkpoint != null) {
        check(
            savedFor.getOrDefault(checkpoint, payload).equals(payload),
            "a checkpoint accompanies another payload",
            lease);
        check(
            !startingOver.contains(ExecutionKey.of(lease.id())),
            "a redelivery didn't start over",
            lease);
      }
    }
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    startingOver.remove(ExecutionKey.of(lease.id));
  }

  @Override
  void reported(LeaseCommand.Report report, ReportResult result) {
    String checkpoint =
        switch (report.action()) {
          case LeaseReport.Heartbeat it -> it.checkpoint();
          case LeaseReport.Fail it -> it.checkpoint();
          case LeaseReport.Release it -> it.checkpoint();
          case LeaseReport.Suspend it -> it.snooze() == null ? null : it.snooze().checkpoint();
          case LeaseReport.SaveStep _, LeaseReport.BeginWaits _, LeaseReport.Complete _ -> null;
        };
    String payload = leasedWith.get(report.lease());
    if (checkpoint != null && payload != null) {
      savedFor.put(checkpoint, payload);
    }
  }
}
