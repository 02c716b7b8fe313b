package io.scheduleddb.sdk.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.sdk.TypeScriptSdk;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Pauses, freezes and kills a worker with one slot, which leases ahead by default, while it drains
/// a queue on three nodes.
@Timeout(300)
class HeldLeasesIT {
  private static final int JOBS = 600;

  @TempDir private static Path folder;
  private static ServerCluster cluster;
  private static List<ScheduledDbClient> clients;
  private static String sdk;

  private final List<Process> workers = new ArrayList<>();
  private Path output;
  private String queue;

  private record Start(long atMillis, String job, int attempt, boolean wasHeld) {}

  @BeforeAll
  static void form() throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.NODE, ExternalProgram.NPM);
    Assumptions.assumeTrue(missing == null, missing);
    Path image = Path.of(System.getProperty(ServerProcess.IMAGE));
    cluster =
        new ServerCluster(
            new ServerCluster.Options(image, folder, Map.of()), Network.loopback(), 3);
    cluster.form(Duration.ofMinutes(2));
    clients = cluster.nodes().stream().map(node -> ScheduledDbClient.of(node.url())).toList();
    sdk = TypeScriptSdk.compile(Files.createDirectory(folder.resolve("sdk")));
  }

  @AfterEach
  void killWorkers() {
    workers.forEach(worker -> worker.destroyForcibly().onExit().join());
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void createBacklog(String name) throws IOException {
    queue = name;
    output = Files.createFile(folder.resolve(name));
    NewJob job =
        NewJob.in(Duration.ZERO).queue(name).handler("run").heartbeatTimeout(Duration.ofSeconds(5));
    client().jobs().createAllOrNone(Stream.generate(() -> job).limit(JOBS).toList());
  }

  private static ScheduledDbClient client() {
    return clients.getFirst();
  }

  private Process startWorker(String signal) throws IOException {
    var builder =
        new ProcessBuilder("node", "src/test/failover/draining.mjs", sdk, queue, signal)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("SCHEDULED_DB_URL", cluster.nodes().getFirst().url().toString());
    workers.add(builder.start());
    return workers.getLast();
  }

  private List<Start> starts() throws IOException {
    return Files.readAllLines(output).stream()
        .map(line -> line.split(" "))
        .filter(words -> words.length == 4)
        .map(words ->
            new Start(
                Long.parseLong(words[0]),
                words[1],
                Integer.parseInt(words[2]),
                Boolean.parseBoolean(words[3])))
        .toList();
  }

  private void assertNoHeldJobStartsAfter(long millis) throws IOException {
    Await.LONG.until("all leases have ended", () -> client().leases().list().findAny().isEmpty());
    assertEquals(
        List.of(), starts().stream().filter(it -> it.wasHeld && it.atMillis > millis).toList());
  }

  private void assertAllComplete() throws IOException {
    JobFilter completed = new JobFilter().queue(queue).status(JobStatus.COMPLETED);
    Await.LONG.until(
        "all jobs have started",
        () -> starts().stream().map(Start::job).distinct().count() == JOBS);
    Await.LONG.untilEquals(
        "the completed jobs", (long) JOBS, () -> client().jobs().list(completed).count());
    assertTrue(starts().stream().anyMatch(Start::wasHeld), "no job was leased ahead");
  }

  @Test
  void noHeldJobStartsAfterAnyNodeHasAnsweredAPause() throws Exception {
    createBacklog("paused");
    startWorker("");
    for (ScheduledDbClient node : clients) {
      int next = Math.min(JOBS, starts().size() + 30);
      Await.LONG.until("the worker is busy", () -> starts().size() >= next);
      node.queues().pause(queue);
      assertNoHeldJobStartsAfter(System.currentTimeMillis());
      node.queues().resume(queue);
    }
    assertAllComplete();
  }

  @Test
  void aWorkerThatIsThawedDuringAPauseStartsNoHeldJob() throws Exception {
    createBacklog("frozen");
    Process worker = startWorker("SIGSTOP");
    Await.LONG.untilEquals("the starts", 200, () -> starts().size());
    clients.getLast().queues().pause(queue);
    long paused = System.currentTimeMillis();
    assertEquals(0, new ProcessBuilder("sh", "-c", "kill -CONT " + worker.pid()).start().waitFor());
    assertNoHeldJobStartsAfter(paused);
    client().queues().resume(queue);
    assertAllComplete();
  }

  @Test
  void aCrashCostsTheHeldJobsNoAttempt() throws Exception {
    createBacklog("killed");
    startWorker("SIGKILL").waitFor();
    List<Start> before = starts();
    startWorker("");
    assertAllComplete();
    List<String> first = before.stream().filter(it -> !it.wasHeld).map(Start::job).toList();
    List<Start> retries = starts().stream().filter(it -> it.attempt > 1).toList();
    assertTrue(first.containsAll(retries.stream().map(Start::job).toList()), retries::toString);
  }
}
