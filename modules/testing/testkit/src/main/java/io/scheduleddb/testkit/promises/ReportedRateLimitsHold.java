package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A handler's report of a rate limit never fails its execution. No lease begins in its queue, or
/// for its key if keys take turns, until the delay has passed or a user has changed the queue. The
/// execution keeps its position.
final class ReportedRateLimitsHold extends OrderPromise {
  private final List<Hold> holds = new ArrayList<>();

  /// The age of each job's latest ticket.
  private final Map<Long, Instant> queuedSince = new HashMap<>();

  /// The jobs that have reported a rate limit, and have no ticket since.
  private final Set<Long> limited = new HashSet<>();

  private record Hold(String queue, @Nullable String key, Instant from, Instant until) {}

  @Override
  void applied(Command command, Reply reply, LeaseModel model) {
    if (reply instanceof Reply.QueueSet(Queue queue, _)) {
      holds.removeIf(hold -> hold.queue.equals(queue.name()));
    }
    if (command instanceof LeaseCommand.ReportLeases(var reports)
        && !reports.isEmpty()
        && reports.getFirst().action() instanceof LeaseReport.Fail fail
        && fail.isRateLimited()
        && reply instanceof Reply.LeasesReported(var results)
        && results.getFirst() instanceof ReportResult.Accepted accepted) {
      check(accepted.outcome() != Outcome.FAILED, "a rate limit used up an attempt", command);
      QueuePlacement placement = model.job(reports.getFirst().lease().job()).spec().placement();
      if (accepted.outcome() == null) {
        limited.add(reports.getFirst().lease().job());
      }
      holds.add(
          new Hold(
              placement.name(),
              !model.queue(placement.name()).takesTurns(placement.key()) || fail.holdsWholeQueue()
                  ? null
                  : placement.key(),
              model.now,
              model.now.plus(Objects.requireNonNull(fail.retryAfter()))));
    }
  }

  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    holds.removeIf(hold -> !hold.until.isAfter(model.now));
    for (QueueTicket ticket : step.tickets()) {
      Instant before = queuedSince.put(ticket.job(), ticket.since());
      check(
          !limited.remove(ticket.job()) || before == null || !ticket.since().isAfter(before),
          "a rate limit cost an execution its position",
          ticket);
    }
    for (Start start : step.starts()) {
      for (Hold hold : holds) {
        boolean applies =
            hold.queue.equals(step.queue().name())
                && (hold.key == null || hold.key.equals(start.placement().key()));
        check(
            !applies || !start.at().isAfter(hold.from), "a lease began during a hold", start, hold);
      }
    }
  }
}
