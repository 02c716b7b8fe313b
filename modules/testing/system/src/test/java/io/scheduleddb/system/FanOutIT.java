package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A recurring parent ends with one outcome and exact counts while leaders and workers are killed.
/// `scripts/soak fan-out` runs it with 20,000 children.
@Timeout(1800)
class FanOutIT {
  private static final int CHILDREN = Clusters.soak("children", 1_200);
  private static final int KILLS = Clusters.soak("kills", 1);
  private static final Duration TIMEOUT = Duration.ofSeconds(120 + CHILDREN / 50);
  private static final Await WAIT = Await.within(TIMEOUT);

  @TempDir private Path folder;
  private final Deque<Process> workers = new ArrayDeque<>();

  @AfterEach
  void stopWorkers() {
    workers.forEach(worker -> worker.destroyForcibly().onExit().join());
  }

  @Test
  void theParentCountsEachChildOnce() throws Exception {
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      ServerProcess leader = cluster.form(Clusters.WAIT_TIMEOUT);
      startWorker(cluster);
      Instant due = Instant.now().plusSeconds(5).truncatedTo(ChronoUnit.SECONDS);
      String job =
          "{'id':'nightly','interval':'PT24H','anchor':'%s','queue':'sync','handler':'parent','heartbeat_timeout':'5s'}"
              .formatted(due);
      assertEquals(201, leader.api().post("/jobs", job.replace('\'', '"')).status());
      String execution = "/jobs/nightly/executions/" + due;
      for (int kill = 0; kill < KILLS; kill++) {
        // The first kill comes as soon as the group exists, while children are still being created.
        awaitCompleted(leader, execution, kill * CHILDREN / KILLS);
        workers.remove().destroyForcibly().waitFor();
        leader.kill();
        startWorker(cluster);
        leader.start();
        leader = cluster.awaitAgreed(TIMEOUT, cluster.nodes());
      }
      ApiClient api = leader.api();
      var ended =
          WAIT.untilValue(
              "the parent has ended",
              () -> api.get(execution + "?wait=1s").json(),
              json -> json.containsKey("outcome"));
      assertEquals(
          CHILDREN + " " + CHILDREN + " " + (long) CHILDREN * (CHILDREN - 1) / 2,
          ended.get("result"),
          ended::toString);
      assertEquals(
          1, Json.objects(api.get("/jobs/nightly/executions").json(), "executions").size());
      assertEquals(
          CHILDREN + 1,
          Json.child(api.get("/health").json(), "jobs").values().stream()
              .mapToInt(count -> ((Number) count).intValue())
              .sum());
      System.out.printf(
          "%d jobs completed as children of one execution, through %d leader and worker kills%n",
          CHILDREN, KILLS);
    }
  }

  private static void awaitCompleted(ServerProcess node, String execution, int count)
      throws Exception {
    WAIT.until(
        count + " children have completed",
        () -> {
          ApiClient.Response steps = node.api().get(execution + "/steps");
          return steps.isOk()
              && Json.objects(steps.json(), "steps").stream()
                  .anyMatch(step ->
                      step.get("completed") instanceof Number completed
                          && completed.intValue() >= count);
        });
  }

  private void startWorker(ServerCluster cluster) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                FanOutWorker.class.getName(),
                Integer.toString(CHILDREN)));
    cluster.nodes().forEach(node -> command.add(node.url()));
    workers.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(folder.resolve("workers.log").toFile()))
            .start());
  }
}
