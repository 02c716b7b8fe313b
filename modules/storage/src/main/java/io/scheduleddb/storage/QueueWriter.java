package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.ExecutionRows;
import io.scheduleddb.storage.table.QueueTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import io.scheduleddb.storage.table.TurnTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes queues and their tickets in the writer's session.
final class QueueWriter implements QueueStore.Writer {
  private final QueueTable queues;
  private final QueueTicketTable tickets;
  private final TurnTable turns;

  QueueWriter(Session session, ExecutionRows rows) {
    turns = new TurnTable(session);
    queues = new QueueTable(session);
    tickets = new QueueTicketTable(session, rows);
  }

  @Override
  public @Nullable Queue queue(String name) {
    return queues.queue(name);
  }

  @Override
  public void put(Queue queue) {
    queues.put(queue);
  }

  @Override
  public boolean remove(String name) {
    return queues.remove(name);
  }

  @Override
  public int count() {
    return queues.count();
  }

  @Override
  public long nextStart(String name) {
    return queues.nextStart(name);
  }

  @Override
  public void nextStart(String name, long micros) {
    queues.nextStart(name, micros);
  }

  @Override
  public @Nullable Instant heldUntil(String name) {
    return queues.heldUntil(name);
  }

  @Override
  public void hold(String name, @Nullable Instant until) {
    queues.hold(name, until);
  }

  @Override
  public void forgetHolds(Instant now) {
    queues.forgetHolds(now);
  }

  @Override
  public @Nullable QueueTicket ticket(long job, Instant due) {
    return tickets.ticket(job, due);
  }

  @Override
  public void put(QueueTicket ticket) {
    tickets.put(ticket);
  }

  @Override
  public void remove(QueueTicket ticket) {
    tickets.remove(ticket);
  }

  @Override
  public List<QueueTicket> first(String queue, Stage stage, int limit) {
    return tickets.first(queue, stage, limit);
  }

  @Override
  public List<QueueTicket> first(String queue, String key, Stage stage, int limit) {
    return tickets.first(queue, key, stage, limit);
  }

  @Override
  public @Nullable String keyAfter(String queue, String key) {
    return tickets.keyAfter(queue, key);
  }

  @Override
  public int count(String queue, Stage stage, int limit) {
    return tickets.count(queue, stage, limit);
  }

  @Override
  public int count(String queue, String key, List<Stage> stages, int limit) {
    return tickets.count(queue, key, stages, limit);
  }

  @Override
  public List<QueueTicket> after(String queue, TurnStore.Position position, int limit) {
    return tickets.after(queue, position, limit);
  }

  @Override
  public @Nullable QueueTicket last(String queue, String key, Stage stage) {
    return tickets.last(queue, key, stage);
  }

  @Override
  public TurnStore turns() {
    return turns;
  }
}
