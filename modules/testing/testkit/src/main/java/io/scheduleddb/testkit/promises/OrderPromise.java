package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Instant;
import java.util.List;

/// A checker for the order in which queued executions start.
abstract class OrderPromise extends Promise {
  /// The admission of a call, or a lease.
  record Start(long job, QueuePlacement placement, Instant at) {}

  /// What one log entry did in one queue. The entry didn't change the queue's settings.
  ///
  /// @param stillWaiting the tickets that waited before the entry, and are unchanged
  /// @param tickets all tickets after the entry
  record Step(
      Queue queue, List<Start> starts, List<QueueTicket> stillWaiting, List<QueueTicket> tickets) {}

  /// Called for each command, before the [Step]s of its entry.
  void applied(Command command, Reply reply, LeaseModel model) {}

  abstract void stepped(Step step, LeaseModel model, JobStore.Reader store);
}
