package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the leader of three nodes with a Java client that has all their URLs.
@Timeout(600)
class LeaderPreferenceIT {
  private final List<String> enqueued = new ArrayList<>();
  private final List<String> handled = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @Test
  void movesFromAFrozenLeaderToItsSuccessorAndRunsEachJobOnce() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ScheduledDbClient client =
          ScheduledDbClient.builder(
                  cluster.nodes().stream().map(ServerProcess::url).toArray(String[]::new))
              .timeLimit(Duration.ofSeconds(15))
              .build();
      try (var _ =
          client.worker("q").concurrency(1).handle("h", job -> handled.add(job.jobId())).start()) {
        enqueueUntilServedBy(leader, client);
        leader.pause();
        enqueue(client);
        enqueueUntilServedBy(cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader)), client);
        Await.LONG.until("all jobs have run", () -> handled.containsAll(enqueued));
      }
      assertEquals(enqueued.stream().sorted().toList(), handled.stream().sorted().toList());
    }
  }

  @Test
  void aLeaderWithoutAMajorityDoesNotAttractClients() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      Await.LONG.untilEquals("the leader's claim", "true", () -> claim(leader));
      for (ServerProcess follower : cluster.others(leader)) {
        assertEquals("false", claim(follower));
      }
      cluster.others(leader).forEach(ServerProcess::pause);
      Await.LONG.untilEquals("the isolated leader's claim", "false", () -> claim(leader));
    }
  }

  private static String claim(ServerProcess node) {
    return ScheduledDbClient.builder(node.url())
        .build()
        .send(ApiRequest.get("/health/live"))
        .header("Scheduled-Db-Leader")
        .orElseThrow();
  }

  private void enqueueUntilServedBy(ServerProcess node, ScheduledDbClient client) {
    Await.LONG.untilEquals(
        "the node that responds",
        node.node(),
        () -> {
          enqueue(client);
          return client.send(ApiRequest.get("/health")).json().string("node_id").orElseThrow();
        });
  }

  private void enqueue(ScheduledDbClient client) {
    enqueued.add(client.jobs().enqueue(NewJob.in(Duration.ZERO).queue("q").handler("h")).id());
  }
}
