package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.QueueTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes queues and their tickets in the writer's session.
final class QueueWriter implements QueueStore.Writer {
  private final QueueTable queues;
  private final QueueTicketTable tickets;

  /// Whether any ticket may exist. If not, the ticket lookup is skipped when an entry is removed.
  /// This saves time in most stores, because they have no queues.
  private boolean mayHaveTickets;

  /// The session must be entered.
  QueueWriter(Session session) {
    queues = new QueueTable(session);
    tickets = new QueueTicketTable(session);
    mayHaveTickets = !tickets.isEmpty();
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
    return mayHaveTickets ? tickets.ticket(job, due) : null;
  }

  @Override
  public void put(QueueTicket ticket) {
    mayHaveTickets = true;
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

  /// Removes all tickets of a job.
  void removeAll(long job) {
    if (mayHaveTickets) {
      tickets.removeAll(job);
    }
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
  public int count(String queue, String key, Stage stage, int limit) {
    return tickets.count(queue, key, stage, limit);
  }
}
