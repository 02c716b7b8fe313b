package io.scheduleddb.web.connection;

import java.time.Duration;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;

/// Closes connections whose client sends or receives fewer than [TransferPace#PIECE] bytes within
/// the timeout. Otherwise, a few stalled clients could tie up connections, batch memory, and the
/// store copies that are made for backups and joining nodes. Helidon 4.5 has no server-side read or
/// write timeout, and its idle timeout no longer applies once a request line has arrived.
public final class StallWatch implements AutoCloseable {
  private final Duration timeout;
  private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
  private final Timer timer = new Timer("stalled-clients", true);

  /// @param timeout how long a client has to transfer each piece
  public StallWatch(Duration timeout) {
    this.timeout = timeout;
    long period = Math.clamp(timeout.toMillis() / 4, 1, 1_000);
    timer.schedule(
        new TimerTask() {
          @Override
          public void run() {
            closeStalled();
          }
        },
        period,
        period);
  }

  TransferPace pace() {
    return new TransferPace(timeout);
  }

  void add(ClientConnection connection) {
    connections.add(connection);
  }

  void remove(ClientConnection connection) {
    connections.remove(connection);
  }

  private void closeStalled() {
    long now = System.nanoTime();
    for (ClientConnection connection : connections) {
      connection.endIfStalled(now);
    }
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
