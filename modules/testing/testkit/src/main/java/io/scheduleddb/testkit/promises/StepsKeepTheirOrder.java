package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Steps and waits get consecutive orders as they finish, and keep them. An event has the first
/// value that was acknowledged, or has timed out without one. The response to a step has every wait
/// that ended before it.
final class StepsKeepTheirOrder extends Promise {
  /// Checks the steps of an execution that a log entry may have changed.
  void applied(SeenSteps seen, List<StoredStep> steps) {
    List<StoredStep> done =
        steps.stream()
            .filter(StoredStep::isDone)
            .sorted(Comparator.comparingInt(StoredStep::order))
            .toList();
    for (StoredStep step : done) {
      StoredStep before = seen.finished.get(step.name());
      if (before == null || before.group().round() != step.group().round()) {
        // A redelivery in the same entry can have reopened a group that had just ended.
        boolean hasReopened = steps.stream().anyMatch(each -> each.group().round() > 0);
        check(
            hasReopened ? step.order() > seen.lastOrder : step.order() == seen.lastOrder + 1,
            "a step is out of order",
            seen,
            step);
        seen.lastOrder = step.order();
        seen.finished.put(step.name(), step);
      } else {
        check(step.order() == before.order(), "a step has changed its order", before, step);
      }
      check(
          step.kind() != StoredStep.Kind.EVENT
              || step.isExpiredEvent() != seen.events.containsKey(step.name()),
          "a wait ended with both or neither of an event and a timeout",
          seen,
          step);
    }
    check(seen.finished.keySet().containsAll(seen.events.keySet()), "an event was lost", seen);
  }

  /// Checks the events of a lease, and returns its other values.
  Map<String, String> leased(SeenSteps seen, StepList list) {
    Map<String, String> values = new HashMap<>(list.values());
    check(
        values.keySet().containsAll(seen.eventsBeforeLease), "a lease lacks an event", seen, list);
    seen.events.forEach((name, sent) -> {
      String value = values.remove(name);
      check(value == null || value.equals(sent), "an event has changed its value", seen, name);
    });
    return values;
  }

  void responded(SeenSteps seen, int after, ReportResult.StepSaved saved) {
    List<String> ended =
        Objects.requireNonNull(saved.ended()).steps().stream().map(StoredStep::name).toList();
    for (StoredStep step : seen.finished.values()) {
      boolean isBetween = step.order() > after && step.order() < saved.order();
      check(
          !isBetween || !step.kind().isWait() || ended.contains(step.name()),
          "a response lacks an earlier wait",
          seen,
          step);
    }
  }
}
