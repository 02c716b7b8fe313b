package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs a Java worker that leases ahead against a real node. The leases of one poll share a fence.
@Timeout(120)
class PrefetchIT {
  private static final int JOBS = 80;
  private static final int PREFETCH = 8;

  @RegisterExtension
  static final ScheduledDbExtension NODE =
      ScheduledDbExtension.startingAt(Instant.parse("2027-03-01T00:00:00Z"));

  private final List<JobContext> started = new CopyOnWriteArrayList<>();
  private final CompletableFuture<JobContext> firstHeld = new CompletableFuture<>();

  private static void createBacklog(String name) {
    NODE.client()
        .jobs()
        .createAllOrNone(
            Stream.generate(() -> NewJob.in(Duration.ZERO).queue(name).handler(name))
                .limit(JOBS)
                .toList());
  }

  private static Worker.Builder builder() {
    return NODE.client().worker("q").concurrency(1).prefetch(PREFETCH);
  }

  private static long openLeases() {
    return NODE.client().leases().list().count();
  }

  /// Starts one slot on a backlog. `action` runs in the first job that was leased ahead.
  private Worker start(WorkHandler action) {
    createBacklog("q");
    WorkHandler handler =
        job -> {
          started.add(job);
          if (startedFromPollOf(job) == 2 && firstHeld.complete(job)) {
            action.handle(job);
          }
        };
    return NODE.startWorker(builder().shutdownTimeout(Duration.ZERO).handle("q", handler));
  }

  private long startedFromPollOf(JobContext job) {
    return started.stream().filter(each -> each.fence() == job.fence()).count();
  }

  private long largestPoll(String handler) {
    return Collections.max(
        started.stream()
            .filter(job -> job.handler().equals(handler))
            .collect(Collectors.groupingBy(JobContext::fence, Collectors.counting()))
            .values());
  }

  private void assertFirstAttempts(int count) {
    assertEquals(Collections.nCopies(count, 1), started.stream().map(JobContext::attempt).toList());
  }

  @Test
  void anInvalidValueIsRejected() {
    assertEquals(
        "prefetch is 101; expected an integer from 0 to 100",
        assertThrows(IllegalArgumentException.class, () -> builder().prefetch(101)).getMessage());
  }

  @Test
  void aWorkerLeasesAheadUnlessThatIsTurnedOff() {
    createBacklog("default");
    createBacklog("off");
    NODE.startWorker(
        NODE.client().worker("default").concurrency(1).handle("default", started::add));
    NODE.startWorker(
        NODE.client().worker("off").concurrency(1).prefetch(0).handle("off", started::add));
    NODE.advance(Duration.ofHours(1));
    assertFirstAttempts(2 * JOBS);
    assertTrue(largestPoll("default") > 1);
    assertEquals(1, largestPoll("off"));
  }

  @Test
  void queuesTakeTurnsAtLeasingAheadAndTheClockWaitsForThem() {
    createBacklog("q");
    createBacklog("other");
    NODE.startWorker(
        builder()
            .handle("q", started::add)
            .handle("other", HandlerOptions.none().withQueue("other"), started::add));
    NODE.advance(Duration.ofHours(1));
    assertFirstAttempts(2 * JOBS);
    for (long leases : List.of(largestPoll("q"), largestPoll("other"))) {
      assertTrue(leases > 1 && leases <= 1 + PREFETCH, leases + " leases");
    }
  }

  @Test
  @SuppressWarnings("ThreadPriorityCheck") // Yielding only makes a wrong overlap more likely.
  void heldLeasesObeyTheConcurrencyOfTheirHandler() {
    createBacklog("q");
    AtomicInteger running = new AtomicInteger();
    AtomicInteger mostRunning = new AtomicInteger();
    WorkHandler handler =
        job -> {
          mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
          started.add(job);
          Thread.yield();
          running.decrementAndGet();
        };
    NODE.startWorker(
        builder().concurrency(4).handle("q", HandlerOptions.none().withConcurrency(1), handler));
    NODE.advance(Duration.ofHours(1));
    assertFirstAttempts(JOBS);
    assertEquals(1, mostRunning.get());
    assertTrue(largestPoll("q") > 1);
  }

  @Test
  void leasesBehindASlowHandlerAreReleasedWithoutAnAttempt() throws Exception {
    start(_ -> Await.LONG.until("only this lease is open", () -> openLeases() == 1));
    Await.LONG.until("all jobs have started", () -> started.size() >= JOBS);
    assertFirstAttempts(JOBS);
    assertEquals(2, startedFromPollOf(firstHeld.get()));
  }

  @Test
  void noHeldLeaseStartsAfterARateLimit() throws Exception {
    start(_ -> {
      throw JobFailedException.rateLimited(Duration.ofHours(1), "429");
    });
    JobContext limited = firstHeld.get();
    Await.LONG.until("all leases have ended", () -> openLeases() == 0);
    assertEquals(limited, started.getLast());
  }

  @Test
  void closingReleasesTheHeldLeases() throws Exception {
    Worker worker = start(_ -> new CountDownLatch(1).await());
    JobContext running = firstHeld.get();
    worker.close();
    assertEquals(0, openLeases());
    assertEquals(running, started.getLast());
  }
}
