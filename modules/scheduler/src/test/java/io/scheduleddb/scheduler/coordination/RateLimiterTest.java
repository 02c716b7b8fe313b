package io.scheduleddb.scheduler.coordination;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two calls start together, but the first takes five seconds to connect, and so arrives last.
class RateLimiterTest {
  private static final Queue.Rate RATE = new Queue.Rate(2, Duration.ofSeconds(10));

  private final RateLimiter limiter = new RateLimiter();

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  private static SlotEntry entry(int job) {
    return new SlotEntry(0, at(0), job, at(0), 1);
  }

  @BeforeEach
  void startTwoCalls() {
    for (int job = 1; job <= 2; job++) {
      limiter.started("mail", entry(job), limiter.start("mail", RATE, entry(job), at(0)));
    }
    limiter.sent(entry(2), at(0));
    limiter.sent(entry(1), at(5));
  }

  @Test
  void noCallOvertakesOneThatWaits() {
    assertTrue(limiter.start("mail", RATE, entry(3), at(11)).isAfter(at(15)));
    assertTrue(limiter.start("mail", RATE, entry(4), at(11)).isAfter(at(15)));
  }

  @Test
  void remembersTheSlowCallWhenAnotherQueueBegins() {
    var _ = limiter.start("other", RATE, entry(9), at(11));
    assertTrue(limiter.start("mail", RATE, entry(3), at(11)).isAfter(at(15)));
  }
}
