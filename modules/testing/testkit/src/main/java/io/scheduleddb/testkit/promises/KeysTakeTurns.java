package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.dependency.JobGraph.Step;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// In a fair queue, no key starts twice while an execution of another key is next in its key,
/// except with a higher priority. Every key that nothing limits has such an execution, and a
/// throttled key has none, so it blocks no other.
final class KeysTakeTurns extends OrderPromise {
  /// The keys that have started since each ticket was promoted.
  private final Map<QueueTicket, Set<Optional<String>>> overtakenBy = new HashMap<>();

  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    if (step.queue().order().fair()) {
      step.stillWaiting().stream()
          .filter(QueueTicket::isPromoted)
          .forEach(waiting -> checkRound(waiting, step, store.writeBudget().isHeld()));
    }
    step.tickets().stream()
        .filter(ticket -> step.queue().takesTurns(ticket.placement().key()))
        .forEach(ticket -> checkKey(ticket, step, model.now, store));
  }

  /// @param isHeld whether a storage hold chooses among the handlers of a key
  private void checkRound(QueueTicket waiting, Step step, boolean isHeld) {
    Set<Optional<String>> keys = overtakenBy.computeIfAbsent(waiting, _ -> new HashSet<>());
    for (Start start : step.starts()) {
      check(
          start.placement().priority()
                  > (step.queue().order().strictPriority()
                      ? waiting.placement().priority()
                      : QueuePlacement.USUAL_PRIORITY)
              || (isHeld && waiting.isIn(start.placement()))
              || keys.add(Optional.ofNullable(start.placement().key())),
          "a key started twice in one round",
          start,
          waiting);
    }
  }

  private void checkKey(QueueTicket ticket, Step step, Instant now, JobStore.Reader store) {
    var limit = store.queues().standing(ticket.placement(), ticket.job(), ticket.due()).keyLimit();
    Queue.Rate rate = step.queue().rateOf(ticket.placement().key());
    if (limit != null && (rate != null || limit.heldUntil().isAfter(Instant.EPOCH))) {
      Instant opensAt = rate == null ? limit.heldUntil() : limit.opensAt(rate);
      check(
          !ticket.isPromoted() || !opensAt.isAfter(now.plusSeconds(1)),
          "a throttled key is at the front of its queue",
          ticket);
    } else if (ticket.stage() == QueueTicket.Stage.TURN
        || (ticket.stage() == QueueTicket.Stage.KEY
            && step.queue().concurrencyOf(ticket.placement().key()) == 0)) {
      check(
          step.tickets().stream()
              .anyMatch(other ->
                  other.isIn(ticket.placement())
                      && (other.isPromoted() || other.stage() == QueueTicket.Stage.AHEAD)),
          "a key is missing from the round",
          ticket);
    }
  }
}
