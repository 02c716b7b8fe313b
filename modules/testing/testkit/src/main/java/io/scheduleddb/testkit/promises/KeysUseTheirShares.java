package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A limited key gives out no share beyond its own concurrency, and leaves none unused while an
/// execution waits for nothing else. An execution in a backoff has no share if its limit is above
/// one or `key_backoff` is `release`, and otherwise keeps the one that it had. No job may have
/// `hold_key: true`.
final class KeysUseTheirShares extends OrderPromise {
  /// The jobs that had a share in each queue after the last step, unless the queue has changed.
  private final Map<String, Set<Long>> holders = new HashMap<>();

  @Override
  void applied(Command command, Reply reply, LeaseModel model) {
    if (reply instanceof Reply.QueueSet(Queue queue, _)) {
      holders.remove(queue.name());
    }
  }

  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    Queue queue = step.queue();
    List<QueueTicket> keyed =
        step.tickets().stream()
            .filter(it -> it.placement().jobKey() != null)
            .filter(it -> queue.concurrencyOf(it.placement().key()) > 0)
            .toList();
    Set<Long> current =
        keyed.stream()
            .filter(it -> it.stage().hasKey())
            .map(QueueTicket::job)
            .collect(Collectors.toSet());
    Set<Long> before = Objects.requireNonNullElse(holders.put(queue.name(), current), current);
    for (long job : current) {
      check(
          !releases(queue, store.job(job)) || !isInBackoff(job, keyed, model.now, store),
          "a backoff holds its key",
          job,
          keyed);
    }
    for (long job : before) {
      check(
          current.contains(job)
              || store.entries(job).stream().allMatch(SlotEntry::isFirst)
              || releases(queue, store.job(job)),
          "a retry has lost its key",
          job);
    }
    keyed.stream()
        .collect(
            Collectors.groupingBy(
                it -> Objects.requireNonNull(it.placement().jobKey()),
                TreeMap::new,
                Collectors.toList()))
        .forEach((key, tickets) -> checkKey(queue, key, tickets, before, store));
  }

  private static boolean releases(Queue queue, @Nullable Job job) {
    int limit = queue.concurrencyOf(Objects.requireNonNull(job).spec().placement().key());
    return queue.keyBackoff() == Queue.KeyBackoff.RELEASE
        || (queue.keyBackoff() == Queue.KeyBackoff.BY_LIMIT && limit > 1);
  }

  /// A rate limited execution returns to its queue a millisecond later, which is no backoff.
  private static boolean isInBackoff(
      long job, List<QueueTicket> tickets, Instant now, JobStore.Reader store) {
    return tickets.stream().anyMatch(it -> it.job() == job && it.stage() == Stage.RETRY)
        && store.entries(job).stream().anyMatch(entry -> entry.at().isAfter(now.plusMillis(1)));
  }

  private void checkKey(
      Queue queue, String key, List<QueueTicket> tickets, Set<Long> before, JobStore.Reader store) {
    int limit = queue.concurrencyOf(key);
    List<Long> shares =
        tickets.stream().filter(it -> it.stage().hasKey()).map(QueueTicket::job).toList();
    check(
        shares.size() <= limit || before.containsAll(shares),
        "a key exceeds its concurrency",
        limit,
        tickets);
    QueueTicket any = tickets.getFirst();
    boolean waitsForMore =
        (queue.ordersKey(key) && tickets.stream().anyMatch(it -> it.stage() == Stage.AHEAD))
            || (queue.takesTurns(key) && tickets.stream().anyMatch(QueueTicket::isPromoted))
            || store.queues().standing(any.placement(), any.job(), any.due()).keyLimit() != null;
    check(
        shares.size() >= limit
            || waitsForMore
            || tickets.stream().noneMatch(it -> it.stage() == Stage.KEY),
        "a key leaves a share unused",
        limit,
        tickets);
  }
}
