package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A backup is restored with deliveries paused, and its retrying job is retried on request.
@Timeout(300)
class PausedRestoreIT {
  @TempDir private Path folder;

  @Test
  void aRestoredClusterCallsNothingUntilItIsResumed() throws Exception {
    String backup = folder.resolve("backup.db").toString();
    try (Receiver receiver = new Receiver().on("/a", Behavior.status(500))) {
      backUpARetryingJob(receiver, backup);
      receiver.on("/a", Behavior.status(200));
      try (ServerCluster cluster = Clusters.loopback(folder.resolve("new"), 1)) {
        ServerProcess node = cluster.node(1);
        assertEquals(0, node.run(WAIT_TIMEOUT, "restore", "--paused", backup), node::lastOutput);
        assertTrue(node.lastOutput().contains("Deliveries are paused"), node::lastOutput);
        ApiClient api = cluster.form(WAIT_TIMEOUT).api();
        retryNow(node);
        assertTrue(api.get("/metrics").body().contains("scheduled_db_deliveries_paused 1"));

        String held = folder.resolve("held.db").toString();
        assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", held), node::lastOutput);
        assertEquals(0, node.run(WAIT_TIMEOUT, "restore", "--check", held), node::lastOutput);
        assertTrue(node.lastOutput().contains("retrying or queued: 1"), node::lastOutput);
        assertTrue(node.lastOutput().contains("during a delivery pause"), node::lastOutput);
        assertEquals(1, receiver.received().size());

        Map<String, String> token = Map.of("Authorization", "Bearer " + ServerCluster.TOKEN);
        assertEquals(200, api.send("POST", "/deliveries/resume", "{}", token).status());
        Await.LONG.untilValue(
            "the job completes",
            () -> api.get("/jobs/a").body(),
            it -> it.contains("\"completed\""));
        List<String> ids = receiver.received().stream().map(Received::webhookId).toList();
        assertEquals(List.of(ids.getFirst(), ids.getFirst()), ids);
        assertTrue(api.get("/metrics").body().contains("scheduled_db_lateness_seconds_count 0"));
      }
    }
  }

  private void backUpARetryingJob(Receiver receiver, String backup) throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder.resolve("old"), 1)) {
      ServerProcess node = cluster.form(WAIT_TIMEOUT);
      String job =
          """
          {"id":"a","delay":"0s","webhook_url":"%s",
           "retry":{"initial_backoff":"1h","max_backoff":"1h","jitter":"none"}}
          """
              .formatted(receiver.url("/a"));
      assertTrue(node.api().post("/jobs", job).isOk());
      Await.LONG.untilValue(
          "the job is retrying",
          () -> node.api().get("/jobs/a").body(),
          it -> it.contains("\"retrying\":true"));
      assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", backup), node::lastOutput);
    }
  }

  private static void retryNow(ServerProcess node) {
    ScheduledDbClient client =
        ScheduledDbClient.builder(node.url()).timeLimit(WAIT_TIMEOUT).build();
    assertEquals(
        List.of("a"), client.jobs().list(new JobFilter().retrying(true)).map(Job::id).toList());
    Job job = client.jobs().retry("a");
    assertTrue(job.isRetrying());
    assertEquals(Optional.of(1), job.attemptsMade());
    assertEquals(Optional.of(14), job.attemptsLimit());
  }
}
