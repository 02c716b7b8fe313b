package io.scheduleddb.api.lease;

import io.scheduleddb.api.job.Queue;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides how many leases the workers of a queue may take. The state machine enforces the result,
/// and every node consults it before it logs a request.
///
/// @param blocked whether the queue or all deliveries are paused
/// @param room how many more leases the concurrency limits of the queue and its namespace allow
/// @param heldUntil the end of the queue's hold, or null
/// @param queueRate null if the queue has no rate limit
/// @param namespaceRate null if its namespace has none
public record LeaseLimits(
    boolean blocked,
    int room,
    @Nullable Instant heldUntil,
    @Nullable Pace queueRate,
    @Nullable Pace namespaceRate) {

  /// A rate limit, enforced with the generic cell rate algorithm. Leases are taken in batches, so a
  /// high rate allows a small burst. The spacing is widened to make up for the burst, so that no
  /// period has more than `rate.starts()` leases.
  ///
  /// @param nextMicros the theoretical time of the next lease, in microseconds since the epoch
  public record Pace(Queue.Rate rate, long nextMicros) {
    private static final long BURST_MILLIS = 20;
    private static final long MICROS = 1_000;

    private long burst() {
      long share = rate.starts() * BURST_MILLIS / Math.max(1, rate.period().toMillis());
      return Math.clamp(share, 1, Math.clamp(rate.starts() / 2, 1, LeaseRequest.MAX_LEASES));
    }

    private long gapMicros() {
      return Math.ceilDiv(rate.period().toMillis() * MICROS, rate.starts() - burst() + 1);
    }

    private int allowed(Instant now) {
      long ahead = Math.max(0, nextMicros - now.toEpochMilli() * MICROS);
      return (int) Math.max(0, burst() - Math.ceilDiv(ahead, gapMicros()));
    }

    private Instant opensAt() {
      return Instant.ofEpochMilli(Math.ceilDiv(nextMicros - (burst() - 1) * gapMicros(), MICROS));
    }

    /// Returns the value of `nextMicros` after `count` leases at `now`.
    public long after(int count, Instant now) {
      return Math.max(nextMicros, now.toEpochMilli() * MICROS) + count * gapMicros();
    }
  }

  /// Returns how many leases may begin at `now`.
  public int allowed(Instant now) {
    if (blocked || (heldUntil != null && now.isBefore(heldUntil))) {
      return 0;
    }
    return paces().mapToInt(pace -> pace.allowed(now)).reduce(room, Math::min);
  }

  /// Returns when a hold or rate limit next allows a lease. Returns null if there is none, or if
  /// time alone won't help.
  public @Nullable Instant opensAt() {
    return blocked || room == 0
        ? null
        : Stream.concat(Stream.ofNullable(heldUntil), paces().map(Pace::opensAt))
            .max(Comparator.naturalOrder())
            .orElse(null);
  }

  private Stream<Pace> paces() {
    return Stream.concat(Stream.ofNullable(queueRate), Stream.ofNullable(namespaceRate));
  }
}
