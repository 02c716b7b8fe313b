package io.scheduleddb.outbox;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps a sender from flooding a cluster that has no room for its rows. Thread-safe.
 *
 * <p>After a refusal, a round has one row, and each round that succeeds doubles that. A slow round
 * reduces it too, because the client hides the refusals of {@code create_rate} by retrying them.
 */
final class SendBackoff {
  static final int MAX_ROUND_ROWS = 500;

  private static final int MAX_REFUSED_ROWS = 50_000;
  private static final Duration SLOW_ROUND = Duration.ofSeconds(3);

  /** The {@linkplain OutboxRow#version versions} that were refused since there was last room. */
  private final Set<Long> refused = new HashSet<>();

  private int roundRows = MAX_ROUND_ROWS;

  /** Returns how many rows the next round may have, without cancellations. */
  synchronized int roundRows() {
    return roundRows;
  }

  /** Returns whether a row is likely to need room. Only an attempt shows if a replacement does. */
  synchronized boolean needsRoom(OutboxRow row) {
    return !row.cancels()
        && (!row.replaces()
            || refused.contains(row.version())
            || refused.size() >= MAX_REFUSED_ROWS);
  }

  synchronized void onRefusal(OutboxRow row) {
    roundRows = 1;
    if (refused.size() < MAX_REFUSED_ROWS) {
      refused.add(row.version());
    }
  }

  /** Records a round without a refusal, which had this many rows besides cancellations. */
  synchronized void onRound(int rows, Duration elapsed) {
    roundRows =
        rows > 0 && elapsed.compareTo(SLOW_ROUND) > 0
            ? Math.max(1, rows / 2)
            : Math.min(MAX_ROUND_ROWS, roundRows + rows);
  }

  /** Records a pass without a failure. */
  synchronized void onSuccess() {
    refused.clear();
  }
}
