package io.scheduleddb.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time limit of a wait for a result. Requests get a little longer, to read the final state. */
final class ResultDeadline {
  private static final long GRACE_MS = 750;

  /** Lets even a wait of zero read a finished job. */
  private static final long LEAST_TOTAL_MS = 2000;

  private final long startNanos = System.nanoTime();
  private final long limitMs;
  private final long requestLimitMs;

  ResultDeadline(Duration timeout, Duration requestLimit) {
    limitMs = Math.max(0, TimeUnit.MILLISECONDS.convert(timeout));
    requestLimitMs = requestLimit.toMillis();
  }

  long leftMs() {
    return Math.max(0, limitMs - elapsedMs());
  }

  /** Returns the time limit for a request that starts now. */
  Duration forRequest() {
    long leftMs = Math.max(limitMs, LEAST_TOTAL_MS - GRACE_MS) - elapsedMs();
    return Duration.ofMillis(Math.max(1, Math.min(leftMs, requestLimitMs - GRACE_MS) + GRACE_MS));
  }

  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }
}
