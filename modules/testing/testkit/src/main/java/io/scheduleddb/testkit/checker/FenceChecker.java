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

/// Uses the fences in a [History] to check that only one leader at a time delivers each slot:
///
/// - A call doesn't arrive long after a call of the same slot with a higher fence.
/// - A suspended or partitioned leader makes no call under its old grants after the fence window.
///
/// Both rules apply only to first attempts, because a retry is stored in a later slot than the one
/// that contains its due time. So is an entry that was already overdue when it was stored, such as
/// a job's next execution after an outage. The first rule therefore ignores those entries, too.
public final class FenceChecker {
  private final History history;
  private final Tolerance tolerance;
  private final Map<String, Instant> createdAt = new HashMap<>();
  private final Map<String, List<Received>> ofJob = new HashMap<>();
  private final List<Violation> violations = new ArrayList<>();

  private FenceChecker(History history, Tolerance tolerance) {
    this.history = history;
    this.tolerance = tolerance;
    history.creates().forEach(each -> createdAt.put(each.job(), each.responded()));
    history
        .deliveries()
        .forEach(each -> ofJob.computeIfAbsent(each.job(), any -> new ArrayList<>()).add(each));
  }

  /// Returns a violation for each call that a deposed leader made. Assumes that the cluster
  /// replaced every leader that was suspended or partitioned.
  public static List<Violation> check(History history, Tolerance tolerance) {
    FenceChecker checker = new FenceChecker(history, tolerance);
    Map<Long, List<Received>> slots = new TreeMap<>();
    for (Received call : checker.firstAttempts()) {
      if (!checker.mayHaveBeenStoredLate(call)) {
        long slot = Math.floorDiv(call.due().toEpochMilli(), tolerance.slotGap().toMillis());
        slots.computeIfAbsent(slot, any -> new ArrayList<>()).add(call);
      }
    }
    slots.values().forEach(checker::checkSlot);
    history.faults().stream()
        .filter(fault -> fault.leader() && fault.mayLinger())
        .forEach(checker::checkDeposed);
    return List.copyOf(checker.violations);
  }

  private List<Received> firstAttempts() {
    return history.deliveries().stream().filter(call -> call.attempt() == 1).toList();
  }

  /// Returns whether the call's entry may have been stored after its due time. That happens if the
  /// job was created late, or if its previous execution ran late, because the next execution is
  /// stored when the previous outcome is recorded.
  private boolean mayHaveBeenStoredLate(Received call) {
    Instant created = createdAt.getOrDefault(call.job(), Instant.MIN);
    Instant before = call.due().minus(tolerance.travel());
    return created.isAfter(before)
        || ofJob.getOrDefault(call.job(), List.of()).stream()
            .anyMatch(other -> other.due().isBefore(call.due()) && other.at().isAfter(before));
  }

  private void checkSlot(List<Received> slot) {
    slot.sort(Comparator.comparing(Received::at));
    TreeMap<Long, Received> firstOf = new TreeMap<>();
    for (Received call : slot) {
      for (Received newer : firstOf.tailMap(call.fence(), false).values()) {
        Duration later = Duration.between(newer.at(), call.at());
        if (later.compareTo(tolerance.fenceWindow()) > 0 && !wasBeingSent(call)) {
          report(call, later + " after a call of the same slot with a higher fence: " + newer);
          break;
        }
      }
      firstOf.putIfAbsent(call.fence(), call);
    }
  }

  private void checkDeposed(Fault fault) {
    Instant last = fault.ended().plus(tolerance.fenceWindow()).plus(tolerance.travel());
    for (Received call : firstAttempts()) {
      if (call.fence() <= fault.index() && call.at().isAfter(last) && !fault.wasBeingSent(call)) {
        report(call, Duration.between(fault.ended(), call.at()) + " after " + fault);
      }
    }
  }

  private boolean wasBeingSent(Received call) {
    return history.faults().stream().anyMatch(fault -> fault.leader() && fault.wasBeingSent(call));
  }

  private void report(Received call, String when) {
    String what = "due " + call.due() + " under fence " + call.fence() + ", " + when;
    violations.add(new Violation(Violation.Kind.DEPOSED, call.job(), what));
  }
}
