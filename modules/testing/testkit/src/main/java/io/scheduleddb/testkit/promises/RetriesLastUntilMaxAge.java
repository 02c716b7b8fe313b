package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.GrantedLease;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// An execution that always fails, and whose retry policy sets only `max_age`, has its last attempt
/// at about that age. The same holds for `give_up_after`, counted from the first attempt. No
/// attempt follows one that was announced as the last.
public final class RetriesLastUntilMaxAge extends Promise {
  /// Covers the delay of a poll, and a short requested delay that no longer fits.
  private static final Duration TOLERANCE = Duration.ofSeconds(4);

  private final Duration maxAge;
  private final boolean countsFromFailure;
  private final Map<Instant, Instant> startByDue = new HashMap<>();
  private final Map<Instant, Duration> lastAgeByDue = new HashMap<>();
  private final Set<Instant> announcedDues = new HashSet<>();

  public RetriesLastUntilMaxAge(Duration maxAge, boolean countsFromFailure) {
    this.countsFromFailure = countsFromFailure;
    this.maxAge = maxAge;
  }

  /// Notes an attempt. The executions must have different scheduled times.
  public void attempted(GrantedLease lease, Instant now) {
    check(!announcedDues.contains(lease.due()), "an attempt followed the last one", lease);
    if (lease.isLastAttempt()) {
      announcedDues.add(lease.due());
    }
    Instant start = startByDue.computeIfAbsent(lease.due(), due -> countsFromFailure ? now : due);
    lastAgeByDue.put(lease.due(), Duration.between(start, now));
  }

  /// Checks the last attempts, once `max_age` has passed for all executions.
  public void checkAllEnded(int executions) {
    check(lastAgeByDue.size() == executions, "an execution had no attempt", lastAgeByDue);
    for (Duration age : lastAgeByDue.values()) {
      check(
          age.minus(maxAge).abs().compareTo(TOLERANCE) <= 0,
          "the last attempt wasn't at the limit of " + maxAge,
          age);
    }
  }
}
