package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Quota;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A leader starts no more calls of a namespace than its `call_rate` and `concurrency` allow.
final class CallQuotasHold extends Promise {
  private final Quota quota;

  /// The start times of calls, by node and term. Each leader is checked separately, because it
  /// doesn't know about the calls of other leaders.
  private final Map<String, List<Instant>> starts = new HashMap<>();

  private final Map<String, List<Instant>> ends = new HashMap<>();

  CallQuotasHold(Quota quota) {
    this.quota = quota;
  }

  /// Checks a call that starts when the leader's clock shows `clock`.
  void start(String leader, Instant clock) {
    Queue.Rate rate = quota.callRate();
    List<Instant> before = starts.computeIfAbsent(leader, _ -> new ArrayList<>());
    if (!before.isEmpty() && clock.isBefore(before.getLast())) {
      before.clear(); // The clock was set back.
    }
    if (rate != null && before.size() >= rate.starts()) {
      Instant earliest = before.get(before.size() - rate.starts()).plus(rate.period());
      check(!clock.isBefore(earliest), "calls exceed call_rate", leader, clock, before, rate);
    }
    before.add(clock);
  }

  /// Checks a call that its receiver handles from `now` to `end`.
  void occupy(String leader, Instant now, Instant end) {
    List<Instant> inFlight = ends.computeIfAbsent(leader, _ -> new ArrayList<>());
    inFlight.removeIf(each -> !each.isAfter(now));
    inFlight.add(end);
    check(
        quota.concurrency() == 0 || inFlight.size() <= quota.concurrency(),
        "calls exceed the namespace's concurrency",
        leader,
        inFlight);
  }

  /// Records that a node has aborted its calls.
  void aborted() {
    ends.clear();
  }
}
