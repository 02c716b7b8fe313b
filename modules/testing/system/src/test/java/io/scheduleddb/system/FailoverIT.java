package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a worker job and a webhook on three nodes, and kills the leader between them.
@Tag("everyday")
@Timeout(900)
class FailoverIT {
  /// On an overloaded machine, a node without an AOT cache takes more than a minute to start.
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch leaderKilled = new CountDownLatch(1);
  private final WorkHandler export =
      job -> {
        runs.incrementAndGet();
        leaderKilled.await();
        job.result("orders.csv");
      };

  @TempDir private Path folder;

  @Test
  void aWorkerKeepsItsLeaseAndTheNewLeaderCallsTheDependentWebhook() throws Exception {
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder, 3, Map.of());
        Receiver receiver = new Receiver()) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      var followers = cluster.others(leader);
      var client =
          ScheduledDbClient.builder(
                  leader.url(), followers.getFirst().url(), followers.getLast().url())
              .timeLimit(WAIT_TIMEOUT)
              .build();
      client
          .jobs()
          .create(
              NewJob.in(Duration.ZERO)
                  .id("export")
                  .queue("q")
                  .handler("export")
                  .heartbeatTimeout(WAIT_TIMEOUT));
      client.jobs().create(NewJob.after("export").id("report").webhookUrl(receiver.url("/report")));

      try (var _ = client.worker("q").handle("export", export).start()) {
        Await.within(WAIT_TIMEOUT).until("the handler has started", () -> runs.get() > 0);
        leader.kill();
        leaderKilled.countDown();
        cluster.awaitAgreed(WAIT_TIMEOUT, followers);
        Await.within(WAIT_TIMEOUT)
            .untilEquals(
                "the dependent job",
                JobStatus.COMPLETED,
                () -> client.jobs().get("report").status());
      }
      for (ServerProcess survivor : followers) {
        assertKnowsThatItIsDown(survivor, leader);
      }

      assertEquals(1, runs.get());
      assertEquals(1, receiver.received().size());
      String body = receiver.received().getFirst().body();
      assertTrue(body.contains("orders.csv"), body);
    }
  }

  private static void assertKnowsThatItIsDown(ServerProcess asked, ServerProcess dead)
      throws Exception {
    Await.within(WAIT_TIMEOUT)
        .untilValue(
            asked.node() + " reports a member as down",
            () -> asked.api().get("/debug/cluster").body(),
            it -> it.contains("\"status\":\"down\"") && it.contains("\"failure_tolerance\":0"));
    Await.within(WAIT_TIMEOUT)
        .untilValue(
            asked.node() + " refuses a transfer to that member",
            () -> new Operator(asked.api()).lead(dead.node()),
            it -> it.status() == 409 && it.body().contains(dead.node() + " is down"));
  }
}
