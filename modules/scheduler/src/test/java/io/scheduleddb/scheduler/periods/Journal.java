package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Scenario.Edit;
import io.scheduleddb.scheduler.periods.Scenario.Hold;
import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the user did in a [Scenario], and what the job's handler and the receiver of its
/// notifications saw. The times are the actual ones, because an outage postpones requests.
final class Journal {
  /// The longest gap between two obstacles in which an execution need not start.
  private static final Duration GAP = Duration.ofSeconds(45);

  final Scenario scenario;

  /// The job's schedules, beginning with its creation.
  final List<Edit> schedules = new ArrayList<>();

  final List<Hold> holds = new ArrayList<>();
  final List<AcceptedTrigger> triggers = new ArrayList<>();
  final List<AcceptedBackfill> backfills = new ArrayList<>();
  final List<Run> runs = new ArrayList<>();
  final List<Notice> notices = new ArrayList<>();

  /// @param due the scheduled time in the response
  record AcceptedTrigger(Instant at, Instant due, @Nullable String payload) {}

  /// @param wasRefused whether `from` comes from the refusal of a longer backfill
  record AcceptedBackfill(
      Instant at, Cron cron, Instant from, boolean includesCompleted, boolean wasRefused) {
    List<Instant> times() {
      return cron.between(from, at);
    }

    boolean covers(Period period) {
      Instant time = cron.inPeriodOf(period.times().getLast());
      return !time.isBefore(from) && time.isBefore(at);
    }
  }

  /// @param isInterrupted whether a cancellation stopped the handler
  record Run(
      Instant due, @Nullable String payload, Instant start, Instant end, boolean isInterrupted) {}

  record Notice(Instant at, String event, Instant scheduledAt, int count) {}

  Journal(Scenario scenario) {
    this.scenario = scenario;
  }

  Stream<Hold> holds(Predicate<HoldKind> filter) {
    return holds.stream().filter(hold -> filter.test(hold.kind()));
  }

  boolean isTriggered(Run run) {
    return triggers.stream().anyMatch(trigger -> trigger.due().equals(run.due()));
  }

  boolean mayBeBackfill(Run run) {
    return backfills.stream()
        .anyMatch(it -> !it.at().isAfter(run.start()) && it.times().contains(run.due()));
  }

  boolean isHeldAt(Instant instant, Predicate<HoldKind> filter) {
    return holds(filter).anyMatch(hold -> hold.covers(instant));
  }

  /// Returns whether an edit came before a time, in its period.
  boolean wasRemovedByEdit(Instant time) {
    return IntStream.range(1, schedules.size())
        .anyMatch(i ->
            schedules.get(i).at().isBefore(time)
                && schedules.get(i - 1).cron().inPeriodOf(schedules.get(i).at()).equals(time));
  }

  Stream<Notice> missed() {
    return notices.stream().filter(notice -> notice.event().equals("missed"));
  }

  /// Returns by when work that is due at `due` has had a chance to start, because nothing held the
  /// job and it didn't run.
  Instant freeAt(Instant due) {
    List<Hold> obstacles =
        Stream.concat(
                holds(kind -> kind != HoldKind.SLOW_HANDLER),
                runs.stream().map(run -> new Hold(HoldKind.SLOW_HANDLER, run.start(), run.end())))
            .sorted(Comparator.comparing(Hold::at))
            .toList();
    Instant until = due;
    for (Hold obstacle : obstacles) {
      if (!obstacle.at().isAfter(until.plus(GAP)) && obstacle.until().isAfter(until)) {
        until = obstacle.until();
      }
    }
    return until.plus(GAP);
  }

  /// Lists everything in order, except the runs that started on time and were short.
  @Override
  public String toString() {
    record Line(Instant at, Object entry) {}
    List<Line> lines = new ArrayList<>();
    schedules.forEach(it -> lines.add(new Line(it.at(), it)));
    holds.forEach(it -> lines.add(new Line(it.at(), it)));
    triggers.forEach(it -> lines.add(new Line(it.at(), it)));
    backfills.forEach(it -> lines.add(new Line(it.at(), it)));
    runs.stream()
        .filter(it -> isTriggered(it) || it.end().isAfter(it.due().plus(GAP)))
        .forEach(it -> lines.add(new Line(it.start(), it)));
    notices.forEach(it -> lines.add(new Line(it.at(), it)));
    lines.sort(Comparator.comparing(Line::at));
    return String.join("\n", lines.stream().map(line -> "  " + line.entry()).toList());
  }
}
