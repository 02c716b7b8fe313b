package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.store.JobStore;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A concurrency key that executions wait for, while all of its holders are suspended or wait for a
/// retry. Only the stages of tickets decide that, and no read depends on the length of the backlog.
///
/// @param holders the first holders, at least one
/// @param waiter the first execution that waits for the key. It is a descendant of a holder only if
///   no other execution waits
public record BlockedKey(List<QueueTicket> holders, QueueTicket waiter) {
  /// The most holders that are read at each stage.
  private static final int MAX_HOLDERS = 100;

  /// Returns the state of a ticket's key, or null if it isn't blocked.
  public static @Nullable BlockedKey of(QueueTicket ticket, JobStore.Reader reader) {
    String queue = ticket.placement().name();
    String key = ticket.placement().jobKey();
    QueueTicket first = key == null ? null : reader.queues().first(queue, key, Stage.KEY);
    int shares = first == null ? 0 : Math.min(limit(ticket, reader), MAX_HOLDERS);
    if (key == null || first == null || shares == 0) {
      return null;
    }
    QueueTicket unrelated = first.awaitsLoan() ? reader.health().firstWaiter(queue, key) : first;
    QueueTicket lender = shares == 1 ? reader.queues().first(queue, key, Stage.LENT) : null;
    if (lender != null && unrelated != null) {
      // Its descendants may be making progress, but only they get the key.
      return new BlockedKey(List.of(lender), unrelated);
    }
    boolean isActive =
        Stage.HOLDING_KEY.stream()
            .filter(stage -> !Stage.IDLE_HOLDERS.contains(stage))
            .anyMatch(stage -> reader.queues().first(queue, key, stage) != null);
    if (isActive) {
      return null;
    }
    List<QueueTicket> holders =
        Stream.of(Stage.RETRY, Stage.LENDING)
            .flatMap(stage -> reader.queues().first(queue, key, stage, shares).stream())
            .sorted(QueueTicket.KEY_ORDER)
            .toList();
    return holders.size() < shares
        ? null
        : new BlockedKey(holders, unrelated == null ? first : unrelated);
  }

  /// Returns whether an execution holds or lends a limited key that others wait for, whatever it is
  /// doing itself.
  public static boolean blocksOthers(QueueTicket ticket, JobStore.Reader reader) {
    String queue = ticket.placement().name();
    String key = ticket.placement().jobKey();
    if (key == null || limit(ticket, reader) == 0) {
      return false;
    }
    return ticket.stage() == Stage.LENT
        ? reader.health().firstWaiter(queue, key) != null
        : ticket.stage().hasKey() && reader.queues().first(queue, key, Stage.KEY) != null;
  }

  /// Returns a holder of the key that a ticket waits for, or null if it has none.
  public static @Nullable QueueTicket holderFor(QueueTicket waiting, JobStore.Reader reader) {
    String key = waiting.placement().key();
    if (key == null) {
      return null;
    }
    for (Stage stage : Stage.HOLDING_KEY) {
      QueueTicket holder = reader.queues().first(waiting.placement().name(), key, stage);
      if (holder != null) {
        return holder;
      }
    }
    return null;
  }

  private static int limit(QueueTicket ticket, JobStore.Reader reader) {
    return reader
        .queues()
        .standing(ticket.placement(), ticket.job(), ticket.due())
        .queue()
        .concurrencyOf(ticket.placement().jobKey());
  }
}
