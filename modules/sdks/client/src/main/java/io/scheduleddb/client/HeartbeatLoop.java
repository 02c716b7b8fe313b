package io.scheduleddb.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Sends the heartbeats of all running handlers from its own thread, so that neither a busy handler
 * nor a backlog of reports lets a lease expire.
 */
final class HeartbeatLoop {
  private static final long TICK_MS = 100;

  /** Silence is noticed after a third of this, well within the shortest heartbeat timeout. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(6);

  private final Collection<LeaseState> leases;
  private final ReportSender sender;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Creates the loop. {@code leases} is a concurrent view of the leases to keep. */
  HeartbeatLoop(Requests requests, Collection<LeaseState> leases) {
    this.leases = leases;
    this.sender = new ReportSender(requests, new ConnectionStatus("Sending heartbeats"));
  }

  void start() {
    Thread.ofPlatform().name("scheduled-db-heartbeats").daemon().start(this::run);
  }

  void close() {
    closed.countDown();
  }

  private void run() {
    try {
      while (!closed.await(TICK_MS, TimeUnit.MILLISECONDS)) {
        sendDueHeartbeats();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendDueHeartbeats() {
    List<LeaseState> due = new ArrayList<>();
    List<LeaseReport> heartbeats = new ArrayList<>();
    long now = System.nanoTime();
    for (LeaseState lease : leases) {
      LeaseReport heartbeat = lease.takeHeartbeat(now);
      if (heartbeat != null) {
        due.add(lease);
        heartbeats.add(heartbeat);
      }
    }
    List<JsonObject> results = due.isEmpty() ? List.of() : sender.send(heartbeats, TIME_LIMIT);
    for (int i = 0; i < results.size(); i++) {
      JsonObject result = results.get(i);
      if (ReportSender.isRetryable(result)) {
        due.get(i).requestHeartbeat();
      } else if (ReportSender.isLeaseLost(result)) {
        due.get(i).lose(heartbeats.get(i).token());
      } else {
        due.get(i).obey(result);
      }
    }
  }
}
