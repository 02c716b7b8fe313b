package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Uses the fences in a [History] to check that each slot has one owner:
///
/// - A call doesn't arrive long after a call of the same slot with a higher fence.
/// - A suspended or partitioned leader makes no call under its old grants after the fence window.
///
/// Both rules apply only to first attempts, because retries belong to a later slot. So does an
/// entry that was stored after it became due, such as a job's next occurrence after an outage.
public final class FenceChecker {
  private final History history;
  private final Tolerance tolerance;
  private final Map<String, Instant> createdAt = new HashMap<>();
  private final Map<String, List<Received>> ofJob = new HashMap<>();
  private final List<Violation> violations = new ArrayList<>();

  private FenceChecker(History history, Tolerance tolerance) {
    this.history = history;
    this.tolerance = tolerance;
    history.creates().forEach(each -> createdAt.put(each.job(), each.answered()));
    history
        .deliveries()
        .forEach(each -> ofJob.computeIfAbsent(each.job(), any -> new ArrayList<>()).add(each));
  }

  /// Returns the calls that deposed leaders made. Every leader that was suspended or partitioned
  /// must have been replaced.
  public static List<Violation> check(History history, Tolerance tolerance) {
    FenceChecker checker = new FenceChecker(history, tolerance);
    Map<Long, List<Received>> slots = new TreeMap<>();
    for (Received one : checker.firstAttempts()) {
      if (!checker.mayHaveBeenStoredLate(one)) {
        long slot = Math.floorDiv(one.due().toEpochMilli(), tolerance.slotGap().toMillis());
        slots.computeIfAbsent(slot, any -> new ArrayList<>()).add(one);
      }
    }
    slots.values().forEach(checker::checkSlot);
    history.faults().stream()
        .filter(fault -> fault.leader() && fault.mayLinger())
        .forEach(checker::checkDeposed);
    return List.copyOf(checker.violations);
  }

  private List<Received> firstAttempts() {
    return history.deliveries().stream().filter(one -> one.attempt() == 1).toList();
  }

  /// A job's next occurrence is stored when the previous one's outcome is recorded.
  private boolean mayHaveBeenStoredLate(Received one) {
    Instant created = createdAt.getOrDefault(one.job(), Instant.MIN);
    Instant before = one.due().minus(tolerance.travel());
    return created.isAfter(before)
        || ofJob.getOrDefault(one.job(), List.of()).stream()
            .anyMatch(other -> other.due().isBefore(one.due()) && other.at().isAfter(before));
  }

  private void checkSlot(List<Received> slot) {
    slot.sort(Comparator.comparing(Received::at));
    TreeMap<Long, Received> firstOf = new TreeMap<>();
    for (Received one : slot) {
      for (Received newer : firstOf.tailMap(one.fence(), false).values()) {
        Duration later = Duration.between(newer.at(), one.at());
        if (later.compareTo(tolerance.fenceWindow()) > 0 && !wasOnItsWay(one)) {
          report(one, later + " after the first one of its slot under a newer one, " + newer);
          break;
        }
      }
      firstOf.putIfAbsent(one.fence(), one);
    }
  }

  private void checkDeposed(Fault fault) {
    Instant last = fault.ended().plus(tolerance.fenceWindow()).plus(tolerance.travel());
    for (Received one : firstAttempts()) {
      if (one.fence() <= fault.index() && one.at().isAfter(last) && !fault.wasOnItsWay(one)) {
        report(one, Duration.between(fault.ended(), one.at()) + " after " + fault);
      }
    }
  }

  private boolean wasOnItsWay(Received one) {
    return history.faults().stream().anyMatch(fault -> fault.leader() && fault.wasOnItsWay(one));
  }

  private void report(Received one, String when) {
    String what = "due " + one.due() + " under fence " + one.fence() + ", " + when;
    violations.add(new Violation(Violation.Kind.DEPOSED, one.job(), what));
  }
}
