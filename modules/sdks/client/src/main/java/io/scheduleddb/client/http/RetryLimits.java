package io.scheduleddb.client.http;

import java.time.Duration;

/**
 * Limits the retries of a request, in addition to its time limit.
 *
 * @param maxPause the longest wait before a retry. If a longer wait is needed, the request ends
 * @param retriesWithoutResponse whether to retry after a connection error or a timeout
 */
public record RetryLimits(int maxAttempts, Duration maxPause, boolean retriesWithoutResponse) {
  /** Retries until the time limit passes. */
  public static final RetryLimits NONE =
      new RetryLimits(Integer.MAX_VALUE, Duration.ofMillis(Long.MAX_VALUE), true);

  boolean allowAnother(int attempts, long pauseMs) {
    return attempts < maxAttempts && pauseMs <= maxPause.toMillis();
  }
}
