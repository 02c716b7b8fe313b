package io.scheduleddb.sdk.contract;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scenarios of `docs/sdks/worker-contract.md` against all workers at once, with a real
/// node and clock. The scenarios share the processes, so the destructive ones come last. The
/// property `contract.workers` selects some of them, such as `java,python`.
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkerContractIT {
  private static final List<WorkerProcess> WORKERS = new ArrayList<>();

  @TempDir private static Path folder;
  private static ServerProcess node;
  private static ScheduledDbClient client;

  @BeforeAll
  static void start() throws Exception {
    String missing =
        ExternalProgram.missing(ExternalProgram.NODE, ExternalProgram.NPM, ExternalProgram.PYTHON3);
    Assumptions.assumeTrue(missing == null, missing);
    node =
        ServerProcess.started(Path.of(System.getProperty(ServerProcess.IMAGE)), folder, Map.of());
    node.awaitHealthy(Duration.ofMinutes(2));
    client = ScheduledDbClient.builder(node.url()).timeLimit(Duration.ofMinutes(1)).build();
    String kinds =
        System.getProperty(
            "contract.workers", "spring,java,typescript,python,python-embedded,shell");
    for (String kind : kinds.split(",", -1)) {
      WORKERS.add(new WorkerProcess(kind, folder, node.url()));
    }
    forAll(worker -> complete(worker.job("first", "quick")));
  }

  @AfterAll
  static void stop() {
    WORKERS.forEach(WorkerProcess::close);
    if (node != null) {
      node.close();
    }
  }

  /// Keeps a failed scenario from occupying the slots of the next.
  @AfterEach
  void deleteRunningJobs() {
    client.leases().list().toList().forEach(lease -> client.jobs().delete(lease.jobId()));
  }

  private static void forAll(ThrowingConsumer<WorkerProcess> scenario) {
    forEach(_ -> true, scenario);
  }

  private static void forEach(
      Predicate<WorkerProcess> applies, ThrowingConsumer<WorkerProcess> scenario) {
    List<CompletableFuture<Void>> runs =
        WORKERS.stream()
            .filter(applies)
            .map(worker ->
                CompletableFuture.runAsync(() -> run(scenario, worker), Thread::startVirtualThread))
            .toList();
    assertAll(runs.stream().map(run -> run::get));
  }

  private static void run(ThrowingConsumer<WorkerProcess> scenario, WorkerProcess worker) {
    try {
      scenario.accept(worker);
    } catch (Throwable e) {
      throw new AssertionError(worker.queue + ": " + e + "\n" + worker.output(), e);
    }
  }

  private static NewJob attempts(int count, NewJob job) {
    return job.set("retry", Map.of("max_attempts", count, "initial_backoff", "10ms"));
  }

  private static String create(NewJob job) {
    return client.jobs().create(job).id();
  }

  private static Execution assertOutcome(Outcome expected, String id) {
    String executionId =
        Await.LONG
            .untilValue(
                id + " is due", () -> client.jobs().executions(id).findFirst(), Optional::isPresent)
            .orElseThrow()
            .executionId();
    Execution execution = client.executions().await(id, executionId, Duration.ofMinutes(1));
    assertEquals(Optional.of(expected), execution.outcome(), execution::toString);
    return execution;
  }

  private static String complete(NewJob job) {
    return assertOutcome(Outcome.COMPLETED, create(attempts(1, job)))
        .attempts()
        .getFirst()
        .responseExcerpt()
        .orElse("");
  }

  /// Leases one execution, as another worker would.
  private static JsonObject lease(String queue, String handler) {
    return client
        .send(
            ApiRequest.post("/queues", queue, "leases")
                .field("handlers", List.of(handler))
                .field("wait", "50s"))
        .json()
        .objects("leases")
        .getFirst();
  }

  @Test
  void aDisconnectedWorkerEnforcesTheWorkTimeout() {
    forAll(worker -> {
      String id = create(attempts(1, worker.job("cut", "obey").workTimeout(Duration.ofSeconds(4))));
      worker.awaitEvent("cut 1 started");
      worker.proxy.isCutOff = true;
      try {
        worker.awaitEvent("cut 1 stopped");
        assertOutcome(Outcome.TIMEOUT, id);
      } finally {
        worker.proxy.isCutOff = false;
      }
      Await.LONG.untilValue(
          "the late report is kept",
          () -> assertOutcome(Outcome.TIMEOUT, id).attempts().getFirst(),
          attempt ->
              attempt.log().contains("waiting for the lock")
                  && attempt.stackTrace().isEmpty() == worker.isShell());
    });
  }

  @Test
  void aHandlerThatIgnoresItsStopSignalNeitherOverlapsNorTakesOtherSlots() {
    forAll(worker -> {
      int releases = worker.proxy.releases.get();
      create(attempts(9, worker.job("hung", "hang").workTimeout(Duration.ofSeconds(2))));
      Await.LONG.until("the retry is declined", () -> worker.proxy.releases.get() > releases);
      // A handler that can be killed is never abandoned, and keeps its slot until then.
      if (!worker.killsHandlers()) {
        worker.awaitOutput("ignored its stop signal");
        String health = complete(worker.job("health", "health"));
        assertTrue(health.contains("abandonedHandlers=1"), health);
      }
      int freeSlots = worker.killsHandlers() ? 3 : 4;
      for (int i = 0; i < freeSlots; i++) {
        create(attempts(1, worker.job("other" + i, "hang")));
        worker.awaitEvent("other" + i + " 1 started");
      }
      assertEquals(List.of("hung 1 started"), worker.events("hung"));
      Files.createFile(worker.folder.resolve("release"));
      worker.awaitEvent("hung 2 started");
      client.jobs().delete(worker.id("hung"));
    });
  }

  @Test
  void heartbeatsAndReportsOvertakeTheRequestsOfTheApplication() {
    forEach(
        worker -> !worker.isShell(),
        worker -> {
          String id = create(worker.job("busy", "saturate"));
          try {
            worker.awaitEvent("busy 1 started");
            client.jobs().cancel(id);
            worker.awaitEvent("busy 1 stopped");
            assertTrue(assertOutcome(Outcome.CANCELLED, id).toString().contains("work_failed"));
          } finally {
            worker.proxy.endOfStall.countDown();
          }
        });
  }

  @Test
  void createsWithOneConcurrencyKeyKeepTheirOrder() {
    List<String> expected =
        IntStream.range(0, 60).mapToObj(i -> "ordered-" + i + " 1 started").toList();
    forEach(
        worker -> !worker.isShell(),
        worker -> {
          complete(worker.job("creator", "create"));
          worker.awaitEvent(expected.getLast());
          assertEquals(expected, worker.events("ordered"));
        });
  }

  @Test
  void pollsAndWaitsOutlastTheTimeoutOfAProxy() {
    forAll(worker -> {
      create(NewJob.manual().id(worker.id("awaited")).queue(worker.queue).handler("external"));
      String id = create(attempts(1, worker.job("waiter", "await")));
      String token = lease(worker.queue, "external").string("token").orElseThrow();
      Await.pause(TimeoutProxy.TIMEOUT.plusSeconds(1));
      assertEquals(1, client.leases().listByJob(id).count());
      client.leases().complete(token, null);
      assertOutcome(Outcome.COMPLETED, id);
      assertEquals(List.of(), worker.proxy.timedOut);
    });
  }

  @Test
  void reloadingTheCommandsKeepsRunningWork() {
    forEach(
        WorkerProcess::isShell,
        worker -> {
          String id = create(worker.job("kept", "obey"));
          worker.awaitEvent("kept 1 started");
          Path file = worker.folder.resolve("commands.yaml");
          Files.writeString(file, "  added:\n", StandardOpenOption.APPEND);
          worker.signal("HUP");
          worker.awaitOutput("the previous commands stay in use");
          Files.writeString(file, "    run: seq 500\n", StandardOpenOption.APPEND);
          worker.signal("HUP");
          worker.awaitOutput("Reloaded");
          complete(worker.job("old", "quick"));
          String result = complete(worker.job("new", "added"));
          assertTrue(JsonObject.parse(result).string("output").orElseThrow().endsWith("499\n500"));
          assertEquals(List.of("kept 1 started"), worker.events("kept"));
          client.jobs().cancel(id);
        });
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void aBlockedOutputStreamDelaysNoReport() {
    forAll(worker -> {
      worker.isOutputBlocked = true;
      // This is more jobs than slots, so a thread that blocked after its report would show too.
      for (int i = 0; i < 5; i++) {
        Execution failed =
            assertOutcome(Outcome.FAILED, create(attempts(1, worker.job("loud" + i, "flood"))));
        assertTrue(failed.toString().contains("FATAL: disk full"), failed::toString);
        Execution.Attempt attempt = failed.attempts().getFirst();
        assertTrue(attempt.log().containsAll(List.of("1", "500")), failed::toString);
        assertEquals(!worker.isShell(), attempt.stackTrace().toString().contains("flood"));
        assertEquals(worker.isShell(), attempt.errorMessage().orElseThrow().equals("exit code 1"));
      }
      complete(worker.job("quiet", "quick"));
    });
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void aShutdownReturnsExecutionsWithoutUsingUpAnAttempt() {
    forAll(worker -> {
      create(attempts(2, worker.job("twice", "obey")));
      create(
          worker
              .job("opted", "obey")
              .set("retry", Map.of("max_attempts", 1, "after_shutdown", true)));
      create(attempts(1, worker.job("once", "obey")));
      create(worker.job("most", "obey").set("delivery", "at_most_once"));
      for (String name : List.of("twice", "opted", "once", "most")) {
        worker.awaitEvent(name + " 1 started");
      }
      worker.signal("TERM");
      assertOutcome(Outcome.FAILED, worker.id("once"));
      assertOutcome(Outcome.FAILED, worker.id("most"));
      List<String> remaining = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        JsonObject lease = lease(worker.queue, "obey");
        assertEquals("page 3", lease.value("checkpoint"));
        remaining.add(lease.value("job_id") + " " + lease.value("attempt"));
        client.leases().fail(lease.string("token").orElseThrow(), new IOException("failed"));
      }
      assertEquals(
          Stream.of("opted 2", "twice 2", "twice 3").map(worker::id).toList(),
          remaining.stream().sorted().toList());
      if (worker.killsHandlers()) {
        assertEquals(0, worker.process.waitFor());
      }
    });
  }
}
