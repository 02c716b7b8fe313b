package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.AfterOutcome;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.ExecutionFilter;
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobGraph;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.StopReason;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.ChildProgram;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Java worker against a real node, through the JUnit extension.
@Timeout(120)
class JavaWorkerIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  private static Worker start(WorkHandler handler) {
    return NODE.startWorker(NODE.client().worker("q").handle("h", handler));
  }

  private static NewJob job(String id) {
    return NewJob.in(Duration.ZERO).id(id).queue("q").handler("h");
  }

  private static Execution finished(String id) throws Exception {
    Await.LONG.until(
        id + " has finished",
        () -> NODE.client().jobs().executions(id).anyMatch(each -> each.outcome().isPresent()));
    return NODE.client()
        .executions()
        .get(id, NODE.client().jobs().executions(id).findFirst().orElseThrow().executionId());
  }

  @Test
  void advancingTheClockRunsEveryExecutionInOrder() {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    start(job -> runs.add(job.scheduledAt()));
    NODE.client().jobs().create(NewJob.every(Duration.ofHours(1)).queue("q").handler("h"));
    NODE.advance(Duration.ofDays(1));
    assertEquals(
        IntStream.rangeClosed(1, 24).mapToObj(hour -> START.plus(Duration.ofHours(hour))).toList(),
        runs);
  }

  @Test
  void aRetryResumesFromTheCheckpointWithAHigherFence() throws Exception {
    List<JobContext> attempts = new CopyOnWriteArrayList<>();
    start(job -> {
      attempts.add(job);
      long page = job.checkpoint(Long.class).orElse(0L) + 1;
      job.saveCheckpoint(page);
      if (page < 3) {
        throw new IllegalStateException("page " + page);
      }
      job.result(Map.of("pages", page));
    });
    NODE.client().jobs().create(job("export").payload(List.of(1234567890123456789L)));
    NODE.advance(Duration.ofHours(1));
    List<Execution.Attempt> recorded = finished("export").attempts();
    assertEquals(3, recorded.size());
    assertTrue(
        recorded.get(1).toString().contains("IllegalStateException: page 2"), recorded::toString);
    assertEquals(Optional.of("{\"pages\":3}"), recorded.get(2).responseExcerpt());
    assertEquals("[1234567890123456789]", attempts.get(2).payloadJson());
    assertTrue(attempts.get(2).fence() > attempts.get(1).fence());
  }

  @Test
  void aPermanentFailureIsNotRetried() throws Exception {
    start(_ -> {
      throw JobFailedException.permanent("no such user");
    });
    NODE.client().jobs().create(job("mail"));
    assertEquals(Optional.of(Outcome.FAILED), finished("mail").outcome());
    assertEquals(1, finished("mail").attempts().size());
  }

  @Test
  void showsProgressAndInterruptsACancelledJob() throws Exception {
    CompletableFuture<JobContext> running = new CompletableFuture<>();
    start(job -> {
      job.progress(0.5, "halfway");
      running.complete(job);
      new CountDownLatch(1).await();
    });
    NODE.client().jobs().create(job("long"));
    Await.LONG.until(
        "the progress is listed",
        () ->
            NODE.client()
                .leases()
                .listByJob("long")
                .anyMatch(each -> each.progress().equals(Optional.of(0.5))));
    assertEquals(1, NODE.client().queues().get("q").leased());
    assertTrue(NODE.client().jobs().cancel("long").isInFlight());
    assertEquals(Optional.of(Outcome.CANCELLED), finished("long").outcome());
    assertEquals(Optional.of(StopReason.CANCELLED), running.get().stopReason());
  }

  @Test
  void anotherWorkerResumesWhatAShutdownInterrupted() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    Worker first =
        start(job -> {
          job.saveCheckpoint("page 7");
          running.countDown();
          new CountDownLatch(1).await();
        });
    NODE.client().jobs().create(job("export"));
    running.await();
    first.close();
    start(job -> job.result(job.checkpoint(String.class).orElseThrow()));
    NODE.advance(Duration.ofMinutes(1));
    assertTrue(
        finished("export").attempts().get(1).responseExcerpt().orElseThrow().contains("page 7"));
  }

  @Test
  void drainsAQueueOnceAlthoughANodeIsUnreachable() throws Exception {
    int count = 1000;
    List<String> ids = new CopyOnWriteArrayList<>();
    ScheduledDbClient client =
        ScheduledDbClient.of("http://127.0.0.1:" + NodePlace.freePort(), NODE.url());
    IntStream.range(0, count)
        .mapToObj(i -> client.jobs().async().create(job("job-" + i)))
        .toList()
        .forEach(CompletableFuture::join);
    NODE.startWorker(client.worker("q").concurrency(200).handle("h", job -> ids.add(job.jobId())));
    NODE.advance(Duration.ofHours(1));
    assertEquals(count, ids.size());
    assertEquals(count, ids.stream().distinct().count());
  }

  @Test
  void rejectsAnOversizedCheckpointInTheHandler() throws Exception {
    start(job ->
        assertThrows(IllegalArgumentException.class, () -> job.saveCheckpoint("x".repeat(4095))));
    NODE.client().jobs().create(job("large"));
    assertEquals(Optional.of(Outcome.COMPLETED), finished("large").outcome());
  }

  @Test
  void aTriggeredJobPassesItsResultToItsDependents() {
    Jobs jobs = NODE.client().jobs();
    jobs.create(NewJob.manual().id("export").queue("q").handler("h"));
    jobs.create(NewJob.after("export").id("import").queue("q").handler("h"));
    jobs.create(
        NewJob.after("export")
            .afterOutcome(AfterOutcome.FAILED)
            .id("alert")
            .queue("q")
            .handler("h"));
    start(job ->
        job.result(
            job.predecessors().isEmpty()
                ? List.of(job.payload())
                : job.predecessors().getFirst().result()));

    String run = jobs.triggerWith("export", 7).executionId();
    assertEquals(
        Optional.of(Outcome.COMPLETED),
        NODE.client().executions().await("export", run, Duration.ofMinutes(1)).outcome());
    NODE.advance(Duration.ofSeconds(1));
    assertEquals(
        Map.of("export", "completed", "import", "completed", "alert", "skipped"),
        jobs.graph("import").steps().stream()
            .collect(Collectors.toMap(JobGraph.Step::id, JobGraph.Step::state)));
    assertEquals(
        Optional.of("[7]"),
        jobs.executions("import")
            .findFirst()
            .orElseThrow()
            .attempts()
            .getFirst()
            .responseExcerpt());
    assertEquals(2, jobs.list(new JobFilter().after("export")).count());
  }

  @Test
  void runsDebouncedAndFixedDelayJobs() {
    List<String> runs = new CopyOnWriteArrayList<>();
    start(job ->
        runs.add(job.jobId() + " " + Duration.between(START, job.scheduledAt()).toSeconds()));
    Jobs jobs = NODE.client().jobs();
    jobs.create(NewJob.fixedDelay(Duration.ofMinutes(20)).id("poll").queue("q").handler("h"));
    for (int i = 0; i < 3; i++) {
      jobs.replace(
          "digest",
          NewJob.debounced(Duration.ofMinutes(10), Duration.ofMinutes(25)).queue("q").handler("h"));
      NODE.advance(Duration.ofMinutes(9));
    }
    assertEquals(List.of("poll 0", "poll 1200", "digest 1500"), runs);
  }

  @Test
  void runsTheQuickStart(@TempDir Path folder) throws Exception {
    try (ChildProgram program =
        ChildProgram.quickStart(
            folder,
            "sdks/java-workers.md",
            text -> text.replace("http://localhost:8080", NODE.url()),
            ChildProgram.TEST_CLASS_PATH,
            "Greeter")) {
      Await.LONG.until("the job exists", () -> NODE.client().jobs().find("greet").isPresent());
      NODE.advance(Duration.ofSeconds(5));
      program.awaitOutput("Hello, Ada");
    }
  }

  @Test
  void aBacklogCanBeSearchedAndEmptied() {
    var client = NODE.client();
    client.jobs().create(job("a").payload(Map.of("order", "ORD-7")));
    client.jobs().create(job("b"));
    assertEquals(
        List.of("a"),
        client
            .jobs()
            .list(new JobFilter().handler("h").payloadContains("ord-7"))
            .map(each -> each.id())
            .toList());
    ExecutionFilter filter = new ExecutionFilter().queue("q").handler("h");
    assertEquals(0, client.executions().previewRetryAll(filter).done());
    assertEquals(2, client.queues().previewEmpty("q"));
    assertEquals(2, client.queues().empty("q"));
    assertEquals(
        2,
        client
            .executions()
            .list(filter.outcome(Outcome.CANCELLED).errorContains("emptied"))
            .count());
  }

  @Test
  void aFailureKeepsItsCausesAndTheLogOfItsInterceptors() throws Exception {
    Map<String, String> mdc = new ConcurrentHashMap<>();
    NODE.startWorker(
        NODE.client()
            .worker("q")
            .name("w1")
            .intercept(HandlerInterceptor.mdc(mdc::put, mdc::remove))
            .intercept((job, next) -> {
              job.log("before " + mdc.get("jobId"));
              next.handle(job);
            })
            .handle(
                "h",
                job -> {
                  job.log("two\nlines");
                  throw new IllegalStateException(
                      "top", new RuntimeException("middle", new IOException("root")));
                }));
    NODE.client().jobs().create(job("a.b").payload(7).atMostOnce());

    Execution.Attempt attempt = finished("a.b").attempts().getFirst();
    assertEquals(List.of("before a.b", "two", "lines"), attempt.log());
    assertTrue(
        attempt.stackTrace().contains("Caused by: java.io.IOException: root"), attempt::toString);
    assertTrue(attempt.errorMessage().orElseThrow().endsWith("root"));
    assertEquals("w1 h", attempt.worker().orElseThrow() + " " + attempt.handler().orElseThrow());
    assertEquals(7L, finished("a.b").input().orElseThrow().value("payload"));
    assertEquals(Map.of(), mdc);
  }

  @Test
  void aHandlerThatNeverEndsLeavesTheStackAtWhichItHangs() throws Exception {
    Semaphore lock = new Semaphore(0);
    Worker worker =
        NODE.startWorker(
            NODE.client()
                .worker("q")
                .stopTimeout(Duration.ofMillis(1))
                .handle("h", _ -> lock.acquireUninterruptibly()));
    NODE.client().jobs().create(job("hung").atMostOnce().workTimeout(Duration.ofSeconds(1)));
    try {
      Await.LONG.until("the handler is abandoned", () -> !worker.abandonedHandlers().isEmpty());
      NODE.advance(Duration.ofMinutes(1));
      Await.LONG.untilValue(
          "the stack is stored",
          () -> finished("hung").attempts().getFirst().stackTrace().toString(),
          stack -> stack.contains("acquireUninterruptibly"));
    } finally {
      lock.release();
    }
  }

  @Test
  void aResultIsIntactOrCannotBeRead() throws Exception {
    start(job ->
        job.result(
            job.predecessors().isEmpty()
                ? List.of("x".repeat(job.payload(Integer.class)))
                : job.predecessors().getFirst().result()));
    for (int size : List.of(65_532, 65_533, 2_000_000)) {
      NODE.client().jobs().create(job("a" + size).payload(size));
      NODE.client()
          .jobs()
          .create(NewJob.after("a" + size).id("b" + size).queue("q").handler("h").atMostOnce());
    }
    NODE.advance(Duration.ofSeconds(1));

    assertEquals(List.of("x".repeat(65_532)), finished("b65532").result());
    for (int size : List.of(65_533, 2_000_000)) {
      assertEquals(Optional.of(Outcome.COMPLETED), finished("a" + size).outcome());
      assertThrows(IllegalStateException.class, finished("a" + size)::result);
      assertTrue(finished("b" + size).toString().contains("too large to store"));
    }
  }
}
