package io.scheduleddb.link;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The idle connections to other nodes. Thread-safe.
final class PeerConnections implements AutoCloseable {
  /// Shorter than the time after which a node closes an idle connection.
  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);

  private final LinkOptions options;

  /// The most recently used connection is last.
  private final List<PeerConnection> idle = new ArrayList<>();

  private boolean closed;

  PeerConnections(LinkOptions options) {
    this.options = options;
  }

  /// Returns an idle connection to `address`, or else a new one.
  PeerConnection take(String address) throws IOException {
    for (PeerConnection connection; (connection = poll(address)) != null; connection.close()) {
      if (connection.isReusable()) {
        return connection;
      }
    }
    return new PeerConnection(address, options);
  }

  private synchronized @Nullable PeerConnection poll(String address) {
    long now = System.nanoTime();
    while (!idle.isEmpty() && now - idle.getFirst().lastUsedNanos() > MAX_IDLE_TIME.toNanos()) {
      idle.removeFirst().close();
    }
    for (int i = idle.size() - 1; i >= 0; i--) {
      if (idle.get(i).address().equals(address)) {
        return idle.remove(i);
      }
    }
    return null;
  }

  synchronized void release(PeerConnection connection) {
    if (closed) {
      connection.close();
    } else {
      idle.add(connection);
    }
  }

  /// Closes the connections to a node that didn't respond, because its name may have moved.
  void discard(String address) {
    closeIf(connection -> connection.address().equals(address));
  }

  private synchronized void closeIf(Predicate<PeerConnection> condition) {
    idle.stream().filter(condition).forEach(PeerConnection::close);
    idle.removeIf(condition);
  }

  @Override
  public synchronized void close() {
    closed = true;
    closeIf(_ -> true);
  }
}
