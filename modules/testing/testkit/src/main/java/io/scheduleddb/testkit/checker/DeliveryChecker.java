package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.checker.History.Cancel;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.FinalJob;
import io.scheduleddb.testkit.checker.History.Kind;
import io.scheduleddb.testkit.checker.History.RecordedExecution;
import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Checks a [History] against the delivery guarantees:
///
/// - An acknowledged job exists at the end, and a rejected job never existed.
/// - No call arrives before its due time or after a `cancelled` response.
/// - Every due time has one outcome, and every completed execution arrived.
/// - An execution is delivered again only if the earlier call failed, or if the two calls were made
///   under different grants and one of them was in flight during a fault of the leader.
///
/// An operation with an unknown result (`INFO`) may or may not have taken effect. Any effect that
/// it had must still be correct.
public final class DeliveryChecker {
  private final History history;
  private final Tolerance tolerance;
  private final List<Violation> violations = new ArrayList<>();
  private final Map<String, List<Received>> deliveries = new HashMap<>();
  private final Map<String, List<Cancel>> cancels = new HashMap<>();

  private DeliveryChecker(History history, Tolerance tolerance) {
    this.history = history;
    this.tolerance = tolerance;
    for (Received received : history.deliveries()) {
      deliveries.computeIfAbsent(received.job(), job -> new ArrayList<>()).add(received);
    }
    for (Cancel cancel : history.cancels()) {
      if (cancel.kind() != Kind.FAIL) {
        cancels.computeIfAbsent(cancel.job(), job -> new ArrayList<>()).add(cancel);
      }
    }
  }

  /// Returns all violations in `history`.
  public static List<Violation> check(History history, Tolerance tolerance) {
    DeliveryChecker checker = new DeliveryChecker(history, tolerance);
    Set<String> known = new HashSet<>();
    for (Create create : history.creates()) {
      known.add(create.job());
      checker.checkJob(create);
    }
    checker.deliveries.keySet().stream()
        .filter(job -> !known.contains(job))
        .forEach(
            job -> checker.report(Violation.Kind.GHOST, job, "was delivered but never created"));
    return List.copyOf(checker.violations);
  }

  private void checkJob(Create create) {
    String job = create.job();
    List<Received> received = deliveries.getOrDefault(job, List.of());
    FinalJob found = history.jobs().get(job);
    if (create.kind() == Kind.FAIL) {
      if (found != null || !received.isEmpty()) {
        report(Violation.Kind.GHOST, job, "was rejected but exists or was delivered");
      }
      return;
    }
    received.forEach(this::checkNotEarly);
    checkCancel(job, received);
    checkDoubles(job, received);
    if (found != null) {
      checkOutcomes(create, found, received);
    } else if (create.kind() == Kind.OK) {
      report(Violation.Kind.LOST, job, "was acknowledged but is missing; due " + create.due());
    }
  }

  private void checkNotEarly(Received received) {
    if (received.at().isBefore(received.due())) {
      Duration early = Duration.between(received.at(), received.due());
      report(Violation.Kind.EARLY, received.job(), early + " before " + received.due());
    }
  }

  private void checkCancel(String job, List<Received> received) {
    cancels.getOrDefault(job, List.of()).stream()
        .filter(cancel -> cancel.kind() == Kind.OK && cancel.certain())
        .min(Comparator.comparing(Cancel::responded))
        .ifPresent(cancel -> checkNotAfter(cancel, received));
  }

  private void checkNotAfter(Cancel cancel, List<Received> received) {
    for (Received call : received) {
      if (call.at().isAfter(cancel.responded())) {
        String when =
            Duration.between(cancel.responded(), call.at()) + " after the cancel response";
        report(
            Violation.Kind.AFTER_CANCEL, cancel.job(), "due " + call.due() + ", delivered " + when);
      }
    }
  }

  private void checkDoubles(String job, List<Received> received) {
    Map<Instant, List<Received>> byDue = new TreeMap<>();
    for (Received call : received) {
      byDue.computeIfAbsent(call.due(), due -> new ArrayList<>()).add(call);
    }
    for (List<Received> same : byDue.values()) {
      same.sort(Comparator.comparing(Received::at));
      for (int i = 1; i < same.size(); i++) {
        Received before = same.get(i - 1);
        if (before.isOk() && !isExplained(before, same.get(i))) {
          String again = before.at() + " and again at " + same.get(i).at();
          String fences = ", fences " + before.fence() + " and " + same.get(i).fence();
          report(Violation.Kind.DOUBLED, job, "due " + before.due() + ", at " + again + fences);
        }
      }
    }
  }

  /// Returns whether a fault explains a repeated call: the call with the lower fence must have been
  /// in flight during the fault. That call doesn't always arrive first, because a suspended process
  /// can finish sending it when it resumes.
  private boolean isExplained(Received before, Received again) {
    if (before.fence() == again.fence()) {
      return false;
    }
    boolean isInOrder = before.fence() < again.fence();
    Received older = isInOrder ? before : again;
    Received newer = isInOrder ? again : before;
    return history.faults().stream()
        .anyMatch(fault ->
            fault.mayHaveLost(older, tolerance.unrecorded(), tolerance.fenceWindow())
                && newer.at().isAfter(fault.asked()));
  }

  private void checkOutcomes(Create create, FinalJob found, List<Received> received) {
    String job = create.job();
    Set<Instant> expected = dues(create, found);
    Set<Instant> seen = new HashSet<>();
    for (RecordedExecution execution : found.executions()) {
      Instant due = execution.due();
      if (!seen.add(due)) {
        report(Violation.Kind.SETTLED_TWICE, job, "due " + due);
      }
      if (!isDue(create, due)) {
        report(Violation.Kind.UNEXPECTED, job, "due " + due);
      } else if (execution.outcome() == null && expected.contains(due)) {
        String state = " is still open, and the job is " + found.status();
        report(Violation.Kind.UNSETTLED, job, "due " + due + state);
      }
      boolean arrived = received.stream().anyMatch(call -> call.due().equals(due));
      if ("completed".equals(execution.outcome()) && !arrived) {
        report(Violation.Kind.NEVER_DELIVERED, job, "due " + due);
      }
    }
    for (Instant due : expected) {
      if (!seen.contains(due)) {
        String state = " isn't in the ledger, and the job is " + found.status();
        report(Violation.Kind.UNSETTLED, job, "due " + due + state + timeline(create, found));
      }
    }
  }

  /// Formats a job's requests and history, because a trial can't be replayed.
  private String timeline(Create create, FinalJob found) {
    return "; %s, created at %s, cancels %s, ledger %s"
        .formatted(
            create,
            found.createdAt(),
            cancels.getOrDefault(create.job(), List.of()),
            found.executions());
  }

  /// Returns the due times that must have an outcome: those before the end of the history and
  /// before any cancel request that may have taken effect.
  private Set<Instant> dues(Create create, FinalJob found) {
    Instant end =
        cancels.getOrDefault(create.job(), List.of()).stream()
            .map(Cancel::asked)
            .filter(history.end()::isAfter)
            .min(Comparator.naturalOrder())
            .orElse(history.end());
    Set<Instant> dues = new HashSet<>();
    Instant due = create.due();
    while (due.isBefore(end)) {
      if (create.interval() == null) {
        dues.add(due);
        break;
      }
      if (due.isAfter(found.createdAt())) {
        dues.add(due);
      }
      due = due.plus(create.interval());
    }
    return dues;
  }

  private static boolean isDue(Create create, Instant due) {
    Duration since = Duration.between(create.due(), due);
    Duration interval = create.interval();
    return interval == null
        ? since.isZero()
        : !since.isNegative() && since.toMillis() % interval.toMillis() == 0;
  }

  private void report(Violation.Kind kind, String job, String what) {
    violations.add(new Violation(kind, job, what));
  }
}
