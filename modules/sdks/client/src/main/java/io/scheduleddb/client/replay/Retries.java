package io.scheduleddb.client.replay;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The options of {@code tryStep}. */
public record Retries(int attempts, Duration backoff) {
  private static final int MAX_ATTEMPTS = 100;
  private static final Duration MAX_DOUBLED = Duration.ofHours(1);

  /** The same limit as for the retries of a job. */
  private static final Duration MAX_DELAY = Duration.ofDays(30);

  void check(String name, PassState pass) {
    if (attempts < 1 || attempts > MAX_ATTEMPTS) {
      throw pass.reject(
          "tryStep(\"%s\") has %d attempts; expected 1 to %d", name, attempts, MAX_ATTEMPTS);
    }
    if (backoff.isNegative() || backoff.compareTo(MAX_DELAY) > 0) {
      throw pass.reject(
          "tryStep(\"%s\") has the backoff %s; expected 0 to %d days",
          name, backoff, MAX_DELAY.toDays());
    }
  }

  /**
   * Returns the delay after a failed try, or null after the last. The backoff doubles up to an
   * hour, but is never shortened.
   */
  @Nullable Duration delayAfter(int number, Optional<Duration> requested) {
    if (number >= attempts) {
      return null;
    }
    Duration doubled = backoff.multipliedBy(1L << Math.min(number - 1, 30));
    Duration delay =
        requested.orElse(
            Collections.max(List.of(backoff, Collections.min(List.of(doubled, MAX_DOUBLED)))));
    return Collections.min(List.of(delay, MAX_DELAY))
        .plusNanos(999_999)
        .truncatedTo(ChronoUnit.MILLIS);
  }
}
