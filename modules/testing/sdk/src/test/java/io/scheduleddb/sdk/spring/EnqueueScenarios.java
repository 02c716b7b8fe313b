package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Task;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Checks the features that must be the same with and without the outbox.
abstract class EnqueueScenarios extends TryStepScenarios {
  private static final Task<String, Void> PLAIN = Task.of("plain", String.class);

  EnqueueScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  private <T> T inRequest(Supplier<T> work) {
    return StarterSuite.inView(context, () -> inTransaction(work));
  }

  @Test
  void theHandleOfADuplicateStandsForTheHolderOfTheKey() throws Exception {
    ledger.define("first", job -> ledger.add(job.payload(String.class)));

    var first =
        inRequest(() ->
            jobs.enqueue(PLAIN, "a", NewJob.in(Duration.ofMinutes(1)).id("first").uniqueKey("k")));
    var second = inRequest(() -> jobs.enqueue(PLAIN, "b", NewJob.now().uniqueKey("k")));
    node.advance(Duration.ofMinutes(1));

    assertFalse(first.isDuplicate());
    assertTrue(second.isDuplicate());
    assertEquals("first", second.id());
    second.result(Duration.ZERO);
    assertEquals(List.of("a"), entries());
  }

  @Test
  void theIdOfADuplicateCancelsTheHolderOfTheKey() {
    NewJob job = PLAIN.job("a", NewJob.in(Duration.ofHours(1)).uniqueKey("k"));
    String holder = jobs.create(job);
    assertEquals(holder, jobs.create(job));

    jobs.cancel(inRequest(() -> jobs.create(job)));

    assertEquals(JobStatus.CANCELLED, node.client().jobs().get(holder).status());
  }

  @Test
  void aRefusalOutsideATransactionIsThrown() {
    jobs.create(PLAIN.job("a", NewJob.in(Duration.ofHours(1)).id("taken")));
    NewJob other = PLAIN.job("b", NewJob.in(Duration.ofHours(1)).id("taken"));
    assertEquals(409, assertThrows(ApiException.class, () -> jobs.create(other)).status());
  }

  @Test
  void aRateLimitInsideAFutureHoldsTheQueue() {
    var limit = JobFailedException.rateLimited(Duration.ofNanos(300_000_000_001L), "slow down");
    submit("limited", job("plain"), _ -> CompletableFuture.failedFuture(limit).join());
    node.advance(Duration.ofSeconds(1));
    assertTrue(node.client().queues().get(jobs.queue()).heldUntil().isPresent());
  }

  @Test
  void aDebouncedJobRunsAtItsMaximumDelayWithTheLastPayload() throws Exception {
    Instant start = node.now();
    ledger.define(
        "digest",
        job -> ledger.add(job.payload() + " " + Duration.between(start, job.scheduledAt())));

    for (String payload : List.of("a", "b", "c")) {
      NewJob debounced =
          NewJob.debounced(Duration.ofMinutes(10), Duration.ofMinutes(25)).id("digest");
      inRequest(() -> jobs.replace(PLAIN.job(payload, debounced)));
      node.advance(Duration.ofMinutes(9));
    }

    assertEquals(List.of("c PT25M"), entries());
  }

  @Test
  void oneAdvanceRunsAChainOfJobsThatHandlersCreate() throws Exception {
    for (int i = 0; i < 5; i++) {
      NewJob next = NewJob.in(Duration.ofHours(1)).id("link" + (i + 1)).handler("transactional");
      ledger.define("link" + i, _ -> jobs.create(next));
    }
    Instant start = node.now();
    ledger.define(
        "link5", job -> ledger.add("after " + Duration.between(start, job.scheduledAt())));

    inRequest(() -> jobs.create(job("transactional").id("link0")));
    node.advance(Duration.ofDays(1));

    assertEquals(List.of("after PT5H"), entries());
  }
}
