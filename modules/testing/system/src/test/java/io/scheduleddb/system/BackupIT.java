package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests backup and restore.
@Timeout(600)
class BackupIT {
  private static final String SOON_AGAIN =
      "\"retry\":{\"max_attempts\":100,\"initial_backoff\":\"1s\",\"multiplier\":1}";

  private static final int WRONG_SETTING = 64;
  private static final int BAD_DATA = 65;
  private static final int UNAVAILABLE = 69;

  @TempDir private Path folder;

  @Test
  void aBackupTakenUnderLoadBecomesAClusterOfThree() throws Exception {
    Path backup = folder.resolve("backup.db");
    try (Receiver receiver = new Receiver()) {
      Left left = backUpAndLose(receiver, backup);
      try (ServerCluster cluster = Clusters.withSteadyLeader(folder.resolve("new"), 3, Map.of())) {
        ServerProcess first = cluster.node(1);
        assertEquals(0, first.run(WAIT_TIMEOUT, "restore", backup.toString()), first::lastOutput);
        first.start();
        cluster.awaitMembers(WAIT_TIMEOUT, List.of(first));
        cluster.node(2).start();
        cluster.node(3).start();
        cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
        assertHolds(cluster.node(3).api(), left);
        Await.LONG.untilValue(
            "the job 'again' has two responses",
            () -> responded(receiver, "again").size(),
            it -> it == 2);
        assertJobsContinue(receiver, cluster.node(2));
      }
    }
  }

  /// The state of the lost cluster.
  ///
  /// @param acknowledged the jobs that were acknowledged before the backup was requested
  private record Left(List<String> acknowledged, String history, String cluster) {}

  private Left backUpAndLose(Receiver receiver, Path backup) throws Exception {
    try (ServerCluster cluster = Clusters.withSteadyLeader(folder.resolve("old"), 3, Map.of())) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess follower = cluster.others(leader).getFirst();
      create(leader, receiver, "done", "\"delay\":\"0s\"");
      Await.LONG.untilValue(
          "the job completes",
          () -> leader.api().get("/jobs/done").body(),
          it -> it.contains("\"completed\""));
      Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
      AtomicBoolean enough = new AtomicBoolean();
      Thread writer = Thread.ofVirtual().start(() -> write(leader, acknowledged, enough));
      receiver.on("/again", Behavior.status(503));
      create(leader, receiver, "again", "\"delay\":\"0s\"," + SOON_AGAIN);
      create(leader, receiver, "tick", "\"interval\":\"1s\",\"delivery\":\"at_most_once\"");
      Await.within(WAIT_TIMEOUT)
          .untilValue(
              "more than 50 writes are acknowledged", () -> acknowledged.size(), it -> it > 50);
      List<String> before = List.copyOf(acknowledged);
      String history = leader.api().get("/jobs/done/executions").body();
      assertEquals(
          0,
          follower.run(WAIT_TIMEOUT, "backup", "--output", backup.toString()),
          follower::lastOutput);
      assertEquals(List.of(), partials());
      int ticks = responded(receiver, "tick").size();
      receiver.on("/again", Behavior.status(200));
      Await.LONG.until(
          "the jobs 'again' and 'tick' are called",
          () ->
              responded(receiver, "again").size() == 1
                  && responded(receiver, "tick").size() > ticks);
      enough.set(true);
      writer.join();
      return new Left(before, history, id(leader.api()));
    }
  }

  private List<String> partials() throws IOException {
    try (var files = Files.list(folder)) {
      return files.map(Path::toString).filter(name -> name.endsWith(".partial")).toList();
    }
  }

  private static void write(ServerProcess node, Queue<String> acknowledged, AtomicBoolean enough) {
    try {
      for (int i = 0; !enough.get(); i++) {
        Clusters.create(node, "w" + i);
        acknowledged.add("w" + i);
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void create(ServerProcess node, Receiver receiver, String id, String rest)
      throws Exception {
    String url = receiver.url("/" + id);
    String job = "{\"id\":\"%s\",\"webhook_url\":\"%s\",%s}".formatted(id, url, rest);
    assertEquals(201, node.api().post("/jobs", job).status(), id);
  }

  private static String id(ApiClient api) throws Exception {
    return String.valueOf(api.get("/cluster/self").json().get("cluster_id"));
  }

  private static List<Received> responded(Receiver receiver, String job) {
    return receiver.received().stream()
        .filter(call -> call.job().equals(job) && call.status() == 200)
        .toList();
  }

  private static void assertHolds(ApiClient api, Left left) throws Exception {
    for (String job : left.acknowledged) {
      assertEquals(200, api.get("/jobs/" + job + "?consistency=local").status(), job);
    }
    assertEquals(left.history, api.get("/jobs/done/executions?consistency=local").body());
    assertNotEquals(left.cluster, id(api));
    String unknown = api.get("/jobs/tick/executions").body();
    assertTrue(unknown.contains("\"outcome\":\"unknown\""), unknown);
  }

  /// Calls that the old cluster made after the backup are repeated with a higher fence if the job
  /// allows it. The other jobs continue.
  private static void assertJobsContinue(Receiver receiver, ServerProcess node) throws Exception {
    List<Received> again = responded(receiver, "again");
    assertEquals(again.getFirst().webhookId(), again.getLast().webhookId());
    assertTrue(again.getLast().fence() > again.getFirst().fence(), again::toString);
    int before = responded(receiver, "tick").size();
    Await.LONG.untilValue(
        "the job 'tick' is called again",
        () -> responded(receiver, "tick").size(),
        it -> it > before);
    List<Received> ticks = responded(receiver, "tick");
    assertEquals(ticks.size(), ticks.stream().map(Received::webhookId).distinct().count());
    assertTrue(ticks.getLast().fence() > again.getFirst().fence(), ticks::toString);
    assertEquals(1, responded(receiver, "done").size());
    Clusters.create(node, "after");
  }

  @Test
  void worksThroughPipesAndRejectsAnInvalidRestore() throws Exception {
    Path backup = folder.resolve("piped.db");
    try (ServerCluster cluster = Clusters.loopback(folder.resolve("old"), 1)) {
      ServerProcess node = cluster.form(WAIT_TIMEOUT);
      Clusters.create(node, "kept");
      assertEquals(
          0, node.pipe(WAIT_TIMEOUT, Path.of("/dev/null"), backup, "backup", "--output", "-"));
      Path report = folder.resolve("report");
      assertEquals(0, node.pipe(WAIT_TIMEOUT, backup, report, "restore", "--check", "-"));
      assertTrue(Files.readString(report).contains("jobs: 1, 1 pending"), Files.readString(report));
      assertSays(node, 0, "It is the leader.", "health");
      node.set("CLUSTER_TOKEN", "another-token");
      assertSays(node, UNAVAILABLE, "invalid cluster token", "backup", "--output", "-");
    }
    try (ServerCluster cluster = Clusters.loopback(folder.resolve("new"), 1)) {
      ServerProcess node = cluster.node(1);
      Path cut = folder.resolve("cut.db");
      Files.copy(backup, cut);
      try (RandomAccessFile file = new RandomAccessFile(cut.toFile(), "rw")) {
        file.setLength(file.length() - 5000);
      }
      assertEquals(BAD_DATA, node.pipe(WAIT_TIMEOUT, cut, folder.resolve("out"), "restore", "-"));
      // Simulate a crash during a restore.
      Files.writeString(node.data().resolve("restore.properties"), "");
      Files.createDirectories(node.data().resolve("state/half"));
      node.start();
      assertEquals(WRONG_SETTING, node.awaitEnd(WAIT_TIMEOUT));
      assertTrue(node.lastOutput().contains("an incomplete restore"));
      assertEquals(0, node.pipe(WAIT_TIMEOUT, backup, folder.resolve("out"), "restore", "-"));
      assertSays(node, WRONG_SETTING, "isn't empty", "restore", backup.toString());
      assertEquals(node, cluster.form(WAIT_TIMEOUT));
      assertEquals(200, node.api().get("/jobs/kept").status());
    }
  }

  private static void assertSays(ServerProcess node, int exitCode, String what, String... arguments)
      throws Exception {
    assertEquals(exitCode, node.run(WAIT_TIMEOUT, arguments), node::lastOutput);
    assertTrue(node.lastOutput().contains(what), node::lastOutput);
  }
}
