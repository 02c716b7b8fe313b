package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.LeaseService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A retry prefers another worker than the one that has just failed it, and never waits for one.
class RetryWorkerTest {
  private static final List<String> WORKERS = List.of("w1", "w2", "w3");

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private LeaseService leases;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    leases = simulation.scheduler().services().leases();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static LeaseRequest poll(@Nullable String worker, String handler, int prefetch) {
    return new LeaseRequest("work", List.of(handler), worker, 1, null, prefetch);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("seeds", 10));
  }

  /// Random workers begin to wait, in any order, before or after each retry is queued. The one that
  /// has failed it then looks for work before the others do.
  @ParameterizedTest
  @MethodSource("seeds")
  void aRetryReturnsToItsWorkerOnlyIfNoOtherIsWaiting(int seed) {
    Random random = new Random(new Random(seed).nextLong());
    for (int job = 0; job < 15; job++) {
      workers.enqueue("job-" + job);
      String failed = WORKERS.get(random.nextInt(WORKERS.size()));
      GrantedLease lease = workers.poll(poll(failed, "run", 0)).getFirst();
      for (int attempt = 2; attempt <= 3; attempt++) {
        workers.report(lease, LeaseFixture.FAIL);
        Map.Entry<String, GrantedLease> retry = retry(failed, random);
        failed = retry.getKey();
        lease = retry.getValue();
        assertEquals(attempt, lease.attempt());
      }
      workers.report(lease, LeaseFixture.COMPLETE);
    }
  }

  private Map.Entry<String, GrantedLease> retry(String failed, Random random) {
    List<String> order = new ArrayList<>(WORKERS);
    Collections.shuffle(order, random);
    Map<String, StandbyPoll> waiting = new LinkedHashMap<>();
    boolean hasOther = false;
    int early = random.nextInt(order.size() + 1);
    for (String worker : order) {
      if (waiting.size() == early) {
        workers.advance(10);
      }
      String handler = random.nextInt(4) == 0 ? "unrelated" : "run";
      boolean isOpen = random.nextInt(4) > 0;
      waiting.put(worker, leases.standBy(poll(worker, handler, random.nextInt(3)), () -> isOpen));
      hasOther |= isOpen && handler.equals("run") && !worker.equals(failed);
    }
    workers.advance(early == order.size() ? 10 : 0);

    Map<String, GrantedLease> granted = new LinkedHashMap<>();
    LeaseRequest own = poll(failed, "run", random.nextInt(3));
    if (leases.hasWork(own, Consistency.LOCAL)) {
      assertEquals(hasOther ? null : "run", leases.passOnRetry(own));
      simulation.askServices(_ -> leases.take(own)).forEach(each -> granted.put(failed, each));
    }
    waiting.forEach((worker, poll) -> {
      if (!poll.withdraw()) {
        poll.leases().forEach(each -> granted.put(worker, each));
      }
      poll.close();
    });
    assertEquals(1, granted.size());
    assertEquals(!hasOther, granted.containsKey(failed));
    return granted.entrySet().iterator().next();
  }

  @Test
  void aRetryAfterAnExpiredLeaseGoesToAnotherWorker() {
    workers.enqueue("job");
    workers.poll(poll("w1", "run", 0));
    try (StandbyPoll hung = leases.standBy(poll("w1", "run", 0), () -> true);
        StandbyPoll other = leases.standBy(poll("w2", "run", 0), () -> true)) {
      workers.advance(75);
      assertTrue(hung.withdraw());
      assertFalse(other.withdraw());
      assertEquals(2, other.leases().getFirst().attempt());
    }
  }

  @Test
  void aFirstAttemptIsNeverPassedOn() {
    workers.enqueue("retried");
    workers.report(workers.take(), LeaseFixture.FAIL);
    workers.enqueue("new");
    workers.advance(10);
    try (StandbyPoll other = leases.standBy(poll("w2", "run", 0), () -> true)) {
      assertNull(leases.passOnRetry(poll("w1", "run", 0)));
      assertTrue(other.withdraw());
    }
  }

  @Test
  void workersWithoutANameAreAllAlike() {
    workers.enqueue("job");
    workers.report(workers.poll(poll(null, "run", 0)).getFirst(), LeaseFixture.FAIL);
    try (StandbyPoll unnamed = leases.standBy(poll(null, "run", 0), () -> true)) {
      workers.advance(10);
      assertFalse(unnamed.withdraw());
    }
  }
}
