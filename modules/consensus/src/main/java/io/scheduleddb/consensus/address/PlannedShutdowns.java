package io.scheduleddb.consensus.address;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Tracks the members that have announced a graceful shutdown. For a while afterward, a failure to
/// reach such a member isn't logged as a warning. This class affects only logging. Thread-safe.
public final class PlannedShutdowns {
  /// How long a member is expected to be unreachable after its shutdown. This is long enough to
  /// reschedule a pod and pull its image.
  static final Duration MAX_ABSENCE = Duration.ofMinutes(3);

  /// How long warnings stay suppressed after a member has restarted. The member needs time to
  /// reconnect, and Ratis logs some failures seconds late.
  static final Duration RECONNECTION = Duration.ofSeconds(15);

  private final LongSupplier nanoTime;
  private final Map<String, Long> deadlineNanos = new ConcurrentHashMap<>();

  /// @param nanoTime a monotonic clock
  public PlannedShutdowns(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Records that the member with this peer id is shutting down.
  public void stopping(String peer) {
    long now = nanoTime.getAsLong();
    deadlineNanos.values().removeIf(deadline -> deadline - now <= 0);
    deadlineNanos.put(peer, now + MAX_ABSENCE.toNanos());
  }

  /// Records that the member has started again.
  public void started(String peer) {
    long now = nanoTime.getAsLong();
    deadlineNanos.computeIfPresent(
        peer, (_, deadline) -> now + Math.min(deadline - now, RECONNECTION.toNanos()));
  }

  /// Returns whether the member is expected to be unreachable.
  public boolean includes(String peer) {
    Long deadline = deadlineNanos.get(peer);
    return deadline != null && deadline - nanoTime.getAsLong() > 0;
  }

  /// Returns whether `text` contains the peer id of a member that is expected to be unreachable.
  public boolean isMentionedIn(String text) {
    return deadlineNanos.keySet().stream().anyMatch(peer -> text.contains(peer) && includes(peer));
  }
}
