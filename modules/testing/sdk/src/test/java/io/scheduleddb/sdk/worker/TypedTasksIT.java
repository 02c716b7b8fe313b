package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ChildrenFailedException;
import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Occurrence;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ResultTimeoutException;
import io.scheduleddb.client.ResultTooLargeException;
import io.scheduleddb.client.RetryPolicy;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.TaskFunction;
import io.scheduleddb.client.TypeRef;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.ChildProgram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Enqueues and handles typed tasks on a real node.
@Timeout(60)
class TypedTasksIT {
  record Line(String item, int count) {}

  private static final Task<Line, Integer> COUNT =
      Task.of("count", Line.class, Integer.class)
          .withQueue("q")
          .withRetry(new RetryPolicy().maxAttempts(2));
  private static final Line LINE = new Line("tea", 3);
  private static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");

  private final ScheduledDbClient client = NODE.client();

  private void start(TaskFunction<Line, Integer> handler) {
    NODE.startWorker(client.worker("q").handle(COUNT, handler));
  }

  private static JobOutcomeException failure(JobHandle<?> handle) {
    return assertThrows(JobOutcomeException.class, () -> handle.result(Duration.ofSeconds(15)));
  }

  @Test
  void aDerivedKeyIsScopedToItsTask() {
    Task<Line, Integer> unique = COUNT.withUniqueKey(Line::item);
    var first = client.enqueue(unique, LINE, DAY);
    var duplicate = client.enqueue(unique, new Line("tea", 9));
    assertEquals(first.id(), duplicate.id());
    assertEquals(Optional.of("q/count/tea"), client.jobs().get(first.id()).uniqueKey());
    assertFalse(client.enqueue(unique.withQueue("other"), LINE).isDuplicate());
    client.jobs().create(unique.job(LINE, NewJob.every(DAY)));

    var foreign = client.enqueue(COUNT, LINE, NewJob.now().queue("b").uniqueKey("q/count/tea"));
    assertThrows(IllegalStateException.class, foreign::cancel);
    assertTrue(client.enqueue(unique, LINE).isDuplicate());
    duplicate.cancel();
    assertEquals(Outcome.CANCELLED, failure(first).outcome());
  }

  @Test
  void aHandleFollowsItsJobThroughADelayAndAReplacement() {
    start((line, _) -> line.count());
    assertEquals(3, client.enqueue(COUNT, LINE).result());
    var handle = client.enqueue(COUNT, LINE, DAY);
    var dependent = client.enqueue(COUNT, new Line("milk", 4), NewJob.after(handle));
    assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ofMillis(50)));
    assertThrows(ResultTimeoutException.class, () -> dependent.result(Duration.ofMillis(50)));
    var waiting = CompletableFuture.supplyAsync(dependent::result);
    NODE.advance(DAY);
    assertEquals(3, client.job(COUNT, handle.id()).result(Duration.ZERO));
    assertEquals(4, waiting.join());

    client.jobs().replace(handle.id(), COUNT.job(new Line("tea", 5), NewJob.in(DAY)));
    assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ZERO));
    NODE.advance(DAY);
    handle.cancel();
    assertEquals(5, handle.result());
    client.jobs().replace(handle.id(), COUNT.job(LINE, NewJob.in(DAY)));
    handle.cancel();
    assertEquals(Outcome.CANCELLED, failure(handle).outcome());
  }

  @Test
  void theCallersLimitEndsAWaitDuringAnOutage() throws Exception {
    try (Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String url = "http://127.0.0.1:" + refusing.getLocalPort();
      for (Duration requestLimit : List.of(Duration.ofMillis(100), Duration.ofMinutes(1))) {
        var handle = ScheduledDbClient.builder(url).timeLimit(requestLimit).build().job(COUNT, "a");
        long start = System.nanoTime();
        String message =
            assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ofMillis(500)))
                .getMessage();
        long waitedMs = Duration.ofNanos(System.nanoTime() - start).toMillis();
        assertTrue(waitedMs >= 500 && waitedMs < 8000, waitedMs + " ms");
        assertTrue(message.contains(url), message);
      }
    }
  }

  @Test
  void anUnreadablePayloadIsRetriedAndNamedInTheTimeout() {
    start((line, _) -> line.count());
    var handle = client.enqueue(Task.of("count", String.class).withQueue("q"), "newer");
    NODE.advance(Duration.ofMillis(1));
    String message =
        assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ZERO)).getMessage();
    assertTrue(message.matches("(?s).*its last error: .*cannot convert.*"), message);
  }

  @Test
  void aHandleOutlivesItsJob() {
    start((line, _) -> line.count());
    var handle = client.enqueue(COUNT, LINE);
    assertEquals(3, handle.result());
    client.jobs().delete(handle.id());
    handle.cancel();
    assertEquals(3, handle.result());
    String message =
        assertThrows(ApiException.class, client.job(COUNT, handle.id())::result).getMessage();
    assertTrue(message.contains("retention"), message);
  }

  @Test
  void aDuplicateIsAHandleOfTheFirstJob() {
    var first = client.enqueue(COUNT, LINE, NewJob.now().uniqueKey("k"));
    var second = client.enqueue(COUNT, LINE, NewJob.now().uniqueKey("k"));
    assertTrue(second.isDuplicate());
    NODE.advance(Duration.ofSeconds(1));
    String message =
        assertThrows(ResultTimeoutException.class, () -> first.result(Duration.ZERO)).getMessage();
    assertTrue(message.contains("waiting_for: worker"), message);
    second.cancel();
    assertEquals(Outcome.CANCELLED, failure(first).outcome());
  }

  @Test
  void theLastAttemptIsKnownAfterARedeliveryToo() {
    List<Boolean> flags = new CopyOnWriteArrayList<>();
    NODE.startWorker(
        client
            .worker("q")
            .handle(
                COUNT,
                HandlerOptions.none().withMaxAttempts(2),
                (_, job) -> {
                  flags.add(job.isLastAttempt());
                  throw new JobFailedException("sold out");
                }));
    var handle = client.enqueue(COUNT, LINE, NewJob.now().id("a"));
    NODE.advance(DAY);
    assertEquals("the job \"a\" failed: sold out", failure(handle).getMessage());
    assertEquals(
        Outcome.SKIPPED, failure(client.enqueue(COUNT, LINE, NewJob.after(handle))).outcome());
    Occurrence again =
        client.executions().redeliver(client.jobs().executions("a").findFirst().orElseThrow());
    NODE.advance(DAY);
    assertEquals(4, failure(handle).execution().orElseThrow().attempts().size());
    assertEquals(Optional.of(Outcome.FAILED), client.executions().await(again, DAY).outcome());
    assertEquals(List.of(false, true, false, true), flags);
  }

  @Test
  void aRedeliveryCanResumeFromTheCheckpointAndIncludeDependents() {
    start((line, job) -> {
      Optional<Integer> saved = job.checkpoint(Integer.class);
      if (line.equals(LINE) && saved.isEmpty()) {
        job.saveCheckpoint(7);
        throw JobFailedException.permanent("sold out");
      }
      return saved.orElse(line.count());
    });
    var first = client.enqueue(COUNT, LINE);
    var dependent = client.enqueue(COUNT, new Line("milk", 4), NewJob.after(first));
    NODE.advance(DAY);
    assertEquals(Outcome.SKIPPED, failure(dependent).outcome());
    client
        .executions()
        .redeliver(
            failure(first).execution().orElseThrow(),
            RequestOption.resumeFromCheckpoint(),
            RequestOption.includeDependents());
    NODE.advance(DAY);
    assertEquals(List.of(7, 4), List.of(first.result(), dependent.result()));
  }

  @Test
  void aTimeoutAndAnUnusableResultAreNeverNull() {
    var once = client.enqueue(COUNT, LINE, NewJob.now().retry(new RetryPolicy().maxAttempts(1)));
    client.send(ApiRequest.post("/queues/q/leases").field("handlers", List.of("count")));
    NODE.advance(DAY);
    assertEquals(Outcome.TIMEOUT, failure(once).outcome());

    var text = Task.of("text", Integer.class, Object.class).withQueue("q");
    NODE.startWorker(
        client.worker("q").handle(text, (size, _) -> size == 0 ? new Object() : "x".repeat(size)));
    assertThrows(ResultTooLargeException.class, client.enqueue(text, 70_000)::result);
    assertTrue(failure(client.enqueue(text, 0)).getMessage().contains("its result is invalid"));
    assertThrows(IllegalStateException.class, client.job(text, once.id())::result);
    assertTrue(assertThrows(ApiException.class, client.job(text, "none")::result).isNotFound());
  }

  @Test
  void childrenAndGenericTypesWorkAcrossQueuesWithOneSlot() {
    var all =
        Task.of("all", new TypeRef<List<Line>>() {}, new TypeRef<List<Integer>>() {})
            .withQueue("parents");
    var ping = Task.of("ping", Void.class).withQueue("pings");
    NODE.startWorker(
        client
            .worker("q")
            .concurrency(1)
            .consume(ping, (_, job) -> job.log("pong"))
            .handle(COUNT, (line, _) -> line.count())
            .handle(
                all,
                (lines, job) ->
                    job.children(
                            "lines",
                            lines.stream().collect(Collectors.toMap(Line::item, COUNT::job)))
                        .results()
                        .map(child -> child.resultOf(COUNT))
                        .toList()));
    assertEquals(List.of(4, 3), client.enqueue(all, List.of(LINE, new Line("milk", 4))).result());
    assertNull(client.enqueue(ping, null).result());
  }

  @Test
  void aChildHasTheUniqueKeyOfItsTaskAndItsFailureIsThrownWithTheGroup() {
    var unique = Task.of("unique", String.class).withUniqueKey(item -> item);
    NODE.startWorker(
        client
            .worker("q")
            .consume(
                unique,
                (_, job) -> {
                  throw JobFailedException.permanent(
                      client.jobs().get(job.jobId()).uniqueKey().orElseThrow());
                })
            .handle(
                COUNT,
                (line, job) -> {
                  try {
                    return job.children("all", Map.of("k", unique.job("tea"))).total();
                  } catch (ChildrenFailedException e) {
                    throw new IllegalStateException(e.group().failed() + " failed", e);
                  }
                }));

    var failure = assertThrows(JobOutcomeException.class, client.enqueue(COUNT, LINE)::result);

    assertTrue(failure.getMessage().matches(".*1 failed.*q/unique/tea.*"), failure::getMessage);
  }

  @Test
  void backlogsInSeveralQueuesTakeTurns() {
    List<String> order = new CopyOnWriteArrayList<>();
    List<JobHandle<Integer>> handles = new ArrayList<>();
    for (String queue : List.of("q", "old")) {
      for (int i = 0; i < 30; i++) {
        handles.add(client.enqueue(COUNT, new Line(queue, i), NewJob.now().queue(queue)));
      }
    }
    NODE.startWorker(
        client
            .worker("q")
            .concurrency(1)
            .handle(
                COUNT,
                HandlerOptions.none().withPreviousQueues("old"),
                (line, job) -> {
                  order.add(line.item());
                  return job.attempt();
                }));
    handles.forEach(handle -> assertEquals(1, handle.result()));
    assertEquals(Set.of("q", "old"), Set.copyOf(order.subList(0, 29)));
  }

  @Test
  void settingsOverrideDefaultsButNotTheTaskItself() {
    var task = COUNT.withDefaults(job -> job.label("a", "1").priority(9));
    Job stored = client.jobs().create(task.job(LINE, NewJob.in(DAY).label("b", "2").priority(1)));
    assertEquals(Map.of("a", "1", "b", "2"), stored.labels());
    assertEquals(1L, stored.json().value("priority"));
    assertThrows(IllegalArgumentException.class, () -> task.job(null));
    assertThrows(
        IllegalArgumentException.class, () -> task.job(LINE, NewJob.now().handler("other")));
    assertThrows(
        IllegalArgumentException.class, () -> client.enqueue(Task.of("a", Line.class), LINE));
  }

  @Test
  void runsTheQuickStart(@TempDir Path folder) throws Exception {
    try (ChildProgram program =
        ChildProgram.quickStart(
            folder,
            "sdks/java.md",
            text -> text.replace("http://localhost:8080", NODE.url()),
            ChildProgram.TEST_CLASS_PATH,
            "Invoices")) {
      program.awaitOutput("INV-7");
    }
  }

  @Test
  void aHandlersOwnTimeoutEndsTheLeaseOfAHungHandler() {
    Semaphore finish = new Semaphore(0);
    NODE.startWorker(
        client
            .worker("q")
            .stopTimeout(Duration.ofMillis(10))
            .handle(
                "count",
                HandlerOptions.none().withWorkTimeout(Duration.ofSeconds(1)),
                _ -> finish.acquireUninterruptibly()));
    try {
      var handle =
          client.enqueue(COUNT, LINE, NewJob.now().retry(new RetryPolicy().maxAttempts(1)));
      assertTrue(
          assertThrows(JobOutcomeException.class, () -> handle.result(Duration.ofSeconds(30)))
              .getMessage()
              .contains("abandoned"));
    } finally {
      finish.release();
    }
  }

  @Test
  void aHandleWaitsForAnAttemptThatOutlastsItsCancellation() {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    CompletableFuture<Integer> result = new CompletableFuture<>();
    start((_, _) -> {
      started.complete(true);
      // Consumes the stop signal, because a return with the interrupt flag set isn't a success.
      assertThrows(InterruptedException.class, new CompletableFuture<>()::get);
      return result.join();
    });
    var handle = client.enqueue(COUNT, LINE);
    started.join();
    handle.cancel();
    try {
      assertThrows(ResultTimeoutException.class, () -> handle.result(Duration.ofMillis(50)));
    } finally {
      result.complete(3);
    }
    assertEquals(3, handle.result());
  }

  @Test
  void aParentInAFullNamespaceLeavesItsSlotToItsChildren() {
    client.send(ApiRequest.put("/namespaces/small").field("max_jobs", 2));
    ScheduledDbClient small = ScheduledDbClient.builder(NODE.url()).namespace("small").build();
    CompletableFuture<Boolean> childRan = new CompletableFuture<>();
    NODE.startWorker(
        small
            .worker("q")
            .concurrency(1)
            .handle("child", _ -> childRan.complete(true))
            .handle(
                COUNT,
                (_, job) ->
                    job.children(
                            "all",
                            Map.of(
                                "a",
                                NewJob.now().handler("child"),
                                "b",
                                NewJob.now().handler("child")))
                        .completed()));
    var handle = small.enqueue(COUNT, LINE);
    childRan.orTimeout(30, TimeUnit.SECONDS).join();
    client.send(ApiRequest.put("/namespaces/small").field("max_jobs", 3));
    NODE.advance(Duration.ofMinutes(1));
    assertEquals(2, handle.result());
  }
}
