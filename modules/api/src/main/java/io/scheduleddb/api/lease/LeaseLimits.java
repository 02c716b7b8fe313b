package io.scheduleddb.api.lease;

import io.scheduleddb.api.job.Queue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides how many leases the workers of a queue may take. The state machine enforces the result,
/// and every node consults it before it logs a request.
///
/// @param blocked whether the queue or all deliveries are paused
/// @param room how many more leases the queue's concurrency limit allows
/// @param heldUntil the end of the queue's hold, or null
/// @param queueRate null if the queue has no rate limit
public record LeaseLimits(
    boolean blocked,
    int room,
    @Nullable Instant heldUntil,
    @Nullable Pace queueRate,
    Share namespace) {
  /// The quota of a namespace, as it applies to one of its queues. Free capacity goes to the queues
  /// at the front of the line, in equal parts.
  ///
  /// @param room how many more leases the concurrency limit allows
  /// @param rate null if there is no rate limit
  public record Share(String queue, int room, @Nullable Pace rate, List<QuotaWait> line) {
    /// Further queues join a line as the first ones leave it.
    private static final int MAX_LINE_QUEUES = 1_000;

    /// Returns how many leases all queues together may begin at `now`.
    public int free(Instant now) {
      return rate == null ? room : Math.min(room, rate.allowed(now));
    }

    /// Returns the queue's index in the line, or the length of the line if it isn't waiting.
    public int position() {
      int position = 0;
      while (position < line.size() && !line.get(position).queue().equals(queue)) {
        position++;
      }
      return position;
    }

    /// Returns how many leases this queue may begin at `now`.
    public int allowed(Instant now) {
      int free = free(now);
      int position = position();
      boolean isOffered = position < line.size() && line.get(position).offeredAt() != null;
      return position < free || isOffered
          ? Math.ceilDiv(free, Math.max(line.size(), position + 1))
          : 0;
    }
  }

  /// A rate limit, enforced with the generic cell rate algorithm. Leases are taken in batches, so a
  /// high rate allows a small burst. The spacing is widened to make up for the burst, so that no
  /// period has more than `rate.starts()` leases. A burst that the user has set comes in addition.
  ///
  /// @param nextMicros the theoretical time of the next lease, in microseconds since the epoch
  public record Pace(Queue.Rate rate, long nextMicros) {
    private static final long BURST_MILLIS = 20;
    private static final long MICROS = 1_000;

    private long burst() {
      if (rate.burst() > 0) {
        return rate.burst();
      }
      long share = rate.starts() * BURST_MILLIS / Math.max(1, rate.period().toMillis());
      return Math.clamp(share, 1, Math.clamp(rate.starts() / 2, 1, LeaseRequest.MAX_LEASES));
    }

    private long gapMicros() {
      return Math.ceilDiv(
          rate.period().toMillis() * MICROS,
          rate.burst() > 0 ? rate.starts() : rate.starts() - burst() + 1);
    }

    private int allowed(Instant now) {
      long ahead = Math.max(0, nextMicros - now.toEpochMilli() * MICROS);
      return (int) Math.max(0, burst() - Math.ceilDiv(ahead, gapMicros()));
    }

    /// Returns when the next start is allowed.
    public Instant opensAt() {
      return Instant.ofEpochMilli(Math.ceilDiv(nextMicros - (burst() - 1) * gapMicros(), MICROS));
    }

    /// Returns the value of `nextMicros` after `count` leases at `now`.
    public long after(int count, Instant now) {
      return Math.max(nextMicros, now.toEpochMilli() * MICROS) + count * gapMicros();
    }
  }

  /// Returns the limits of `queue` with the quota that was read for any queue of its namespace.
  public LeaseLimits within(Share quota, String queue) {
    return new LeaseLimits(
        blocked, room, heldUntil, queueRate, new Share(queue, quota.room, quota.rate, quota.line));
  }

  /// Returns whether neither the queue nor its namespace has a limit, a hold or a pause.
  public boolean isUnlimited() {
    return !blocked
        && room == Integer.MAX_VALUE
        && heldUntil == null
        && queueRate == null
        && namespace.room == Integer.MAX_VALUE
        && namespace.rate == null;
  }

  /// Returns how many leases may begin at `now`.
  public int allowed(Instant now) {
    return Math.min(allowedByQueue(now), namespace.allowed(now));
  }

  /// Returns whether a poll at `now` would add its queue to the line of its namespace.
  public boolean joinsLine(Instant now) {
    return namespace.allowed(now) == 0
        && allowedByQueue(now) > 0
        && namespace.position() == namespace.line.size()
        && namespace.line.size() < Share.MAX_LINE_QUEUES;
  }

  /// Like [#allowed], without the quota of the namespace.
  public int allowedByQueue(Instant now) {
    if (blocked || (heldUntil != null && now.isBefore(heldUntil))) {
      return 0;
    }
    return queueRate == null ? room : Math.min(room, queueRate.allowed(now));
  }

  /// Returns when the queue's hold and rate limit next allow a lease or, if they do now, when the
  /// rate limit of the namespace does. Returns null if time alone won't help.
  public @Nullable Instant opensAt(Instant now) {
    if (allowedByQueue(now) > 0) {
      return namespace.rate == null || namespace.room == 0 || namespace.free(now) > 0
          ? null
          : namespace.rate.opensAt();
    }
    return blocked || room == 0
        ? null
        : Stream.concat(
                Stream.ofNullable(heldUntil), Stream.ofNullable(queueRate).map(Pace::opensAt))
            .max(Comparator.naturalOrder())
            .orElse(null);
  }
}
