package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.Event;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Transfers leadership from a node that slows or stops a healthy majority. Raft replaces only a
/// leader that is silent. Not thread-safe.
public final class SickLeaderWatch {
  /// The transfer needs a reason in this many of the last 32 looks, which are half a second apart.
  /// A slow disk catches up between entries, and a single slow sync is no reason.
  private static final int MIN_SICK_LOOKS = 8;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

  /// The successor may do no better, so the pause between transfers doubles up to this.
  private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

  private final Supplier<@Nullable String> reason;
  private final Runnable transfer;
  private final LongSupplier nanoTime;
  private int sickLooks;
  private long pauseNanos;
  private long lastTransferNanos;

  /// @param reason supplies why this node shouldn't lead, or null
  /// @param transfer starts a transfer, without blocking
  public SickLeaderWatch(
      Supplier<@Nullable String> reason, Runnable transfer, LongSupplier nanoTime) {
    this.reason = reason;
    this.transfer = transfer;
    this.nanoTime = nanoTime;
    lastTransferNanos = nanoTime.getAsLong();
  }

  public void look() {
    String why = reason.get();
    sickLooks = (sickLooks << 1) | (why == null ? 0 : 1);
    long sinceTransfer = nanoTime.getAsLong() - lastTransferNanos;
    if (why == null || Integer.bitCount(sickLooks) < MIN_SICK_LOOKS || sinceTransfer < pauseNanos) {
      return;
    }
    boolean isNewFault = sinceTransfer > 2 * MAX_PAUSE.toNanos();
    pauseNanos =
        Math.clamp(isNewFault ? 0 : 2 * pauseNanos, FIRST_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    lastTransferNanos += sinceTransfer;
    sickLooks = 0;
    Event.of("leader-giving-way")
        .with("reason", why)
        .warn("this node is transferring leadership, because the others can do better without it");
    transfer.run();
  }
}
