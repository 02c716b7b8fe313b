package io.scheduleddb.client.http;

import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Computes the pauses of one request. The URLs are tried in turn, with a pause after each round.
 */
final class Backoff {
  private static final long FIRST_PAUSE_MS = 50;
  private static final long LONGEST_PAUSE_MS = 2000;

  /** Each new connection may lead to another node, so this many attempts follow quickly. */
  private static final int QUICK_ATTEMPTS = 12;

  private static final long LONGEST_QUICK_PAUSE_MS = 250;

  /** A node asks for this whenever it is unavailable, which says nothing about the other nodes. */
  private static final long GENERAL_RETRY_AFTER_MS = 1000;

  private final int nodes;
  private final boolean mayBeQuick;
  private int failures;

  /** The shortest {@code Retry-After} of this round, after which some node can be retried. */
  private long retryAfterMs;

  Backoff(int nodes, RetryLimits limits) {
    this.nodes = nodes;
    // Quick retries would use up a small number of attempts before an election has ended.
    mayBeQuick = limits.maxAttempts() > QUICK_ATTEMPTS;
  }

  /** Returns the pause after a failed attempt, and after its response if it had one. */
  long pauseMs(@Nullable Received refusal) {
    failures++;
    long wanted = refusal == null ? 0 : refusal.retryAfterMs();
    if (refusal != null && refusal.isQuota()) {
      // A quota applies on all nodes, so back off instead of trying the next node immediately.
      retryAfterMs = 0;
      return withJitter(failures, LONGEST_PAUSE_MS, wanted);
    }
    if (refusal != null) {
      retryAfterMs = retryAfterMs == 0 ? wanted : Math.min(retryAfterMs, wanted);
    }
    if (failures % nodes != 0) {
      return 0;
    }
    long least = retryAfterMs;
    retryAfterMs = 0;
    boolean isLimited = least > GENERAL_RETRY_AFTER_MS || (refusal != null && refusal.isTooMany());
    return mayBeQuick && failures < QUICK_ATTEMPTS && !isLimited
        ? withJitter(failures / nodes, LONGEST_QUICK_PAUSE_MS, 0)
        : withJitter(failures / nodes, LONGEST_PAUSE_MS, least);
  }

  private static long withJitter(int round, long longestMs, long leastMs) {
    long half = Math.min(longestMs, FIRST_PAUSE_MS << Math.min(round, 10)) / 2;
    return Math.max(leastMs, half) + ThreadLocalRandom.current().nextLong(half + 1);
  }
}
