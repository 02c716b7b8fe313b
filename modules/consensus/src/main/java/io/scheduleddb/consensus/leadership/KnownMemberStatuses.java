package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.log.MemberStatus;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/// The members' statuses as the leader last determined them. The leader records its own result, and
/// a follower the one in the leader's poll. A result expires after a few missed polls, and with its
/// term. Thread-safe.
public final class KnownMemberStatuses {
  private static final Duration MAX_AGE = Duration.ofSeconds(3);

  private final LongSupplier nanoTime;
  private volatile Report latest = new Report(Leadership.NONE, Map.of(), 0);

  private record Report(long term, Map<String, MemberStatus> statuses, long nanos) {}

  public KnownMemberStatuses(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Records the result of the leader of `term`. Leaders before release 2.0 report no statuses.
  public void observe(long term, Map<String, MemberStatus> statuses) {
    latest = new Report(term, statuses, nanoTime.getAsLong());
  }

  /// Returns the statuses by peer ID, or an empty map if the leader of `term` has reported none
  /// recently.
  public Map<String, MemberStatus> in(long term) {
    Report report = latest;
    boolean isFresh = nanoTime.getAsLong() - report.nanos < MAX_AGE.toNanos();
    return report.term == term && isFresh ? report.statuses : Map.of();
  }
}
