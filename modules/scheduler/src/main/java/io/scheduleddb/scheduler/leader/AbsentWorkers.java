package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Finds the handlers whose lack of a worker is an outage, for jobs with `worker_absence: misfire`.
record AbsentWorkers(WorkerPolls polls, JobStore.Reader reader) {

  /// Returns the handlers without a worker among those of `tickets`.
  ///
  /// @param availableSince since when workers have been able to poll
  List<QueueHandler> among(List<QueueTicket> tickets, Instant availableSince, Instant now) {
    Instant since = now.minus(MisfireRules.GRACE);
    if (availableSince.isAfter(since)) {
      return List.of();
    }
    List<QueueHandler> absent = new ArrayList<>();
    for (QueueHandler handler : watchedHandlers(tickets)) {
      if (!allowsLease(handler.queue(), now)) {
        // Workers need time to poll once the queue allows leases again.
        polls.note(new Inbox.Message.WorkerActive(handler.queue(), null, null), now);
      } else if (new WorkerPresence(polls, reader).isCertainlyAbsent(handler, since)) {
        absent.add(handler);
      }
    }
    return List.copyOf(absent);
  }

  private List<QueueHandler> watchedHandlers(List<QueueTicket> tickets) {
    return tickets.stream()
        .filter(ticket -> {
          Job job = reader.job(ticket.job());
          return job != null
              && job.spec().policies().workerAbsence() == Policies.WorkerAbsence.MISFIRE;
        })
        .map(ticket -> new QueueHandler(ticket.placement().name(), ticket.handler()))
        .distinct()
        .toList();
  }

  private boolean allowsLease(String queue, Instant now) {
    Namespace namespace = reader.namespaces().namespace(NamespaceName.of(queue));
    Quota quota = namespace == null ? Quota.NONE : namespace.quota();
    return reader.leases().limits(queue, quota).allowed(now) > 0;
  }
}
