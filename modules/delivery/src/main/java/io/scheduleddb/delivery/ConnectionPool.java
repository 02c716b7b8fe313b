package io.scheduleddb.delivery;

import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.OriginConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A pool of idle connections.
///
/// ## Stale connections
///
/// A receiver may close an idle connection at any time. If a request is written at that moment, the
/// node can't tell whether the receiver processed it, so resending it within the attempt could
/// violate at-most-once delivery. Requests are therefore never resent. To make this race unlikely,
/// the pool hands out the most recently used connection, expires connections sooner than receivers
/// usually do, and checks each one before use. If a close still races with a request, the attempt
/// fails and the job's retry policy applies.
///
/// ## DNS changes
///
/// Only a new connection resolves the host name again. A busy connection never reaches the idle
/// limit, so connections also have a maximum age, after which they are replaced.
///
/// Thread-safe. The lock covers only map operations, never socket I/O.
final class ConnectionPool implements AutoCloseable {
  private final Map<Origin, ArrayDeque<OriginConnection>> idle = new HashMap<>();
  private final CallSenderOptions.Reuse reuse;
  private int size;
  private boolean closed;

  ConnectionPool(CallSenderOptions.Reuse reuse) {
    this.reuse = reuse;
  }

  /// Returns the most recently used healthy connection to `origin`, or null if there is none.
  @Nullable OriginConnection take(Origin origin, long nowNanos) {
    OriginConnection connection;
    while ((connection = poll(origin)) != null) {
      if (!connection.isIdleFor(reuse.idleLimit(), nowNanos)
          && !isOld(connection, nowNanos)
          && connection.isQuiet()) {
        return connection;
      }
      connection.close();
    }
    return null;
  }

  /// Pools `connection`, or closes it if it is too old or the pool is full.
  void put(OriginConnection connection, long nowNanos) {
    connection.idleSince(nowNanos);
    if (isOld(connection, nowNanos) || !offer(connection)) {
      connection.close();
    }
  }

  private boolean isOld(OriginConnection connection, long nowNanos) {
    return connection.isOlderThan(reuse.ageLimit(), nowNanos);
  }

  /// Closes connections that have been idle for too long.
  void sweep(long nowNanos) {
    removeIdleFor(reuse.idleLimit(), nowNanos).forEach(OriginConnection::close);
  }

  /// Closes all idle connections, and any that are returned later.
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    removeIdleFor(Duration.ofNanos(Long.MIN_VALUE), 0).forEach(OriginConnection::close);
  }

  private synchronized @Nullable OriginConnection poll(Origin origin) {
    ArrayDeque<OriginConnection> waiting = idle.get(origin);
    if (waiting == null) {
      return null;
    }
    OriginConnection connection = waiting.pollLast();
    if (waiting.isEmpty()) {
      idle.remove(origin);
    }
    if (connection != null) {
      size--;
    }
    return connection;
  }

  private synchronized boolean offer(OriginConnection connection) {
    if (closed || size >= reuse.maxIdle()) {
      return false;
    }
    ArrayDeque<OriginConnection> waiting =
        idle.computeIfAbsent(connection.origin(), origin -> new ArrayDeque<>());
    if (waiting.size() >= reuse.maxIdlePerOrigin()) {
      return false;
    }
    waiting.addLast(connection);
    size++;
    return true;
  }

  private synchronized List<OriginConnection> removeIdleFor(Duration limit, long nowNanos) {
    List<OriginConnection> removed = new ArrayList<>();
    for (Iterator<ArrayDeque<OriginConnection>> i = idle.values().iterator(); i.hasNext(); ) {
      ArrayDeque<OriginConnection> waiting = i.next();
      while (!waiting.isEmpty() && waiting.getFirst().isIdleFor(limit, nowNanos)) {
        removed.add(waiting.removeFirst());
        size--;
      }
      if (waiting.isEmpty()) {
        i.remove();
      }
    }
    return removed;
  }
}
