package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.dependency.JobGraph.Step;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Under a namespace's `concurrency` of 1, another queue gets at most one lease while a queue whose
/// poll was denied keeps waiting, unless that queue leaves the free capacity unused for half a
/// second. A change to a queue or to the quota starts a new round.
final class QueuesTakeTurns extends OrderPromise {
  private static final Duration RESERVATION = Duration.ofMillis(500);

  /// The queues whose polls were denied, with the queues that have had a lease since.
  private final Map<String, Set<String>> denied = new HashMap<>();

  private final Set<String> withWork = new HashSet<>();
  private @Nullable Instant freeSince;

  @Override
  void applied(Command command, Reply reply, LeaseModel model) {
    if (reply instanceof Reply.QueueSet
        || reply instanceof Reply.NamespaceStored
        || (freeSince != null && !freeSince.plus(RESERVATION).isAfter(model.now))) {
      denied.clear();
      withWork.clear();
    }
    if (model.quota.concurrency() == 1
        && command instanceof LeaseCommand.TakeLeases take
        && reply instanceof Reply.LeasesTaken(var taken)) {
      String queue = take.request().queue();
      if (taken.isEmpty() && withWork.contains(queue)) {
        denied.putIfAbsent(queue, new HashSet<>());
      } else if (!taken.isEmpty()) {
        denied.remove(queue);
        withWork.remove(queue);
      }
    }
  }

  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    String queue = step.queue().name();
    LeaseLimits limits = store.leases().limits(queue, model.quota);
    freeSince =
        limits.namespace().room() == 0 ? null : Objects.requireNonNullElse(freeSince, model.now);
    if (store.leases().firstReady(queue) != null && limits.allowedByQueue(model.now) > 0) {
      withWork.add(queue);
    } else {
      withWork.remove(queue);
      denied.remove(queue);
    }
    if (step.starts().stream()
        .anyMatch(start -> model.job(start.job()).spec().target() instanceof Target.Worker)) {
      denied.forEach(
          (waiting, served) -> check(served.add(queue), "a queue lost its turn", waiting, queue));
    }
  }
}
