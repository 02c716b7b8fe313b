package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.step.CallConventions;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the open waits that a suspended handler still depends on, for describing its execution.
///
/// A `waitForAny` leaves its deadline and its losing events open after it is decided, the events
/// for up to a year. They say nothing about why the execution is suspended now.
public final class AwaitedWaits {
  private AwaitedWaits() {}

  /// Returns the open waits without those of decided calls, the earliest deadline first. The events
  /// of an undecided call take the place of its deadline, and have that as their own.
  ///
  /// Nothing records which of the events that are already open a later call lists, so they all
  /// count while any call is undecided.
  public static List<StoredStep> of(StepRecords records) {
    List<StoredStep> open = records.openWaits();
    boolean isSnoozing = records.state().snoozedUntil != null;
    if ((open.size() < 2 && !isSnoozing)
        || open.stream()
            .noneMatch(wait -> decisionOf(wait) != null || isOpenEnded(wait, records))) {
      return open;
    }
    Set<Instant> callStarts =
        records.steps().stream()
            .filter(step -> decisionOf(step) != null)
            .map(StoredStep::startedAt)
            .collect(Collectors.toSet());
    Predicate<StoredStep> isKeptOpen =
        wait -> isOpenEnded(wait, records) && callStarts.contains(wait.startedAt());
    List<StoredStep> events = open.stream().filter(isKeptOpen).toList();
    List<StoredStep> others =
        open.stream().filter(wait -> !isKeptOpen.test(wait) && !isLost(wait, records)).toList();
    List<StoredStep> deadlines = others.stream().filter(wait -> decisionOf(wait) != null).toList();
    if (deadlines.isEmpty() || events.isEmpty()) {
      return others.isEmpty() && !isSnoozing ? open : others;
    }
    StoredStep last = deadlines.getLast();
    return Stream.concat(
            events.stream().map(event -> event.awaited(untilOf(last))),
            others.stream().filter(wait -> !wait.equals(last)))
        .sorted(Comparator.comparing(AwaitedWaits::untilOf))
        .toList();
  }

  /// Returns the stored name of the decision of the `waitForAny` whose deadline a step is, or null.
  private static @Nullable String decisionOf(StoredStep step) {
    String call =
        step.kind() == StoredStep.Kind.SLEEP
            ? CallConventions.callOfDeadline(StepNames.plain(step.name()))
            : null;
    return call == null
        ? null
        : StepNames.of(call + CallConventions.DECISION, StepNames.use(step.name()));
  }

  private static boolean isLost(StoredStep deadline, StepRecords records) {
    StoredStep decision = records.step(decisionOf(deadline));
    return decision != null
        && decision.kind() == StoredStep.Kind.STEP
        && decision.number() > deadline.number();
  }

  private static boolean isOpenEnded(StoredStep wait, StepRecords records) {
    return wait.kind() == StoredStep.Kind.EVENT
        && CallConventions.isOpenEnded(records.due(), wait.until());
  }

  private static Instant untilOf(StoredStep wait) {
    return Objects.requireNonNull(wait.until());
  }
}
