package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.dependency.JobGraph.Step;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Instant;

/// With `strict_priority`, no execution starts while one with a higher priority waits for nothing
/// but its turn.
final class PrioritiesAreStrict extends OrderPromise {
  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    Queue queue = step.queue();
    if (!queue.order().strictPriority()) {
      return;
    }
    for (QueueTicket waiting : step.stillWaiting()) {
      boolean isUnlimited =
          waiting.placement().jobKey() == null
              || (queue.concurrencyOf(waiting.placement().key()) == 0
                  && queue.rateOf(waiting.placement().key()) == null
                  && waiting.work() != null
                  && !isKeyHeld(waiting, store));
      if (waiting.isPromoted() || (isUnlimited && !followsUnqueued(waiting, step))) {
        for (Start start : step.starts()) {
          check(
              start.placement().priority() >= waiting.placement().priority(),
              "a lower priority started first",
              start,
              waiting);
        }
      }
    }
  }

  /// Returns whether a reported rate limit holds the key of a ticket.
  private static boolean isKeyHeld(QueueTicket waiting, JobStore.Reader store) {
    var limit =
        store.queues().standing(waiting.placement(), waiting.job(), waiting.due()).keyLimit();
    return limit != null && limit.heldUntil().isAfter(Instant.EPOCH);
  }

  /// Returns whether a ticket keeps the order of its key by waiting for an earlier execution that
  /// isn't queued yet, and that its priority doesn't overtake.
  private static boolean followsUnqueued(QueueTicket waiting, Step step) {
    String key = waiting.placement().jobKey();
    return key != null
        && !step.queue().releasesKey(key)
        && step.tickets().stream()
            .anyMatch(other ->
                other.stage() == QueueTicket.Stage.AHEAD
                    && key.equals(other.placement().jobKey())
                    && other.since().isBefore(waiting.since())
                    && other.placement().priority() >= waiting.placement().priority());
  }
}
