package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.LargestKeys;
import io.scheduleddb.api.store.QueueDemand;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the committed queues and their tickets.
final class MemoryQueueReader implements QueueStore.Reader {
  private final MemoryJobStore store;

  MemoryQueueReader(MemoryJobStore store) {
    this.store = store;
  }

  @Override
  public @Nullable Queue queue(String name) {
    return store.<@Nullable Queue>committed(tables -> tables.queues.get(name));
  }

  @Override
  public List<Queue> queues(String after, int limit) {
    return store.committed(tables -> {
      TreeSet<String> names = new TreeSet<>(tables.queues.keySet());
      tables.jobs.values().forEach(job -> names.add(job.spec().placement().name()));
      names.remove("");
      return names.tailSet(after, false).stream()
          .limit(limit)
          .map(name -> queue(tables, name))
          .toList();
    });
  }

  private static Queue queue(Tables tables, String name) {
    return Objects.requireNonNullElse(tables.queues.get(name), Queue.unlimited(name));
  }

  @Override
  public QueueStore.Standing standing(QueuePlacement placement, long job, Instant due) {
    return store.committed(tables -> {
      Queue queue = queue(tables, placement.name());
      int most = queue.concurrency();
      int admitted = new MemoryLeases(tables, null).running(placement.name(), most + 1);
      return new QueueStore.Standing(
          queue,
          tables.tickets.get(new ExecutionKey(job, due)),
          most > 0 && admitted > most,
          tables.holds.get(placement.name()),
          !queue.takesTurns(placement.key()) || placement.key() == null
              ? null
              : new MemoryTurns(tables, null).keyLimit(placement.name(), placement.key()));
    });
  }

  @Override
  public @Nullable QueueTicket first(String queue, Stage stage) {
    return store
        .committed(tables ->
            tables.tickets.values().stream()
                .filter(MemoryQueues.in(queue, stage))
                .min(QueueTicket.ORDER))
        .orElse(null);
  }

  @Override
  public List<QueueTicket> first(String queue, String key, Stage stage, int limit) {
    return store.committed(tables ->
        tables.tickets.values().stream()
            .filter(MemoryQueues.with(queue, key, stage))
            .sorted(QueueTicket.KEY_ORDER)
            .limit(limit)
            .toList());
  }

  @Override
  public QueueStore.Load load(String queue) {
    int most = QueueStore.Load.MOST;
    List<Predicate<QueueTicket>> waiting =
        Stage.WAITING.stream().map(stage -> MemoryQueues.in(queue, stage)).toList();
    return store.committed(tables ->
        new QueueStore.Load(
            MemoryQueues.count(tables, waiting.stream().reduce(_ -> false, Predicate::or), most),
            new MemoryLeases(tables, null).running(queue, most),
            waiting.stream()
                .flatMap(which -> next(tables, which))
                .map(QueueTicket::asked)
                .min(Comparator.naturalOrder())
                .orElse(null),
            tables.holds.get(queue),
            (int) queuesOfSleepers(tables).filter(queue::equals).count()));
  }

  private static Stream<QueueTicket> next(Tables tables, Predicate<QueueTicket> which) {
    return tables.tickets.values().stream()
        .filter(which)
        .sorted(QueueTicket.ORDER)
        .collect(Collectors.groupingBy(QueueTicket::level))
        .values()
        .stream()
        .flatMap(level -> level.stream().limit(QueueStore.Load.NEXT));
  }

  @Override
  public boolean hasAdmitted(String queue, int minCount) {
    return store.committed(tables ->
        MemoryQueues.count(tables, MemoryQueues.in(queue, Stage.ADMITTED), minCount) >= minCount);
  }

  @Override
  public List<String> waiting() {
    return store.committed(tables ->
        Stream.concat(
                tables.tickets.values().stream()
                    .filter(QueueTicket::isPromoted)
                    .map(ticket -> ticket.placement().name()),
                tables.queueStates.keySet().stream())
            .distinct()
            .sorted()
            .toList());
  }

  @Override
  public List<Queue> monitored(int limit) {
    return store.committed(tables -> {
      Stream<String> waiting =
          tables.tickets.values().stream()
              .filter(ticket -> Stage.WAITING.contains(ticket.stage()))
              .map(ticket -> ticket.placement().name());
      Stream<String> leased =
          tables.leases.values().stream()
              .filter(lease -> lease.phase().isOpen())
              .map(lease -> lease.holder().queue())
              .filter(name -> !name.isEmpty());
      return Stream.concat(
              Stream.concat(
                  NamespaceName.inTurns(Stream.concat(waiting, leased).distinct().sorted().toList())
                      .stream(),
                  queuesOfSleepers(tables).sorted()),
              tables.queues.keySet().stream().sorted())
          .distinct()
          .limit(limit)
          .map(name -> queue(tables, name))
          .toList();
    });
  }

  @Override
  public QueueDemand demand(String queue) {
    QueueDemand demand = new QueueDemand();
    for (Stage stage : List.of(Stage.READY, Stage.TURN, Stage.KEY)) {
      List<QueueTicket> tickets =
          store.committed(tables ->
              tables.tickets.values().stream().filter(MemoryQueues.in(queue, stage)).toList());
      tickets.stream()
          .flatMap(ticket -> Stream.ofNullable(ticket.work()))
          .forEach(work -> demand.add(work.handler(), stage, 1));
      demand.addBehindKeys(stage == Stage.READY ? 0 : tickets.size());
    }
    return demand;
  }

  @Override
  public LargestKeys largestKeys(String name) {
    return store.committed(tables -> {
      Map<String, LargestKeys.Key> keys = new HashMap<>();
      for (QueueTicket ticket : tables.tickets.values()) {
        String key = ticket.placement().jobKey();
        if (key != null
            && ticket.placement().name().equals(name)
            && Stage.WAITING.contains(ticket.stage())) {
          TurnStore.KeyLimit limit = new MemoryTurns(tables, null).keyLimit(name, key);
          Instant held = limit == null ? Instant.EPOCH : limit.heldUntil();
          keys.merge(
              key,
              new LargestKeys.Key(key, 1, ticket.asked(), held),
              (sum, one) ->
                  new LargestKeys.Key(
                      key,
                      sum.waiting() + 1,
                      Collections.min(List.of(sum.oldest(), one.oldest())),
                      held));
        }
      }
      return new LargestKeys(List.copyOf(keys.values()), true);
    });
  }

  private static Stream<String> queuesOfSleepers(Tables tables) {
    return tables.pending.values().stream()
        .filter(entry -> entry.state() == ExecutionState.Untimed.LEASED)
        .flatMap(entry -> Stream.ofNullable(tables.tickets.get(ExecutionKey.of(entry))))
        .filter(ticket -> Stage.OF_SLEEPERS.contains(ticket.stage()))
        .map(ticket -> ticket.placement().name());
  }
}
