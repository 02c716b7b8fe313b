package io.scheduleddb.api.step;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The children that an execution has created under one name.
///
/// @param sealed whether the parent has waited for it, after which it gets no further children
/// @param resolved the counts with which the wait ended, or null if it hasn't ended
/// @param round how often a redelivery of the parent has reopened the wait
/// @param latestStart when its latest child is due, or null if it is empty
/// @param activeAt the last time at which a child is known to have been active, if the group has
///   the default timeout; otherwise null
public record ChildGroup(
    boolean sealed,
    ChildCounts current,
    @Nullable ChildCounts resolved,
    int round,
    @Nullable Instant latestStart,
    @Nullable Instant activeAt) {
  public static final ChildGroup EMPTY =
      new ChildGroup(false, ChildCounts.NONE, null, 0, null, null);

  /// Returns the counts that the parent sees.
  public ChildCounts counts() {
    return resolved == null ? current : resolved;
  }

  /// Returns the first time, not before `from`, at which all children are due.
  public Instant allDueAt(Instant from) {
    return latestStart != null && latestStart.isAfter(from) ? latestStart : from;
  }

  public boolean timedOut() {
    return resolved != null && resolved.open() > 0;
  }

  public ChildGroup with(ChildCounts counts) {
    return new ChildGroup(sealed, counts, resolved, round, latestStart, activeAt);
  }

  public ChildGroup withActiveAt(@Nullable Instant time) {
    return new ChildGroup(sealed, current, resolved, round, latestStart, time);
  }
}
