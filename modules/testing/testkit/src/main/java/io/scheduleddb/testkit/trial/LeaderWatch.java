package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Polls for the leader and records each change as an `ELECTION` fault. Not thread-safe.
final class LeaderWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// A leader change within this time after a fault is attributed to that fault.
  private static final Duration ATTRIBUTION_WINDOW = Duration.ofSeconds(15);

  private final ServerCluster cluster;
  private @Nullable NodeStatus last;
  private Instant lastSeen = Instant.MIN;
  private final Map<String, ApiClient> clients = new HashMap<>();
  final List<Fault> changes = new ArrayList<>();

  LeaderWatch(ServerCluster cluster) {
    this.cluster = cluster;
  }

  void run(CountDownLatch over) throws InterruptedException {
    try {
      while (!over.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        for (ServerProcess node : cluster.running()) {
          look(node);
        }
      }
    } finally {
      clients.values().forEach(ApiClient::close);
    }
  }

  private void look(ServerProcess node) throws InterruptedException {
    Instant requestedAt = Instant.now();
    NodeStatus status = NodeStatus.of(clients.computeIfAbsent(node.url(), LeaderWatch::client));
    if (status == null || !status.leads() || last != null && status.term() < last.term()) {
      return;
    }
    if (last != null && status.term() > last.term()) {
      String deposed = last.node();
      long index = last.commitIndex();
      changes.add(new Fault(Fault.Kind.ELECTION, deposed, lastSeen, Instant.now(), true, index));
    }
    last = status;
    lastSeen = requestedAt;
  }

  /// Creates a client with a short timeout, because a node may be suspended.
  private static ApiClient client(String url) {
    return new ApiClient(url, POLL_INTERVAL.multipliedBy(2));
  }

  /// Returns the leader changes that weren't caused by injecting a fault into the deposed leader.
  List<Fault> unexpectedChanges(List<Fault> faults) {
    return changes.stream()
        .filter(change -> faults.stream().noneMatch(f -> led(f, change)))
        .toList();
  }

  private static boolean led(Fault fault, Fault change) {
    return fault.leader()
        && fault.node().equals(change.node())
        && change.ended().isAfter(fault.asked())
        && change.ended().isBefore(fault.ended().plus(ATTRIBUTION_WINDOW));
  }
}
