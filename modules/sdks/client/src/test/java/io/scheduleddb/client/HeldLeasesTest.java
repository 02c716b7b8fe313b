package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScriptedNode.Request;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests when a worker with default settings starts the leases that it holds. The node has a backlog
 * until a poll asks for leases ahead. That poll gets the jobs "first" and "held".
 */
@Timeout(30)
class HeldLeasesTest {
  private static final String PREFETCH = "scheduled-db-prefetch";

  private final AtomicInteger jobs = new AtomicInteger();
  private final AtomicBoolean hasLeasedAhead = new AtomicBoolean();
  private final Set<String> started = ConcurrentHashMap.newKeySet();
  private final List<String> reportsOfHeld = new CopyOnWriteArrayList<>();
  private final CompletableFuture<List<String>> reportsAtNextPoll = new CompletableFuture<>();
  private final BlockingQueue<Request> emptyPolls = new LinkedBlockingQueue<>();
  private volatile Duration pollDelay = Duration.ZERO;
  private volatile Duration reportDelay = Duration.ZERO;
  private ScriptedNode node;
  private Worker worker;

  @AfterEach
  void stop() throws Exception {
    worker.close();
    node.close();
  }

  private Worker.Builder builder() throws Exception {
    node = new ScriptedNode(this::respond);
    return ScheduledDbClient.builder(node.url()).build().worker("q").concurrency(1);
  }

  private void record(JobContext job) {
    started.add(job.jobId());
  }

  private static void delay(Duration time) {
    new CompletableFuture<>().completeOnTimeout(time, time.toNanos(), TimeUnit.NANOSECONDS).join();
  }

  private String respond(Request request) {
    if (request.line().startsWith("POST /leases/batch ")) {
      return ScriptedNode.response(
          200,
          JsonObject.parse(request.body()).objects("reports").stream()
              .map(this::resultOf)
              .collect(Collectors.joining(",", "{\"results\":[", "]}")));
    }
    if (hasLeasedAhead.get()) {
      reportsAtNextPoll.complete(List.copyOf(reportsOfHeld));
      emptyPolls.add(request);
      return leases();
    }
    if (!request.headers().containsKey(PREFETCH)) {
      return leases("job" + jobs.incrementAndGet());
    }
    hasLeasedAhead.set(true);
    delay(pollDelay);
    return leases("first", "held");
  }

  private String resultOf(JsonObject report) {
    if ("sdbl_held".equals(report.value("token"))) {
      delay(reportDelay);
      reportsOfHeld.add(report.string("action").orElseThrow());
    }
    return "{\"status\":200}";
  }

  private static String lease(String id) {
    return """
    {"token":"sdbl_%s","job_id":"%1$s","handler":"h","execution_id":"%1$s@0","attempt":1}\
    """
        .formatted(id);
  }

  private static String leases(String... ids) {
    return ScriptedNode.response(
        200,
        Stream.of(ids)
            .map(HeldLeasesTest::lease)
            .collect(Collectors.joining(",", "{\"leases\":[", "]}")));
  }

  private void assertReleasedBeforeTheNextPoll() throws Exception {
    assertEquals(List.of("release"), reportsAtNextPoll.get());
    assertTrue(started.contains("first"));
    assertFalse(started.contains("held"));
  }

  @Test
  @Tag("extended")
  void theLeasesOfASlowPollAreReleased() throws Exception {
    pollDelay = Duration.ofMillis(760);
    worker = builder().handle("h", this::record).start();
    assertReleasedBeforeTheNextPoll();
  }

  @Test
  void aLeaseIsReleasedIfItsThreadStartsLate() throws Exception {
    // With this many slots, each handler gets a new thread.
    ThreadFactory threads =
        task -> {
          Duration lateness = Duration.ofMillis(started.contains("first") ? 110 : 0);
          return new Thread(() -> {
            delay(lateness);
            task.run();
          });
        };
    worker =
        builder()
            .concurrency(10_000)
            .threadFactory(threads)
            .handle("h", HandlerOptions.none().withConcurrency(1), this::record)
            .start();
    assertReleasedBeforeTheNextPoll();
  }

  @Test
  void noPollOvertakesASlowReleaseAndAHeldLeaseGetsNoHeartbeat() throws Exception {
    reportDelay = Duration.ofMillis(150);
    WorkHandler handler =
        job -> {
          record(job);
          delay(Duration.ofMillis(job.jobId().equals("first") ? 110 : 0));
        };
    worker = builder().heartbeatInterval(Duration.ofMillis(1)).handle("h", handler).start();
    assertReleasedBeforeTheNextPoll();
  }

  @Test
  void onlyAPollThatWaitsBrieflyLeasesAhead() throws Exception {
    worker = builder().handle("h", this::record).start();
    emptyPolls.take();
    Request idle = emptyPolls.take();
    assertEquals("PT4S", JsonObject.parse(idle.body()).value("wait"));
    assertEquals(
        Set.of("PT0.5S"),
        node.requests().stream()
            .filter(request -> request.headers().containsKey(PREFETCH))
            .map(request -> JsonObject.parse(request.body()).value("wait"))
            .collect(Collectors.toSet()));
  }
}
