package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/// Decides why a period may go without its run.
record Excuses(Journal journal, Periods periods) {
  /// A newer run replaces a dropped time if it starts within about an hour.
  private static final Duration STAND_IN = Duration.ofMinutes(61);

  enum Excuse {
    SKIPPED,
    CANCELLED,
    TRIGGER_STOOD_IN,
    NEWER_RUN_STOOD_IN,
    REPORTED,
    REPORTED_AFTER_EDIT
  }

  /// @param isReported whether a notification names the period
  Set<Excuse> of(Period period, boolean isReported) {
    Set<Excuse> excuses = EnumSet.noneOf(Excuse.class);
    for (Instant time : period.times()) {
      if (wasHeldBy(HoldKind::skipsTimes, time)) {
        excuses.add(Excuse.SKIPPED);
      }
      if (wasHeldBy(HoldKind.CANCELLATION::equals, time)) {
        excuses.add(Excuse.CANCELLED);
      }
      if (triggerStoodIn(time, Instant.MAX)) {
        excuses.add(Excuse.TRIGGER_STOOD_IN);
      }
      if (period.isLeftOut() || mayBeDropped(time)) {
        if (newerRunStoodIn(time)) {
          excuses.add(Excuse.NEWER_RUN_STOOD_IN);
        }
        if (isReported) {
          excuses.add(period.isLeftOut() ? Excuse.REPORTED_AFTER_EDIT : Excuse.REPORTED);
        }
      }
    }
    return excuses;
  }

  /// Returns whether the default policies may drop a time: it was held until the next one, or an
  /// earlier scheduled time was still running. Requested work displaces nothing.
  private boolean mayBeDropped(Instant time) {
    Instant free = journal.freeAt(time);
    return !journal.scenario.firesAll()
        && (!periods.nextTime(time).isAfter(free)
            || periods.all().stream()
                .filter(period -> period.first().isBefore(time))
                .flatMap(period -> periods.scheduledRuns(period).stream())
                .anyMatch(run -> !run.end().isBefore(time) && run.start().isBefore(free)));
  }

  /// Returns whether a time became due during such a hold, or was still waiting when one began.
  private boolean wasHeldBy(Predicate<HoldKind> kind, Instant time) {
    return journal.holds(kind).anyMatch(hold -> hold.covers(time) || isWaiting(time, hold.at()));
  }

  /// Returns whether a time that hasn't run may still be waiting at `instant`. By default, a newer
  /// time takes its place, but not before deliveries resume. The drop isn't reported for an hour.
  boolean isWaiting(Instant time, Instant instant) {
    return time.isBefore(instant)
        && !journal.freeAt(time).isBefore(instant)
        && (journal.scenario.firesAll()
            || periods.nextTime(time).isAfter(instant)
            || time.plus(STAND_IN).isAfter(instant)
            || journal.isHeldAt(instant, HoldKind.DELIVERY_PAUSE::equals));
  }

  /// Returns whether a trigger without a payload came while a pause held this as its newest time.
  boolean triggerStoodIn(Instant time, Instant before) {
    return !journal.scenario.firesAll()
        && journal.triggers.stream()
            .filter(it -> it.payload() == null && it.at().isBefore(before))
            .filter(it -> journal.isHeldAt(it.at(), HoldKind::pausesJob))
            .anyMatch(it -> isWaiting(time, it.at()) && periods.nextTime(time).isAfter(it.at()));
  }

  /// A triggered run counts only if it replaced the next time.
  private boolean newerRunStoodIn(Instant time) {
    return journal.runs.stream()
        .filter(run -> run.due().isAfter(time) && !run.start().isAfter(time.plus(STAND_IN)))
        .anyMatch(run ->
            !journal.isTriggered(run)
                || (run.payload() == null && triggerStoodIn(periods.nextTime(time), Instant.MAX)));
  }

  /// Returns whether the job was cancelled before a request could start.
  boolean wasCancelled(Instant requestedAt) {
    Instant free = journal.freeAt(requestedAt);
    return journal
        .holds(HoldKind.CANCELLATION::equals)
        .anyMatch(hold -> !hold.at().isBefore(requestedAt) && hold.at().isBefore(free));
  }
}
