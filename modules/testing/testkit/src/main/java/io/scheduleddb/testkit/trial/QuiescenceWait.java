package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Waits until a cluster is idle: nothing is due, no job is open, and every running node has
/// applied the log up to the highest commit index that any node reports.
///
/// @param lastDue when the last job is due
record QuiescenceWait(ServerCluster cluster, Instant lastDue) {

  /// Blocks until the cluster is idle or `timeout` has elapsed. The checkers report any jobs that
  /// are still open. Throws an exception if a node doesn't catch up.
  void await(Duration timeout) throws InterruptedException {
    Instant end = Instant.now().plus(timeout);
    Await.within(timeout.plusSeconds(1))
        .until(
            "all nodes are idle",
            () ->
                Instant.now().isAfter(end)
                    || Instant.now().isAfter(lastDue)
                        && cluster.running().stream().allMatch(this::idle),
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

  private boolean idle(ServerProcess node) {
    try {
      Map<String, @Nullable Object> jobs = Json.child(node.api().get("/health").json(), "jobs");
      return List.of("pending", "in_progress").stream()
          .allMatch(status -> jobs.get(status) instanceof Number count && count.intValue() == 0);
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
