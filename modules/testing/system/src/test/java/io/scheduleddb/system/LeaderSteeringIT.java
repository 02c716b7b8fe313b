package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.LATER;
import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The followers of three nodes close busy connections, so that they move to the leader.
@Timeout(600)
class LeaderSteeringIT {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    http.close();
  }

  @Test
  void onlyFollowersCloseConnectionsAndOnlyWhileAllMembersRespond() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess follower = cluster.others(leader).getFirst();
      awaitClosing(follower);
      assertFalse(closesWithin16Writes(leader));

      cluster.others(leader).getLast().kill();
      Await.LONG.until("the follower keeps its connections", () -> !closesWithin16Writes(follower));

      cluster.others(leader).getLast().start();
      awaitClosing(follower);
    }
  }

  @Test
  void aClientWithOnlyAFollowersUrlRunsEachJobOnce() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess follower = cluster.others(cluster.form(WAIT_TIMEOUT)).getFirst();
      awaitClosing(follower);
      ScheduledDbClient client = ScheduledDbClient.of(follower.url());
      NewJob job = NewJob.in(Duration.ZERO).queue("q").handler("h");
      List<String> handled = new CopyOnWriteArrayList<>();
      List<String> enqueued;
      try (var _ = client.worker("q").handle("h", each -> handled.add(each.jobId())).start()) {
        enqueued =
            IntStream.range(0, 50).mapToObj(_ -> client.jobs().enqueue(job).id()).sorted().toList();
        Await.LONG.until("all jobs have run", () -> handled.containsAll(enqueued));
      }
      assertEquals(enqueued, handled.stream().sorted().toList());
    }
  }

  private void awaitClosing(ServerProcess node) throws Exception {
    Await.LONG.until(node.node() + " closes a connection", () -> closesWithin16Writes(node));
  }

  private boolean closesWithin16Writes(ServerProcess node)
      throws IOException, InterruptedException {
    HttpRequest create =
        HttpRequest.newBuilder(URI.create(node.url() + "/jobs"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{" + LATER + "}"))
            .build();
    for (int i = 0; i < 16; i++) {
      HttpResponse<String> response = http.send(create, HttpResponse.BodyHandlers.ofString());
      assertEquals(201, response.statusCode(), response::body);
      if (response.headers().allValues("Connection").contains("close")) {
        return true;
      }
    }
    return false;
  }
}
