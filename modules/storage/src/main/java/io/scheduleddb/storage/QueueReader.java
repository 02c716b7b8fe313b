package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.store.LargestKeys;
import io.scheduleddb.api.store.QueueDemand;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.storage.search.LargestKeysQuery;
import io.scheduleddb.storage.search.QueueBacklogQuery;
import io.scheduleddb.storage.table.LeaseTable;
import io.scheduleddb.storage.table.QueueTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import io.scheduleddb.storage.table.TurnTable;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads queues and their tickets. Each call is one read transaction.
record QueueReader(SqliteJobStore store) implements QueueStore.Reader {
  /// How many queues of each stage compete for monitoring.
  private static final int MAX_CANDIDATES = 2_000;

  @Override
  public @Nullable Queue queue(String name) {
    return store.<@Nullable Queue>read(
        open -> open.setting(Queue.class, name, session -> new QueueTable(session).queue(name)));
  }

  @Override
  public List<Queue> queues(String after, int limit) {
    return store.query(session -> new QueueTable(session).queues(after, limit));
  }

  @Override
  public QueueStore.Standing standing(QueuePlacement placement, long job, Instant due) {
    String name = placement.name();
    return store.query(session -> {
      QueueTable queues = new QueueTable(session);
      Queue queue = Objects.requireNonNullElse(queues.queue(name), Queue.unlimited(name));
      QueueTicketTable tickets = new QueueTicketTable(session);
      int max = queue.concurrency();
      boolean crowded = max > 0 && new LeaseTable(session).running(name, max + 1) > max;
      return new QueueStore.Standing(
          queue,
          tickets.ticket(job, due),
          crowded,
          queues.heldUntil(name),
          !queue.takesTurns(placement.key()) || placement.key() == null
              ? null
              : new TurnTable(session).keyLimit(name, placement.key()));
    });
  }

  @Override
  public @Nullable QueueTicket first(String queue, Stage stage) {
    List<QueueTicket> first =
        store.query(session -> new QueueTicketTable(session).first(queue, stage, 1));
    return first.isEmpty() ? null : first.getFirst();
  }

  @Override
  public List<QueueTicket> first(String queue, String key, Stage stage, int limit) {
    return store.query(session -> new QueueTicketTable(session).first(queue, key, stage, limit));
  }

  @Override
  public QueueStore.Load load(String queue) {
    return store.query(session -> {
      QueueTicketTable tickets = new QueueTicketTable(session);
      int max = QueueStore.Load.MOST;
      int waiting =
          Stage.WAITING.stream().mapToInt(stage -> tickets.count(queue, stage, max)).sum();
      Instant oldest = waiting == 0 ? null : tickets.oldest(queue, QueueStore.Load.NEXT);
      return new QueueStore.Load(
          Math.min(max, waiting),
          new LeaseTable(session).running(queue, max),
          oldest,
          new QueueTable(session).heldUntil(queue),
          tickets.sleeping(queue, max));
    });
  }

  @Override
  public boolean hasAdmitted(String queue, int minCount) {
    return store.query(session ->
        new QueueTicketTable(session).count(queue, Stage.ADMITTED, minCount) >= minCount);
  }

  @Override
  public List<String> waiting() {
    return store.query(session -> {
      QueueTicketTable tickets = new QueueTicketTable(session);
      SortedSet<String> waiting = new TreeSet<>(tickets.in(Stage.QUEUE, Integer.MAX_VALUE));
      waiting.addAll(tickets.in(Stage.READY, Integer.MAX_VALUE));
      waiting.addAll(new TurnTable(session).queues());
      return List.copyOf(waiting);
    });
  }

  @Override
  public List<Queue> monitored(int limit) {
    return store.query(session -> {
      QueueTable queues = new QueueTable(session);
      QueueTicketTable tickets = new QueueTicketTable(session);
      SortedSet<String> waiting = new TreeSet<>();
      Stage.WAITING.forEach(
          stage -> waiting.addAll(tickets.inEachNamespace(stage, limit, MAX_CANDIDATES)));
      waiting.addAll(new LeaseTable(session).queues(limit));
      Stream<String> sleeping =
          Stage.OF_SLEEPERS.stream()
              .flatMap(stage -> tickets.in(stage, limit).stream())
              .sorted()
              .filter(name -> tickets.sleeping(name, QueueStore.Load.NEXT) > 0);
      return Stream.concat(
              Stream.concat(NamespaceName.inTurns(waiting).stream(), sleeping),
              queues.names(limit).stream())
          .distinct()
          .limit(limit)
          .map(name -> Objects.requireNonNullElse(queues.queue(name), Queue.unlimited(name)))
          .toList();
    });
  }

  @Override
  public QueueDemand demand(String queue) {
    return store.search(
        NamespaceName.of(queue), session -> QueueBacklogQuery.demand(session, queue));
  }

  @Override
  public LargestKeys largestKeys(String name) {
    LargestKeysQuery query = new LargestKeysQuery(name);
    boolean hasMore = true;
    while (hasMore) {
      hasMore = store.search(NamespaceName.of(name), query::step);
    }
    return query.result();
  }
}
