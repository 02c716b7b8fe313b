package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.TurnStore.Position;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies the changed settings of a queue to its waiting executions. Each command handles one
/// page, from the front of the queue, and the leader sends `Proceed` for the next.
final class QueueReordering {
  private static final int PAGE = 500;

  /// How many keys a change reaches immediately, wherever their executions are in the queue.
  private static final int MAX_KEYS = 1_000;

  /// The stages that a change reaches: delayed executions may have to free their keys.
  private static final List<Stage> STAGES =
      Stream.concat(Stage.WAITING.stream(), Stream.of(Stage.RETRY, Stage.LENDING)).toList();

  private QueueReordering() {}

  /// Called after the settings of a queue have been stored or removed.
  static void changed(Queue before, ApplyContext context) {
    String name = before.name();
    context.queues().forget(name);
    Queue after = context.queues().settings(name);
    SortedSet<String> overridden = changedOverrides(before, after);
    boolean hasNewKeyRate = !Objects.equals(before.keyRate(), after.keyRate());

    if ((hasNewKeyRate
            || !before.order().equals(after.order())
            || before.keyConcurrency() != after.keyConcurrency()
            || before.keyBackoff() != after.keyBackoff()
            || overridden.stream().anyMatch(key -> changesStages(key, before, after, context)))
        && context.has(LogFeature.QUEUE_REORDERING)) {
      context
          .queues()
          .update(
              name,
              state ->
                  state
                      .withLastTurn(after.order().fair() ? state.lastTurn() : 0)
                      .withReordered(Position.before(Stage.WAITING.getFirst())));
      proceed(name, context);
    }
    KeyPromoter promoter = new KeyPromoter(name, context);
    for (String changed : overridden) {
      promoter.demoteExcess(changed);
      promoter.promote(changed);
    }
    String key = "";
    for (int i = 0; i < MAX_KEYS && key != null; i++) {
      key = context.writer().queues().keyAfter(name, key);
      if (key != null) {
        promoter.promote(key);
      }
    }
    context.offer(name);
    context.proceedAt(name, context.now());
  }

  private static SortedSet<String> changedOverrides(Queue before, Queue after) {
    SortedSet<String> keys = new TreeSet<>(before.keyOverrides().byKey().keySet());
    keys.addAll(after.keyOverrides().byKey().keySet());
    keys.removeIf(
        key -> Objects.equals(before.keyOverrides().of(key), after.keyOverrides().of(key)));
    return keys;
  }

  /// Returns whether a key's tickets need other stages, and not only another number of shares.
  private static boolean changesStages(
      String key, Queue before, Queue after, ApplyContext context) {
    return (before.concurrencyOf(key) == 0) != (after.concurrencyOf(key) == 0)
        || before.takesTurns(key) != after.takesTurns(key)
        || (before.isExclusive(key) != after.isExclusive(key)
            && QueueTickets.hasExclusiveKeys(context));
  }

  /// Handles the next page, if a change is incomplete.
  static void proceed(String name, ApplyContext context) {
    Position position = context.queues().state(name).reordered();
    Queue queue = context.queues().settings(name);
    KeyPromoter promoter = new KeyPromoter(name, context);
    List<String> keys = new ArrayList<>();
    for (int left = PAGE; position != null && left > 0; ) {
      List<QueueTicket> page = context.writer().queues().after(name, position, left);
      for (QueueTicket ticket : page) {
        if (ticket.stage() == Stage.RETRY) {
          QueueTickets.releaseKey(ticket, context);
          continue;
        }
        if (ticket.stage() == Stage.LENDING) {
          Job job = Objects.requireNonNull(context.writer().job(ticket.job()));
          QueueTickets.releaseHeldKey(job, ticket, context);
          continue;
        }
        QueueTicket placed = promoter.place(ticket);
        if (!placed.equals(ticket) && !isInRound(ticket, placed, context)) {
          context.putTicket(placed);
        }
        if (placed.placement().key() != null) {
          keys.add(placed.placement().key());
        }
      }
      left -= page.size();
      Position next = left == 0 ? Position.of(page.getLast()) : nextStage(position, queue, context);
      position = context.queues().update(name, state -> state.withReordered(next)).reordered();
    }
    keys.forEach(promoter::promote);
    if (position != null) {
      context.proceedAt(name, context.now());
    }
  }

  /// Returns whether a ticket keeps its turn. A new turn would put it ahead of the position again,
  /// and the reordering would never end.
  private static boolean isInRound(QueueTicket ticket, QueueTicket placed, ApplyContext context) {
    return ticket.turn() != 0
        && ticket.level() == placed.level()
        && context.queues().settings(ticket.placement().name()).order().fair();
  }

  private static @Nullable Position nextStage(
      Position position, Queue queue, ApplyContext context) {
    Stage last = queue.keyBackoff() == Queue.KeyBackoff.RELEASE ? Stage.RETRY : Stage.KEY;
    if (position.stage() == last && !QueueTickets.hasExclusiveKeys(context)) {
      return null;
    }
    int next = STAGES.indexOf(position.stage()) + 1;
    return next > 0 && next < STAGES.size() ? Position.before(STAGES.get(next)) : null;
  }
}
