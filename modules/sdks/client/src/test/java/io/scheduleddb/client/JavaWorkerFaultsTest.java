package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScriptedNode.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a worker handles the faults that a real node can't be made to show on demand. */
@Timeout(30)
class JavaWorkerFaultsTest {
  /** A handler whose thread starts after its timeout doesn't run, and so can't hang. */
  private static final String SHORT_TIMEOUT = ",\"work_timeout\":\"PT0.5S\"";

  private static final String OK = "{\"status\":200}";

  private final BlockingQueue<String> pollResponses = new LinkedBlockingQueue<>();
  private final BlockingQueue<JsonObject> polls = new LinkedBlockingQueue<>();
  private final BlockingQueue<JsonObject> reports = new LinkedBlockingQueue<>();
  private final AtomicBoolean losesNextReport = new AtomicBoolean();
  private final AtomicReference<CompletableFuture<String>> heldResponse = new AtomicReference<>();
  private volatile Function<JsonObject, String> result = _ -> OK;
  private volatile boolean isClosing;
  private ScriptedNode node;
  private Worker worker;

  @AfterEach
  void stop() throws Exception {
    close();
    node.close();
  }

  private void close() {
    isClosing = true;
    pollResponses.addAll(List.of(leases(), leases()));
    worker.close();
  }

  private Worker.Builder builder() throws Exception {
    node = new ScriptedNode(this::respond);
    return ScheduledDbClient.builder(node.url())
        .namespace("team")
        .build()
        .worker("q")
        .heartbeatInterval(Duration.ofMillis(1));
  }

  private String respond(Request request) {
    if (request.line().startsWith("GET /namespaces/team/jobs/")) {
      return ScriptedNode.response(request.line().contains("forbidden") ? 403 : 500, "{}");
    }
    JsonObject body = JsonObject.parse(request.body());
    if (request.line().startsWith("POST /namespaces/team/queues/q/leases ")) {
      boolean answersAtOnce = isClosing && pollResponses.isEmpty();
      CompletableFuture<String> held =
          "PT0S".equals(body.value("wait")) ? null : heldResponse.getAndSet(null);
      polls.add(body);
      if (held != null) {
        return held.join();
      }
      try {
        return answersAtOnce ? leases() : pollResponses.take();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
    assertTrue(request.line().startsWith("POST /leases/batch "), request.line());
    reports.addAll(body.objects("reports"));
    if (!request.body().contains("heartbeat") && losesNextReport.getAndSet(false)) {
      return ScriptedNode.DISCONNECTS;
    }
    return ScriptedNode.response(
        200,
        body.objects("reports").stream()
            .map(result)
            .collect(Collectors.joining(",", "{\"results\":[", "]}")));
  }

  private static String leases(String... ids) {
    return ScriptedNode.response(
        200,
        Stream.of(ids)
            .map(id ->
                """
                {"token":"sdbl_%s","job_id":"%1$s","handler":"h","execution_id":"%1$s@0","attempt":1}\
                """
                    .formatted(id))
            .collect(Collectors.joining(",", "{\"leases\":[", "]}")));
  }

  private JsonObject next(String action) throws InterruptedException {
    JsonObject report = reports.take();
    return action.equals(report.value("action")) ? report : next(action);
  }

  @Test
  void pollNowRunsALeaseThatOnlyTheOriginalPollReturns() throws Exception {
    BlockingQueue<String> started = new LinkedBlockingQueue<>();
    CompletableFuture<String> original = holdWaitingPoll(started);
    pollResponses.add(leases());
    assertTrue(worker.pollNow(Duration.ofSeconds(20)));
    original.complete(leases("a"));
    assertEquals("a", started.take());
  }

  @Test
  void pollNowReleasesOnlyTheLeasesThatItsRepeatDidNotReturn() throws Exception {
    BlockingQueue<String> started = new LinkedBlockingQueue<>();
    CompletableFuture<String> original = holdWaitingPoll(started);
    pollResponses.add(leases("a"));
    assertTrue(worker.pollNow(Duration.ofSeconds(20)));
    assertEquals("a", started.take());
    original.complete(leases("a", "b"));
    assertEquals("sdbl_b", next("release").value("token"));
  }

  /** Starts a worker, and returns the future response to its first poll that waits. */
  private CompletableFuture<String> holdWaitingPoll(BlockingQueue<String> started)
      throws Exception {
    CompletableFuture<String> response = new CompletableFuture<>();
    heldResponse.set(response);
    pollResponses.add(leases());
    worker = builder().concurrency(1).handle("h", job -> started.add(job.jobId())).start();
    polls.take();
    polls.take();
    return response;
  }

  @Test
  void startsNothingUntilARateLimitIsStored() throws Exception {
    AtomicBoolean isStored = new AtomicBoolean();
    result =
        report ->
            "fail".equals(report.value("action")) && !isStored.get() ? "{\"status\":503}" : OK;
    BlockingQueue<String> started = new LinkedBlockingQueue<>();
    pollResponses.add(leases("a"));
    worker =
        builder()
            .concurrency(2)
            .handle(
                "h",
                job -> {
                  started.add(job.jobId());
                  if (job.jobId().equals("a")) {
                    polls.take();
                    polls.take();
                    throw JobFailedException.rateLimited(Duration.ofSeconds(3), "slow down");
                  }
                })
            .start();

    next("fail");
    pollResponses.addAll(List.of(leases("b"), leases("c")));
    assertEquals("sdbl_b", next("release").value("token"));
    assertEquals(List.of(), List.copyOf(polls));
    isStored.set(true);
    assertEquals(List.of("a", "c"), List.of(started.take(), started.take()));
  }

  @Test
  void repeatsALostPollWithItsRequestIdAndALostReport() throws Exception {
    pollResponses.addAll(List.of(ScriptedNode.DISCONNECTS, leases("a")));
    losesNextReport.set(true);
    worker = builder().handle("h", job -> job.result(7)).start();
    JsonObject lost = polls.take();
    assertEquals(lost, polls.take());
    assertFalse(lost.value("request_id").equals(polls.take().value("request_id")));
    assertEquals(next("complete"), next("complete"));
  }

  @Test
  void anOutageDoesNotMakeAFailureFinalAtTheHandlersLimit() throws Exception {
    worker =
        builder()
            .handle(
                "h",
                HandlerOptions.none().withMaxAttempts(2),
                _ -> {
                  throw new JobFailedException("sold out");
                })
            .start();
    for (String id : List.of("forbidden", "outage")) {
      pollResponses.add(leases(id).replace("\"attempt\":1", "\"attempt\":2"));
      JsonObject failure = next("fail");
      assertEquals(
          id.equals("forbidden"), Boolean.TRUE.equals(failure.value("final")), failure::toString);
    }
  }

  @Test
  void leasesOnlyAsManyJobsAsItCanStart() throws Exception {
    CountDownLatch finish = new CountDownLatch(1);
    pollResponses.add(leases("a", "b"));
    worker = builder().concurrency(3).handle("h", _ -> finish.await()).start();
    assertEquals(3L, polls.take().value("max"));
    assertEquals(1L, polls.take().value("max"));
    finish.countDown();
  }

  @Test
  void interruptsAHandlerWhoseLeaseIsLost() throws Exception {
    CompletableFuture<StopReason> reason = new CompletableFuture<>();
    result = _ -> "{\"status\":409}";
    pollResponses.add(leases("a"));
    worker =
        builder()
            .handle(
                "h",
                job -> {
                  assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                  reason.complete(job.stopReason().orElseThrow());
                })
            .start();
    assertEquals(StopReason.LEASE_LOST, reason.get());
  }

  @Test
  void resendsACheckpointThatANodeCouldNotStore() throws Exception {
    result = report -> report.value("checkpoint") == null ? OK : "{\"status\":503}";
    CountDownLatch finish = new CountDownLatch(1);
    pollResponses.add(leases("a"));
    worker =
        builder()
            .handle(
                "h",
                job -> {
                  job.saveCheckpoint(5);
                  finish.await();
                })
            .start();
    for (int seen = 0; seen < 2; ) {
      seen += Long.valueOf(5).equals(next("heartbeat").value("checkpoint")) ? 1 : 0;
    }
    finish.countDown();
  }

  @Test
  void sendsHeartbeatsWhileTheCommonPoolIsFull() throws Exception {
    CountDownLatch finish = new CountDownLatch(1);
    for (int i = 0; i <= ForkJoinPool.getCommonPoolParallelism(); i++) {
      ForkJoinPool.commonPool()
          .execute(ForkJoinTask.adapt(() -> finish.await(1, TimeUnit.MINUTES)));
    }
    try {
      pollResponses.add(leases("a"));
      worker = builder().handle("h", _ -> finish.await()).start();
      next("heartbeat");
      next("heartbeat");
    } finally {
      finish.countDown();
    }
  }

  @Test
  void keepsTheLeaseUntilTheOutcomeIsRecorded() throws Exception {
    result = report -> "complete".equals(report.value("action")) ? "{\"status\":503}" : OK;
    pollResponses.add(leases("a"));
    worker = builder().handle("h", _ -> {}).start();
    next("complete");
    next("heartbeat");
    next("heartbeat");
    result = _ -> OK;
  }

  @Test
  void aRejectedResultDoesNotPreventTheCompletion() throws Exception {
    result = report -> report.value("result") == null ? OK : "{\"status\":400}";
    pollResponses.add(leases("a"));
    worker = builder().handle("h", job -> job.result("x")).start();
    assertEquals("x", next("complete").value("result"));
    assertEquals(Set.of("token", "action"), next("complete").asMap().keySet());
  }

  /** Queues a lease for the execution {@code job@time}, with further JSON fields. */
  private void offer(String job, int time, String fields) {
    String lease =
        """
        {"leases":[{"token":"%s@%d","job_id":"%1$s","handler":"h","execution_id":"%1$s@%2$d","attempt":1%s}]}
        """
            .formatted(job, time, fields);
    pollResponses.add(ScriptedNode.response(200, lease));
  }

  private Worker startHanging(Semaphore finish) throws Exception {
    return builder()
        .concurrency(1)
        .stopTimeout(Duration.ofMillis(1))
        .handle("h", _ -> finish.acquireUninterruptibly())
        .start();
  }

  @Test
  @Tag("extended")
  void abandonedHandlersAreBoundedAndReturnTheirSlotsOnce() throws Exception {
    Semaphore finish = new Semaphore(0);
    IntStream.range(0, 12).forEach(i -> offer("job" + i, 0, SHORT_TIMEOUT));
    worker = startHanging(finish);
    while (!worker.isExhausted()) {
      next("heartbeat");
    }
    assertEquals(12, worker.abandonedHandlers().size());
    assertEquals(12, polls.size());
    polls.clear();
    finish.release(12);
    while (!worker.abandonedHandlers().isEmpty()) {
      reports.poll(10, TimeUnit.MILLISECONDS);
    }
    assertEquals(0, worker.running());
    assertEquals(1L, polls.take().value("max"));
  }

  @Test
  void aRecurringJobThatAlwaysHangsGetsThreeHandlers() throws Exception {
    Semaphore finish = new Semaphore(0);
    IntStream.range(0, 4).forEach(i -> offer("cron", i, SHORT_TIMEOUT));
    worker = startHanging(finish);
    assertEquals("cron@3", next("release").value("token"));
    assertEquals(3, worker.running());
    finish.release(3);
  }

  @Test
  void runningHandlersOfAHangingJobCountTowardItsLimitAndPollsLookPastItsBacklog()
      throws Exception {
    Semaphore finish = new Semaphore(0);
    offer("cron", 0, SHORT_TIMEOUT);
    offer("cron", 1, SHORT_TIMEOUT);
    worker =
        builder()
            .concurrency(2)
            .stopTimeout(Duration.ofMillis(1))
            .handle("h", _ -> finish.acquireUninterruptibly())
            .start();
    while (worker.abandonedHandlers().size() < 2) {
      next("heartbeat");
    }
    offer("cron", 2, "");
    while (worker.running() < 3) {
      next("heartbeat");
    }
    offer("cron", 3, "");
    assertEquals("cron@3", next("release").value("token"));
    assertEquals(3, worker.running());
    offer("cron", 4, "");
    offer("cron", 5, "");
    while (polls.take().integer("max").orElseThrow() <= 2) {
      assertEquals(3, worker.running());
    }
    finish.release(3);
  }

  @Test
  void committedWorkIsReportedAtItsTimeoutWhileTheHandlerStillRuns() throws Exception {
    Semaphore finish = new Semaphore(0);
    offer("job", 0, SHORT_TIMEOUT);
    WorkHandler handler =
        job -> {
          job.completeIfStopped(true);
          finish.acquireUninterruptibly();
          job.throwIfStopped();
        };
    worker = builder().stopTimeout(Duration.ofHours(1)).handle("h", handler).start();
    next("complete");
    finish.release();
    close();
    assertTrue(reports.stream().allMatch(report -> "heartbeat".equals(report.value("action"))));
  }

  @Test
  void aHandlerThatRestoresItsInterruptFlagIsReturnedIfTheServerAllowsIt() throws Exception {
    CountDownLatch started = new CountDownLatch(3);
    offer("free", 0, ",\"shutdown_returns\":1");
    offer("used", 0, ",\"shutdown_returns\":0");
    offer("old", 0, "");
    WorkHandler handler =
        job -> {
          List<Long> pages = new ArrayList<>(List.of(1L));
          Runnable save = job.prepareCheckpoint(pages);
          pages.add(2L);
          save.run();
          job.prepareCheckpoint("never committed");
          started.countDown();
          assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
          Thread.currentThread().interrupt();
        };
    worker = builder().shutdownTimeout(Duration.ZERO).handle("h", handler).start();
    started.await();
    close();
    for (int i = 0; i < 3; i++) {
      JsonObject report = next("fail");
      assertEquals("free@0".equals(report.value("token")) ? true : null, report.value("shutdown"));
      assertEquals(List.of(1L), report.value("checkpoint"));
    }
  }

  @Test
  void reportsAnErrorAsAFailure() throws Exception {
    pollResponses.add(leases("a"));
    worker =
        builder()
            .handle(
                "h",
                _ -> {
                  throw new StackOverflowError();
                })
            .start();
    String error = next("fail").string("error").orElseThrow();
    assertTrue(error.startsWith("java.lang.StackOverflowError at "), error);
  }

  @Test
  void releasesALeaseThatArrivesWhileItCloses() throws Exception {
    AtomicBoolean ran = new AtomicBoolean();
    worker = builder().handle("h", _ -> ran.set(true)).start();
    JsonObject open = polls.take();
    CompletableFuture<Void> closed = CompletableFuture.runAsync(worker::close);
    assertEquals(open.value("request_id"), polls.take().value("request_id"));
    pollResponses.addAll(List.of(leases("late"), leases()));
    closed.get();
    assertEquals("sdbl_late", next("release").value("token"));
    assertFalse(ran.get());
  }

  @Test
  @Tag("extended")
  void keepsPollingAfterARejectionAndExposesIt() throws Exception {
    CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    pollResponses.add(ScriptedNode.response(403, "{\"detail\":\"the key lacks the scope\"}"));
    worker = builder().handle("h", _ -> {}).onPollFailure(failure::complete).start();
    assertEquals("403: the key lacks the scope", failure.get().getMessage());
    assertTrue(worker.pollFailure().isPresent());
    pollResponses.add(leases("a"));
    next("complete");
    assertTrue(worker.pollFailure().isEmpty());
  }

  @Test
  void repeatsAPollThatOutlastsItsFirstRepeatAtShutdown() throws Exception {
    worker = builder().handle("h", _ -> {}).start();
    Object id = polls.take().value("request_id");
    isClosing = true;
    Thread closing = new Thread(worker::close);
    closing.start();
    assertEquals(id, polls.take().value("request_id"));
    assertEquals(id, polls.take().value("request_id"));
    pollResponses.add(leases());
    closing.join();
  }

  @Test
  void keepsTheResultIfAServerRejectsTheLog() throws Exception {
    result = report -> report.value("log") == null ? OK : "{\"status\":400}";
    offer("a", 0, ",\"max_log_bytes\":16384");
    worker =
        builder()
            .handle(
                "h",
                job -> {
                  job.log("line");
                  job.result("x");
                })
            .start();
    assertEquals("line", next("complete").value("log"));
    assertEquals(Set.of("token", "action", "result"), next("complete").asMap().keySet());
  }

  @Test
  void repeatsTheReportOfAStepAndReturnsTheStoredValue() throws Exception {
    AtomicBoolean isFull = new AtomicBoolean(true);
    result =
        report ->
            "step".equals(report.value("action")) && isFull.getAndSet(false)
                ? "{\"status\":507}"
                : "{\"status\":200,\"result\":\"stored\"}";
    offer("a", 0, ",\"steps\":[]");
    worker =
        builder().handle("h", job -> job.result(job.step("a", String.class, () -> "new"))).start();
    assertEquals(next("step"), next("step"));
    assertEquals("stored", next("complete").value("result"));
  }
}
