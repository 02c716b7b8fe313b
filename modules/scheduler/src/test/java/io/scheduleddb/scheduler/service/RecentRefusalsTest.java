package io.scheduleddb.scheduler.service;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class RecentRefusalsTest {
  private static final NamespaceName BILLING = new NamespaceName("billing");

  private Instant now = Instant.parse("2026-06-01T12:00:00Z");
  private final RecentRefusals refusals = new RecentRefusals(() -> now);

  private void refuse(Duration retryAfter) {
    refusals.note(
        BILLING,
        new CompletionException(
            new ProblemException(Problem.limited("max_jobs is 1", retryAfter))));
  }

  @Test
  void anImmediateRetryIsRefusedFromTheCache() {
    refuse(Duration.ofMillis(50));
    assertThrows(ProblemException.class, () -> refusals.check(BILLING));
    assertDoesNotThrow(() -> refusals.check(NamespaceName.DEFAULT));
    now = now.plusMillis(50);
    assertDoesNotThrow(() -> refusals.check(BILLING));
  }

  @Test
  void aCachedRefusalExpiresQuickly() {
    refuse(Duration.ofMinutes(1));
    now = now.plusMillis(200);
    assertDoesNotThrow(() -> refusals.check(BILLING));
  }

  @Test
  void aRefusalForSizeIsNotCached() {
    Problem full = Problem.limited(Problem.Code.MAX_BYTES_REACHED, "full", Duration.ofMinutes(1));
    refusals.note(BILLING, new ProblemException(full));
    assertDoesNotThrow(() -> refusals.check(BILLING));
  }

  @Test
  void otherRefusalsAreNotCached() {
    refusals.note(BILLING, new ProblemException(Problem.of(Problem.Kind.CONFLICT, "exists")));
    assertDoesNotThrow(() -> refusals.check(BILLING));
  }
}
