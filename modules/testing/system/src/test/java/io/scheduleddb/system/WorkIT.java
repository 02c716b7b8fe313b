package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scheduled-db work` as a process, against a real node.
@Timeout(180)
class WorkIT {
  /// The background process of `long` is an orphan in a process group of its own.
  private static final String COMMANDS =
      """
      commands:
        long:
          run: |
            (timeout 600 sleep 600 & echo $! > $SCHEDULED_JOB_ID.pid)
            trap 'echo checkpoint stopped >&3; exit' TERM
            echo 'progress 1/4 started' >&3
            sleep 600 & wait
        environment:
          run: 'echo "checkpoint [$SCHEDULED_CHECKPOINT], proxy [${SCHEDULED_DB_PROXY+set}], locale [$LC_ALL]"; exit 3'
        failing:
          run: 'echo "Grüße $SCHEDULED_CHECKPOINT: disk full"; echo checkpoint größer >&3; exit 3'
      """;

  @TempDir private static Path folder;
  private static ServerProcess node;
  private Process worker;

  @BeforeAll
  static void start() throws Exception {
    Prerequisites.require(ExternalProgram.CURL);
    node = ServerProcess.started(IMAGE, folder, Map.of()).awaitHealthy(WAIT_TIMEOUT);
    Files.writeString(folder.resolve("commands.yaml"), COMMANDS);
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @AfterEach
  void stopWorker() {
    worker.destroyForcibly();
  }

  /// Starts a worker whose first node is down, in a locale that has only ASCII.
  private void startWorker(String queue) throws IOException {
    String command =
        "LC_ALL=C SCHEDULED_DB_PROXY= SCHEDULED_CHECKPOINT=other"
            + " exec scheduled-db work --config commands.yaml --shutdown-timeout 0s --name host-1"
            + " --queue %s --server 127.0.0.1:%d --failover %s"
                .formatted(queue, NodePlace.freePort(), node.url());
    worker =
        UserShell.of(command, folder, node.url())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(queue + ".log").toFile())
            .start();
  }

  private static String run(String commands) throws Exception {
    Process process = UserShell.of(commands, folder, node.url()).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> commands + "\n" + printed);
    return printed;
  }

  private static void awaitOutput(String command, String text) throws Exception {
    Await.within(WAIT_TIMEOUT)
        .untilValue(command + " prints " + text, () -> run(command), it -> it.contains(text));
  }

  private static void awaitResponse(String path, String text) throws Exception {
    awaitOutput("curl -s '" + node.url() + path + "'", text);
  }

  private static void assertShows(String arguments, String text) throws Exception {
    String printed = run("scheduled-db " + arguments);
    assertTrue(printed.contains(text), printed);
  }

  /// Starts a job with the command `long`, and waits until it runs.
  private void startLongJob(String id) throws Exception {
    startWorker(id);
    run("scheduled-db jobs create %s --in 0s --queue %s --handler long".formatted(id, id));
    awaitResponse("/leases?job=" + id, "started");
  }

  private static void awaitEndOfOrphan(String id) throws Exception {
    // A process that has exited has no command line, even before it is reaped.
    String check = "grep -qs sleep /proc/$(cat " + id + ".pid)/cmdline || echo ended";
    awaitOutput(check, "ended");
  }

  @Test
  void cancellingAJobStopsAllItsProcesses() throws Exception {
    startLongJob("cancelled");
    assertShows("jobs describe cancelled", "attempt 1, host-1, 25%, started");
    assertShows("queues workers cancelled", "host-1");
    run("scheduled-db jobs cancel cancelled");
    awaitResponse("/jobs/cancelled/executions", "its job was cancelled");
    awaitEndOfOrphan("cancelled");
  }

  @Test
  void aWaitThatTimesOutExitsWithFour() throws Exception {
    startWorker("slow");
    run("scheduled-db jobs create slow --manual --queue slow --handler long");
    assertShows("jobs trigger slow --wait --wait-timeout 1s || echo exit $?", "exit 4");
  }

  @Test
  void killingTheWorkerKillsItsCommands() throws Exception {
    startLongJob("killed");
    worker.destroyForcibly();
    awaitEndOfOrphan("killed");
  }

  @Test
  void sigtermStopsTheCommandsAndReportsTheirLastCheckpoints() throws Exception {
    startLongJob("drained");
    worker.destroy();
    assertEquals(0, worker.waitFor());
    awaitEndOfOrphan("drained");
    awaitResponse("/jobs/drained/executions", "the worker is shutting down");
    String poll =
        "curl -s " + node.url() + "/queues/drained/leases --json '{\"handlers\":[\"long\"]}'";
    assertTrue(run(poll).contains("\"checkpoint\":\"stopped\""));
  }

  @Test
  void theHistoryShowsTheExitCodeAndOutputInAnyLocale() throws Exception {
    startWorker("failing");
    run(
        "scheduled-db jobs create failing --in 0s --queue failing --handler failing"
            + " --set retry.max_attempts=2 --set retry.initial_backoff=10ms");
    awaitResponse("/jobs/failing", "\"status\":\"failed\"");
    assertShows("jobs history failing", "exit code 3: Grüße größer: disk full");
  }

  @Test
  void aCommandDoesNotInheritTheWorkersOwnVariables() throws Exception {
    startWorker("environment");
    run("scheduled-db jobs create environment --in 0s --queue environment --handler environment");
    awaitResponse("/jobs/environment/executions", "checkpoint [], proxy [], locale [C]");
  }
}
