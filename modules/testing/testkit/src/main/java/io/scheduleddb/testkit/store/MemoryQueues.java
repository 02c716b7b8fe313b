package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The queues and tickets of one transaction.
final class MemoryQueues implements QueueStore.Writer, QueueStore.Settings {
  private static final Comparator<TurnStore.Position> BY_POSITION =
      Comparator.comparingInt(TurnStore.Position::level)
          .thenComparingLong(TurnStore.Position::rank)
          .thenComparingLong(TurnStore.Position::job)
          .thenComparing(TurnStore.Position::due);

  private final Tables tables;
  private final MemoryWriter writer;

  MemoryQueues(Tables tables, MemoryWriter writer) {
    this.tables = tables;
    this.writer = writer;
  }

  @Override
  public QueueStore.Settings settings() {
    return this;
  }

  @Override
  public @Nullable Queue queue(String name) {
    return tables.queues.get(name);
  }

  @Override
  public void put(Queue queue) {
    writer.set(tables.queues, queue.name(), queue);
  }

  @Override
  public boolean remove(String name) {
    boolean there = tables.queues.containsKey(name);
    writer.set(tables.queues, name, null);
    writer.set(tables.starts, name, null);
    return there;
  }

  @Override
  public int count() {
    return tables.queues.size();
  }

  @Override
  public long nextStart(String name) {
    return Objects.requireNonNullElse(tables.starts.get(name), 0L);
  }

  @Override
  public void nextStart(String name, long micros) {
    if (tables.queues.containsKey(name)) {
      writer.set(tables.starts, name, micros);
    }
  }

  @Override
  public @Nullable Instant heldUntil(String name) {
    return tables.holds.get(name);
  }

  @Override
  public void hold(String name, @Nullable Instant until) {
    writer.set(tables.holds, name, until);
  }

  @Override
  public void forgetHolds(Instant now) {
    List.copyOf(tables.holds.entrySet()).stream()
        .filter(hold -> hold.getValue().isBefore(now))
        .forEach(hold -> writer.set(tables.holds, hold.getKey(), null));
  }

  @Override
  public @Nullable QueueTicket ticket(long job, Instant due) {
    return tables.tickets.get(new ExecutionKey(job, due));
  }

  @Override
  public void put(QueueTicket ticket) {
    writer.set(tables.tickets, new ExecutionKey(ticket.job(), ticket.due()), ticket);
  }

  @Override
  public void remove(QueueTicket ticket) {
    writer.set(tables.tickets, new ExecutionKey(ticket.job(), ticket.due()), null);
  }

  @Override
  public List<QueueTicket> first(String queue, Stage stage, int limit) {
    return first(tables, in(queue, stage), QueueTicket.ORDER, limit);
  }

  @Override
  public List<QueueTicket> first(String queue, String key, Stage stage, int limit) {
    return first(tables, with(queue, key, stage), QueueTicket.KEY_ORDER, limit);
  }

  @Override
  public List<QueueTicket> firstOfEachHandler(String queue, String key, int limit) {
    Map<String, QueueTicket> first = new TreeMap<>();
    first(
            tables,
            with(queue, key, Stage.KEY).or(with(queue, key, Stage.TURN)),
            QueueTicket.KEY_ORDER,
            Integer.MAX_VALUE)
        .forEach(ticket -> first.putIfAbsent(ticket.handler(), ticket));
    return first.values().stream().limit(limit).toList();
  }

  private static List<QueueTicket> first(
      Tables tables, Predicate<QueueTicket> which, Comparator<QueueTicket> order, int limit) {
    return tables.tickets.values().stream().filter(which).sorted(order).limit(limit).toList();
  }

  @Override
  public @Nullable String keyAfter(String queue, String key) {
    return tables.tickets.values().stream()
        .filter(ticket -> ticket.placement().name().equals(queue))
        .map(ticket -> ticket.placement().key())
        .filter(other -> other != null && other.compareTo(key) > 0)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  @Override
  public int count(String queue, Stage stage, int limit) {
    return count(tables, in(queue, stage), limit);
  }

  @Override
  public int count(String queue, String key, List<Stage> stages, int limit) {
    return count(
        tables,
        ticket ->
            key.equals(ticket.placement().key())
                && ticket.placement().name().equals(queue)
                && stages.contains(ticket.stage()),
        limit);
  }

  @Override
  public List<QueueTicket> after(String queue, TurnStore.Position position, int limit) {
    Predicate<QueueTicket> isAfter =
        ticket -> BY_POSITION.compare(TurnStore.Position.of(ticket), position) > 0;
    return first(tables, in(queue, position.stage()).and(isAfter), QueueTicket.ORDER, limit);
  }

  @Override
  public @Nullable QueueTicket last(String queue, String key, Stage stage) {
    return tables.tickets.values().stream()
        .filter(with(queue, key, stage))
        .max(QueueTicket.KEY_ORDER)
        .orElse(null);
  }

  @Override
  public TurnStore turns() {
    return new MemoryTurns(tables, writer);
  }

  static int count(Tables tables, Predicate<QueueTicket> which, int limit) {
    // This runs for nearly every call, so it uses a loop, which is faster than a stream.
    int count = 0;
    for (QueueTicket ticket : tables.tickets.values()) {
      count += which.test(ticket) ? 1 : 0;
    }
    return Math.min(count, limit);
  }

  static Predicate<QueueTicket> in(String queue, Stage stage) {
    return ticket -> ticket.placement().name().equals(queue) && ticket.stage() == stage;
  }

  static Predicate<QueueTicket> with(String queue, String key, Stage stage) {
    return in(queue, stage).and(ticket -> key.equals(ticket.placement().key()));
  }
}
