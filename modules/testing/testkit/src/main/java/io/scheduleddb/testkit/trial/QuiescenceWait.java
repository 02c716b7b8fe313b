package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Waits until a cluster is idle: nothing is due, the number of open jobs is zero or steady, and
/// every running node has applied the log up to the highest commit index that any node reports.
final class QuiescenceWait {
  /// A test can have jobs of its own that stay open.
  private static final Duration STEADY = Duration.ofSeconds(10);

  private final ServerCluster cluster;
  private final Instant lastDue;
  private List<Long> openJobs = List.of();
  private Instant changedAt = Instant.now();

  /// @param lastDue when the last job is due
  QuiescenceWait(ServerCluster cluster, Instant lastDue) {
    this.cluster = cluster;
    this.lastDue = lastDue;
  }

  /// Blocks until the cluster is idle or `timeout` has elapsed. The checkers report any jobs that
  /// are still open. Throws an exception if a node doesn't catch up.
  void await(Duration timeout) throws InterruptedException {
    Instant end = Instant.now().plus(timeout);
    Await.within(timeout.plusSeconds(1))
        .until(
            "all nodes are idle",
            () -> Instant.now().isAfter(end) || Instant.now().isAfter(lastDue) && isIdle(),
            cluster::describe);
    long committed = -1;
    for (ServerProcess node : cluster.running()) {
      NodeStatus status = NodeStatus.of(node.api());
      committed = Math.max(committed, status == null ? -1 : status.commitIndex());
    }
    long target = committed;
    Await.within(Duration.ofSeconds(30))
        .until(
            "all nodes have applied index " + target, () -> haveApplied(target), cluster::describe);
  }

  private boolean haveApplied(long index) throws InterruptedException {
    for (ServerProcess node : cluster.running()) {
      NodeStatus status = NodeStatus.of(node.api());
      if (status == null || status.appliedIndex() < index) {
        return false;
      }
    }
    return true;
  }

  private boolean isIdle() throws InterruptedException {
    List<Long> counts = new ArrayList<>();
    for (ServerProcess node : cluster.running()) {
      Map<String, @Nullable Object> jobs;
      try {
        jobs = Json.child(node.api().get("/health").json(), "jobs");
      } catch (IOException e) {
        return false;
      }
      for (String status : List.of("pending", "in_progress")) {
        if (!(jobs.get(status) instanceof Number count)) {
          return false;
        }
        counts.add(count.longValue());
      }
    }
    if (!counts.equals(openJobs)) {
      openJobs = counts;
      changedAt = Instant.now();
    }
    return counts.stream().allMatch(count -> count == 0)
        || Instant.now().isAfter(changedAt.plus(STEADY));
  }
}
