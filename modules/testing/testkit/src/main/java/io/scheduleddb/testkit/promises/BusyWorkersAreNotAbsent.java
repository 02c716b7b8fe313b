package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import java.time.Duration;

/// A handler counts as absent only while no worker that offers it is working or has just worked.
final class BusyWorkersAreNotAbsent extends LeasePromise {
  /// How long before its log entry the leader may have decided, in a history without faults.
  private static final Duration DECISION_AGE = Duration.ofSeconds(1);

  private final boolean calm;

  BusyWorkersAreNotAbsent(LeaseModel model, boolean calm) {
    super(model);
    this.calm = calm;
  }

  @Override
  void changed(Command command, Reply reply) {
    if (calm && command instanceof LeaseCommand.ExpireWaiting(var absent)) {
      for (LeaseCommand.QueueHandler handler : absent) {
        check(
            model.latest.values().stream().noneMatch(lease -> occupies(lease, handler)),
            "a busy worker counted as absent",
            handler);
      }
    }
  }

  private boolean occupies(SeenLease lease, LeaseCommand.QueueHandler handler) {
    LeaseRequest poll = lease.request;
    return poll != null
        && poll.queue().equals(handler.queue())
        && poll.handlers().contains(handler.handler())
        && lease.startedAt.isBefore(model.now.minus(DECISION_AGE))
        && (lease.isOpen() || lease.lastSignOfLife.isAfter(model.now.minusSeconds(9)));
  }
}
