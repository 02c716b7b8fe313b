package io.scheduleddb.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private static final RandomGenerator LEAST = () -> 0;

  private static Attempt.Result refused(@Nullable Duration retryAfter) {
    return new Attempt.Result(
        Instant.EPOCH, Instant.EPOCH, 503, null, ErrorType.HTTP_ERROR, null, retryAfter);
  }

  /// Returns the time from the first attempt to the last, if the attempts take no time.
  private static Duration span(RetryPolicy policy, RandomGenerator random) {
    Backoff backoff = new Backoff(random);
    Duration span = Duration.ZERO;
    for (int attempt = 1; attempt < policy.maxAttempts(); attempt++) {
      span = span.plus(backoff.after(policy, attempt, refused(null)));
    }
    return span;
  }

  @Test
  void theLongRunningPolicyAlwaysLastsMoreThanADay() {
    Duration day = Duration.ofDays(1);
    assertTrue(span(RetryPolicy.DEFAULT, LEAST).compareTo(day) > 0);
    for (long seed = 0; seed < 10_000; seed++) {
      Duration span = span(RetryPolicy.DEFAULT, new Random(seed));
      assertTrue(span.compareTo(day) > 0 && span.compareTo(day.multipliedBy(4)) < 0, "" + seed);
    }
  }

  @Test
  void jitterLeavesHalfOfEveryPolicy() {
    assertEquals(Duration.ofMillis(7_500), span(RetryPolicy.FORMER_SHORT, LEAST));
  }

  @Test
  void retryAfterIsCappedAtAnHourOrTheMaxBackoff() {
    Backoff backoff = new Backoff(LEAST);
    Attempt.Result later = refused(Duration.ofDays(9));
    assertEquals(Duration.ofHours(1), backoff.after(RetryPolicy.FORMER_SHORT, 1, later));
    assertEquals(Duration.ofDays(1), backoff.after(RetryPolicy.DEFAULT, 1, later));
  }
}
