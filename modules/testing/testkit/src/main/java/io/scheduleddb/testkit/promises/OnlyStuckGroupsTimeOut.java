package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.step.StoredStep;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A group with the default timeout ends a day after its children were last active or limited if
/// one of them has no worker, and otherwise never times out. In a deadlock of held keys, exactly
/// one group times out.
public final class OnlyStuckGroupsTimeOut extends Promise {
  private static final Duration DAY = Duration.ofHours(24);

  /// Covers the polling interval of the worker, and a check that an outage has delayed.
  private static final Duration MAX_LATENESS = Duration.ofMinutes(30);

  /// Covers the skew of clocks.
  private static final Duration MAX_EARLINESS = Duration.ofSeconds(1);

  /// @param timesOut null in a deadlock
  private record Expected(Instant end, @Nullable Boolean timesOut) {}

  private final Instant start;
  private final Map<String, Expected> open = new LinkedHashMap<>();
  private int deadlockTimeouts;

  /// @param start a time shortly before all groups begin
  public OnlyStuckGroupsTimeOut(Instant start) {
    this.start = start;
  }

  /// @param active how long any of the children is active or limited
  /// @param isStuck whether one of them then remains without a worker
  public void expect(String parent, Duration active, boolean isStuck) {
    open.put(parent, new Expected(start.plus(isStuck ? active.plus(DAY) : active), isStuck));
  }

  public void expectDeadlock(List<String> parents) {
    parents.forEach(parent -> open.put(parent, new Expected(start.plus(DAY), null)));
  }

  /// Checks the group that a parent has received in a lease.
  public void ended(String parent, StoredStep group) {
    Expected expected = open.remove(parent);
    if (expected == null) {
      return;
    }
    boolean timedOut = group.group().timedOut();
    check(
        !Objects.requireNonNull(group.endedAt()).plus(MAX_EARLINESS).isBefore(expected.end()),
        "a group ended early",
        parent,
        group,
        expected);
    if (expected.timesOut() != null) {
      check(expected.timesOut() == timedOut, "a group has the wrong result", parent, group);
    } else if (timedOut) {
      check(++deadlockTimeouts == 1, "a deadlock has ended several groups", parent);
    }
  }

  /// Returns whether all groups have ended, and checks that none is overdue.
  public boolean isOver(Instant now) {
    open.forEach((parent, expected) ->
        check(now.isBefore(expected.end().plus(MAX_LATENESS)), "a group is overdue", parent));
    return open.isEmpty();
  }
}
