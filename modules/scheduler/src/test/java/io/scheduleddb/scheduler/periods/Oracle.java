package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Excuses.Excuse;
import io.scheduleddb.scheduler.periods.Journal.AcceptedBackfill;
import io.scheduleddb.scheduler.periods.Journal.AcceptedTrigger;
import io.scheduleddb.scheduler.periods.Journal.Notice;
import io.scheduleddb.scheduler.periods.Journal.Run;
import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges a [Journal]: each period and each accepted request runs exactly once, unless there is an
/// [Excuse]. It knows what users are promised, and nothing about how the scheduler achieves that.
final class Oracle {
  /// The situations that a journal can reach, apart from holds and excuses.
  enum Situation {
    EDIT_AFTER_THE_RUN,
    EDIT_OF_THE_CADENCE,
    TRIGGER_DURING_A_PAUSE,
    TRIGGER_DURING_A_RUN,
    TRIGGER_WITH_A_PAYLOAD,
    BACKFILL_OF_A_GAP,
    BACKFILL_OF_A_SUCCESS,
    BACKFILL_BEYOND_THE_RETENTION
  }

  /// @param reached each [HoldKind] that held a time, each [Excuse] and each [Situation]
  record Verdict(List<String> violations, Set<Enum<?>> reached) {}

  private final Journal journal;
  private final Periods periods;
  private final Excuses excuses;
  private final Set<Period> reported = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private final Set<Enum<?>> reached = new HashSet<>();

  private Oracle(Journal journal) {
    this.journal = journal;
    periods = new Periods(journal);
    excuses = new Excuses(journal, periods);
  }

  static Verdict judge(Journal journal) {
    return new Oracle(journal).judge();
  }

  private Verdict judge() {
    journal.runs.forEach(this::checkRun);
    checkOverlaps();
    journal.notices.forEach(this::checkNotice);
    journal.missed().forEach(this::checkMissed);
    // The last time may still be running.
    periods.all().subList(0, periods.all().size() - 1).forEach(this::checkPeriod);
    journal.triggers.forEach(this::checkTrigger);
    journal.backfills.forEach(this::checkBackfill);
    return new Verdict(violations, reached);
  }

  /// A run belongs to a period or a trigger. Only a trigger starts during a hold, in a pause.
  private void checkRun(Run run) {
    boolean isTriggered = journal.isTriggered(run);
    check(
        isTriggered || (periods.of(run.due()).isPresent() && run.payload() == null),
        "was never asked for",
        run);
    check(
        journal
            .holds(kind -> kind != HoldKind.SLOW_HANDLER && !(isTriggered && kind.pausesJob()))
            .noneMatch(hold -> run.start().isAfter(hold.at()) && hold.covers(run.start())),
        "started during a hold",
        run);
  }

  /// Runs don't overlap, except that the schedule doesn't wait for a backfill.
  private void checkOverlaps() {
    List<Run> running = new ArrayList<>();
    for (Run run : journal.runs.stream().sorted(Comparator.comparing(Run::start)).toList()) {
      running.removeIf(earlier -> !earlier.end().isAfter(run.start()));
      running.add(run);
      check(
          running.size() == 1
              || (running.size() == 2 && running.stream().anyMatch(journal::mayBeBackfill)),
          "overlap",
          running);
    }
  }

  private void checkNotice(Notice notice) {
    check(
        journal.holds.stream().anyMatch(hold -> hold.at().isBefore(notice.at()))
            || journal.schedules.stream().skip(1).anyMatch(it -> !it.at().isAfter(notice.at())),
        "was sent although nothing had happened",
        notice);
    check(
        Set.of("missed", "overdue", "recovered").contains(notice.event()),
        "reports a failure that didn't happen",
        notice);
  }

  /// The event `missed` names only lost periods, once each. But a time that an edit has removed can
  /// be named although a later edit gives its period another.
  private void checkMissed(Notice notice) {
    Period first = periods.of(notice.scheduledAt()).orElse(null);
    if (first == null) {
      check(false, "names a time that was never due", notice);
      return;
    }
    boolean isNew = first.times().contains(notice.scheduledAt()) && reported.add(first);
    if (!journal.wasRemovedByEdit(notice.scheduledAt())) {
      check(isNew || first.times().size() > 1, "names a wrong time, or one again", notice);
      check(
          periods.scheduledRuns(first).stream()
              .noneMatch(run -> run.due().equals(notice.scheduledAt())),
          "names a time that ran",
          notice);
    }
    List<Period> others = lostAfter(first, notice).limit(Math.max(0, notice.count() - 1)).toList();
    check(others.size() == notice.count() - 1, "has a wrong count", notice);
    reported.addAll(others);
  }

  /// Returns the periods that the `count` of a notification can stand for: those that were lost
  /// before the next run, and that no other notification names. The ones without an excuse come
  /// first.
  private Stream<Period> lostAfter(Period first, Notice notice) {
    Set<Period> named =
        journal
            .missed()
            .flatMap(it -> periods.of(it.scheduledAt()).stream())
            .collect(Collectors.toSet());
    return periods.all().stream()
        .skip(periods.all().indexOf(first) + 1L)
        .takeWhile(period -> periods.scheduledRuns(period).isEmpty())
        .filter(period -> period.isLeftOut() || !period.first().isAfter(notice.at()))
        .filter(period -> !named.contains(period) && !reported.contains(period))
        .sorted(Comparator.comparing(period -> !excuses.of(period, false).isEmpty()));
  }

  private void checkPeriod(Period period) {
    List<Run> runs = periods.runs(period);
    long finished = runs.stream().filter(run -> !run.isInterrupted()).count();
    long repeats =
        journal.backfills.stream()
            .filter(it -> it.includesCompleted() && it.covers(period))
            .count();
    check(finished <= 1 + repeats, "ran " + finished + " times", period);
    if (runs.isEmpty()) {
      Set<Excuse> found = excuses.of(period, reported.contains(period));
      check(!found.isEmpty(), "was lost without an excuse", period);
      found.stream().findFirst().ifPresent(reached::add);
    }
    for (Run run : periods.scheduledRuns(period)) {
      check(!excuses.triggerStoodIn(run.due(), run.start()), "repeats a trigger's work", run);
      check(!journal.isHeldAt(run.due(), HoldKind::skipsTimes), "was to be skipped", run);
    }
    journal.holds.stream()
        .filter(hold -> hold.covers(period.first()))
        .forEach(hold -> reached.add(hold.kind()));
    note(period.times().size() > 1 && finished == 1, Situation.EDIT_AFTER_THE_RUN);
    note(period.cadence() != journal.scenario.cron().cadence(), Situation.EDIT_OF_THE_CADENCE);
  }

  private void checkTrigger(AcceptedTrigger trigger) {
    List<Run> runs = journal.runs.stream().filter(run -> run.due().equals(trigger.due())).toList();
    check(
        runs.size() == 1 || (runs.isEmpty() && excuses.wasCancelled(trigger.at())),
        "ran " + runs.size() + " times",
        trigger);
    check(
        journal.triggers.stream().filter(it -> it.due().equals(trigger.due())).count() == 1,
        "shares its run with another trigger",
        trigger);
    for (Run run : runs) {
      check(Objects.equals(run.payload(), trigger.payload()), "got another payload", trigger);
      note(run.payload() != null, Situation.TRIGGER_WITH_A_PAYLOAD);
      note(journal.isHeldAt(run.start(), HoldKind::pausesJob), Situation.TRIGGER_DURING_A_PAUSE);
    }
    note(
        journal.runs.stream()
            .anyMatch(run -> run.start().isBefore(trigger.at()) && run.end().isAfter(trigger.at())),
        Situation.TRIGGER_DURING_A_RUN);
  }

  /// A backfill runs each period that has no success, and the others if it is asked to.
  private void checkBackfill(AcceptedBackfill backfill) {
    Instant at = backfill.at();
    note(backfill.wasRefused(), Situation.BACKFILL_BEYOND_THE_RETENTION);
    for (Instant time : backfill.times()) {
      Period period = periods.of(time).orElseThrow();
      List<Run> runs = periods.runs(period);
      boolean ranBefore =
          runs.stream().anyMatch(it -> !it.isInterrupted() && !it.end().isAfter(at));
      boolean ranAfter = runs.stream().anyMatch(it -> it.end().isAfter(at));
      boolean isNeedless = ranBefore ? !backfill.includesCompleted() : isTakenCareOf(period, at);
      check(ranAfter || isNeedless || excuses.wasCancelled(at), "didn't run " + time, backfill);
      note(ranAfter, ranBefore ? Situation.BACKFILL_OF_A_SUCCESS : Situation.BACKFILL_OF_A_GAP);
    }
  }

  /// Returns whether a period is still left to the schedule, or a trigger has replaced it. The
  /// times that a pause holds are all left to its resume.
  private boolean isTakenCareOf(Period period, Instant at) {
    return !period.isLeftOut()
        && period.times().stream()
            .anyMatch(time ->
                time.isAfter(at)
                    || excuses.isWaiting(time, at)
                    || journal
                        .holds(HoldKind::pausesJob)
                        .anyMatch(pause -> pause.covers(time) && !pause.until().isBefore(at))
                    || excuses.triggerStoodIn(time, at));
  }

  private void check(boolean isKept, String violation, Object subject) {
    if (!isKept) {
      violations.add(violation + ": " + subject);
    }
  }

  private void note(boolean isReached, Situation situation) {
    if (isReached) {
      reached.add(situation);
    }
  }
}
