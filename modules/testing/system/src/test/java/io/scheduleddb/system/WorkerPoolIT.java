package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs `examples/worker-pool`, in which workers and the leader are killed. `scripts/soak workers`
/// repeats it on the same cluster, with more jobs.
@Timeout(7200)
class WorkerPoolIT {
  private static final String EXAMPLE = "examples/worker-pool/";
  private static final int JOBS = Clusters.soak("pool.jobs", 60);

  @TempDir private Path folder;

  @Test
  void drainsItsQueueWhileWorkersAndTheLeaderAreKilled() throws Exception {
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      int rounds = Clusters.soak("pool.rounds", 1);
      int expired = 0;
      for (int round = 1; round <= rounds; round++) {
        runExample("round" + round, leader, cluster.others(leader));
        assertFalse(leader.isRunning());
        expired += checkHistory("round" + round, cluster.others(leader).getFirst());
        if (round < rounds) {
          leader.start();
          leader = cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
        }
      }
      System.out.printf("%d jobs completed, after %d expired leases%n", rounds * JOBS, expired);
    }
  }

  /// Runs the example with all workers connected to the leader.
  private void runExample(String round, ServerProcess leader, List<ServerProcess> followers)
      throws Exception {
    Path here = Files.createDirectory(folder.resolve(round));
    Files.copy(MarkdownPage.TOP.resolve(EXAMPLE + "commands.yaml"), here.resolve("commands.yaml"));
    String commands =
        block("sh")
            .replace("image-&", round + "-&")
            .replace("http://localhost:8081", followers.getFirst().url())
            .replace("http://localhost:8082", followers.getLast().url())
            .replace("--queue images", "--queue " + round)
            .replaceAll("(?m)^leader=.*", "leader=" + leader.pid())
            .replaceAll("(?m)^follower=.*", "follower=" + followers.getFirst().url());
    Path output = here.resolve("output");
    Process shell =
        UserShell.of(commands, here, leader.url())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean ended = shell.waitFor(120 + JOBS / 5, TimeUnit.SECONDS);
      String printed = Files.readString(output);
      String context = printed + Files.readString(here.resolve("workers.log"));
      assertTrue(ended, "timed out waiting until the example exits: " + context);
      assertEquals(0, shell.exitValue(), context);
      MarkdownPage.assertShown(EXAMPLE, block("text"), printed);
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  private static String block(String language) throws IOException {
    return MarkdownPage.text(EXAMPLE + "README.md", language).replace("200", "" + JOBS);
  }

  /// Checks that each job has completed in its last attempt, and that every earlier attempt had
  /// ended before the next began. Returns the number of earlier attempts.
  private static int checkHistory(String round, ServerProcess node) throws Exception {
    int earlier = 0;
    for (int job = 1; job <= JOBS; job++) {
      String path = "/jobs/" + round + "-" + job + "/executions";
      var executions = Json.objects(node.api().get(path).json(), "executions");
      assertEquals(1, executions.size(), path);
      assertEquals("completed", executions.getFirst().get("outcome"), executions::toString);
      var attempts = Json.objects(executions.getFirst(), "attempts");
      for (int i = 1; i < attempts.size(); i++, earlier++) {
        assertEquals("lease_expired", attempts.get(i - 1).get("error_type"), attempts::toString);
        assertTrue(fence(attempts.get(i - 1)) < fence(attempts.get(i)), attempts::toString);
      }
    }
    return earlier;
  }

  private static long fence(Map<String, ?> attempt) {
    return ((Number) attempt.get("fence")).longValue();
  }
}
