package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// After a shutdown or damage to its files, a node either continues correctly or logs the reason
/// and exits with a nonzero code.
@Timeout(300)
class FaultIT {
  private static final int WRONG_SETTING = 64;
  private static final int FAILED = 70;

  @TempDir private Path folder;

  @Test
  void deliversJobsThatBecameDueDuringADowntimeOnce() throws Exception {
    try (NodeUnderTest test = new NodeUnderTest(folder)) {
      Instant first = Instant.now().plusSeconds(1);
      for (int i = 0; i < 20; i++) {
        String due = "\"timestamp\":\"" + first.plusMillis(400L * i) + "\"";
        test.create("j" + i, due, "/hook");
      }
      Await.LONG.untilValue("a call arrives", () -> test.receiver.received(), it -> !it.isEmpty());
      test.node.pause();
      Await.pause(Duration.ofSeconds(5));
      test.node.resume();
      Await.LONG.untilValue(
          "20 jobs are delivered",
          () -> test.receiver.received().stream().map(Received::job).distinct().count(),
          it -> it == 20);
      assertEquals(0, test.node.terminate(WAIT_TIMEOUT));
      assertEquals(20, test.receiver.received().size());
      for (Received received : test.receiver.received()) {
        assertFalse(received.at().isBefore(received.due()), received.toString());
      }
    }
  }

  @Test
  void shutsDownDespiteAHangingReceiverAndRepeatsTheCallWithTheSameId() throws Exception {
    try (NodeUnderTest test = new NodeUnderTest(folder)) {
      CountDownLatch arrived = new CountDownLatch(1);
      Behavior hanging = Behavior.counting(arrived, Behavior.hang());
      test.receiver.on("/hang", Behavior.first(1, hanging, Behavior.status(200)));
      test.create("hung", "\"delay\":\"0s\"", "/hang");
      arrived.await();
      Instant asked = Instant.now();
      assertEquals(0, test.node.terminate(WAIT_TIMEOUT));
      Duration took = Duration.between(asked, Instant.now());
      assertTrue(took.compareTo(Duration.ofSeconds(8)) < 0, "took " + took);
      String output = test.node.output();
      assertTrue(output.contains("event=stopping "), output);
      assertTrue(output.contains("event=stopped"), output);
      assertFalse(output.contains("org.apache.ratis"), output);

      test.restart();
      Await.LONG.untilValue(
          "the job completes",
          () -> test.api.get("/jobs/hung/status").body(),
          it -> it.contains("\"completed\""));
      Received again = test.receiver.received().getLast();
      assertEquals(2, again.attempt());
      String history = test.api.get("/jobs/hung/executions").body();
      assertTrue(history.contains("\"webhook_id\":\"" + again.webhookId() + "\""), history);
      assertTrue(history.contains("\"error_type\":\"cancelled\""), history);
    }
  }

  @Test
  void refusesADataDirectoryThatAnotherProcessHolds() throws Exception {
    Map<String, String> same = Map.of("DATA_DIR", folder.resolve("data").toString());
    Path second = Files.createDirectory(folder.resolve("second"));
    try (NodeUnderTest test = new NodeUnderTest(folder);
        ServerProcess other = ServerProcess.started(IMAGE, second, same)) {
      assertEquals(WRONG_SETTING, other.awaitEnd(WAIT_TIMEOUT));
      assertEquals(1, other.output().lines().count(), other.output());
      assertTrue(other.output().contains("in use by another process"), other.output());
      assertEquals(200, test.api.get("/health").status());
    }
  }

  @Test
  void refusesToStartWithDamagedFilesUntilTheyAreRepaired() throws Exception {
    try (NodeUnderTest test = new NodeUnderTest(folder)) {
      test.create("kept", "\"delay\":\"1h\"", "/hook");
      assertEquals(0, test.node.terminate(WAIT_TIMEOUT));
      Path data = folder.resolve("data");

      Path database = data.resolve("state").resolve("scheduled.db");
      byte[] whole = Files.readAllBytes(database);
      Files.writeString(database, "Dear diary, today I did nothing at all. ".repeat(500));
      assertRefused(test.node, FAILED, "file is not a database");
      Files.write(database, whole);

      Path properties = data.resolve("node.properties");
      String fixed = Files.readString(properties);
      Files.writeString(properties, fixed.replace("format=2", "format=3"));
      assertRefused(test.node, WRONG_SETTING, "has format 3");
      Files.writeString(properties, fixed);

      Files.move(data.resolve("raft"), folder.resolve("raft"));
      assertRefused(test.node, WRONG_SETTING, "is missing");
      Files.move(folder.resolve("raft"), data.resolve("raft"));

      Files.delete(database);
      test.restart();
      Await.LONG.untilValue(
          "the job is readable", () -> test.api.get("/jobs/kept").status(), it -> it == 200);
    }
  }

  private static void assertRefused(ServerProcess node, int exitCode, String why) throws Exception {
    int before = node.output().length();
    node.start();
    int ended = node.awaitEnd(WAIT_TIMEOUT);
    List<String> printed = node.output().substring(before).lines().toList();
    assertEquals(exitCode, ended, printed.toString());
    assertEquals(1, printed.size(), printed.toString());
    assertTrue(printed.getFirst().startsWith("FATAL: "), printed.toString());
    assertTrue(printed.getFirst().contains(why), printed.toString());
  }
}
