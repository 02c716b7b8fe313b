package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Relates the times of one schedule to the days, weeks, months, quarters or years that they stand
/// for. A time belongs to the period of its *origin*, which is where the schedule had it before
/// `exclude_policy` moved it.
public record SchedulePeriods(DueTimes dueTimes, JobSpec spec) {
  /// Enough to find the month in which an interval of four weeks is due twice.
  private static final int COMPARED_TIMES = 14;

  /// The longest move, with a margin for changes of the UTC offset.
  private static final Duration REACH = Duration.ofDays(JobExclusions.MAX_MOVE_DAYS + 1);

  /// Returns the longest period in which the schedule is due at most once, or null if it has no
  /// times of its own or several on one day. Exclusions and bounds don't count.
  public @Nullable Cadence cadence(Instant now) {
    if (!spec.schedule().recurring()) {
      return null;
    }
    JobSpec endless = spec.withEdit(null).copy(it -> it.bounds = Bounds.NONE);
    Cadence found = null;
    for (Cadence each : Cadence.values()) {
      Instant start = startOf(each.start(date(now)));
      List<Instant> times = ScheduleCalculator.next(endless, start.minusMillis(1), COMPARED_TIMES);
      // A local time that occurs twice when the clocks move back counts once.
      List<LocalDateTime> local =
          times.stream().map(time -> LocalDateTime.ofInstant(time, zone())).distinct().toList();
      if (local.stream().map(time -> each.start(time.toLocalDate())).distinct().count()
          < local.size()) {
        break;
      }
      // A rule that has ended has times only in the longer periods.
      found = local.isEmpty() ? found : each;
    }
    return found;
  }

  /// Returns the origin of `due`, or the latest one if several times have merged into it.
  Instant origin(Instant due) {
    if (!spec.exclude().movesTimes() || due.equals(spec.bounds().start())) {
      return due;
    }
    if (spec.exclude().policy() == JobExclusions.Policy.NEXT_DAY) {
      return isMoved(due) ? lastUnmoved(due.minus(REACH), due, due) : due;
    }
    Instant next = dueTimes.next(spec, due);
    Instant reach = due.plus(REACH);
    return lastUnmoved(due, next == null || next.isAfter(reach) ? reach : next.minusMillis(1), due);
  }

  /// Returns the date that `due` stands for. Times that have merged into it don't count.
  LocalDate ownDate(Instant due) {
    return date(isMoved(due) ? origin(due) : due);
  }

  private boolean isMoved(Instant due) {
    return !due.equals(unmoved(due.minusMillis(1)));
  }

  /// Returns the last time in a range that the schedule has without its exclusions.
  private Instant lastUnmoved(Instant after, Instant until, Instant otherwise) {
    Instant last = otherwise;
    for (Instant at = unmoved(after); at != null && !at.isAfter(until); at = unmoved(at)) {
      last = at;
    }
    return last;
  }

  /// Returns the schedule's next time without its exclusions, or null.
  @Nullable Instant unmoved(Instant after) {
    return ScheduleCalculator.next(spec, after);
  }

  /// Returns the time up to `now` to which `previous_day` has moved the only run of a period whose
  /// origin is still ahead, or null.
  public @Nullable Instant movedIntoPast(Instant now) {
    Instant origin =
        spec.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY ? unmoved(now) : null;
    if (origin == null || dueTimes.exclusion(spec, origin) == null || cadence(now) == null) {
      return null;
    }
    List<Instant> passed = between(origin.minus(REACH), now);
    Instant last = passed.isEmpty() ? null : passed.getLast();
    // A time that has merged with the schedule's own run of an earlier day is over with that run.
    return last != null && isMoved(last) && origin(last).isAfter(now) ? last : null;
  }

  /// Returns the scheduled times in a range. The schedule must have a [#cadence].
  List<Instant> between(Instant after, Instant until) {
    DueSource.Search search = dueTimes.search(spec);
    List<Instant> times = new ArrayList<>();
    for (Instant due = search.next(after);
        due != null && !due.isAfter(until) && times.size() < DueTimes.MAX_AT_ONCE;
        due = search.next(due)) {
      times.add(due);
    }
    return times;
  }

  /// Returns a user-facing explanation if the last edit has left out the schedule's first time
  /// after `after`. Otherwise, returns null.
  public @Nullable String leftOutAfter(Instant after) {
    ScheduleEdit edit = spec.edit();
    if (edit == null
        || edit.lastRun() == null
        || edit.begins() == null
        || !edit.begins().plus(REACH).isAfter(after)) {
      return null;
    }
    Instant leftOut = dueTimes.next(spec.withEdit(null), after);
    if (leftOut == null || leftOut.equals(dueTimes.next(spec, after))) {
      return null;
    }
    ScheduleEdit.Run run = edit.lastRun();
    Cadence own = cadence(edit.at());
    return "the job already has a run for %s, so its new schedule begins with the next %s and leaves out %s"
        .formatted(run.date(), (own == null ? run.cadence() : run.endsFirst(own)).text(), leftOut);
  }

  LocalDate date(Instant time) {
    return LocalDate.ofInstant(time, zone());
  }

  Instant startOf(LocalDate date) {
    return date.atStartOfDay(zone()).toInstant();
  }

  private ZoneId zone() {
    return ZoneId.of(spec.zone());
  }
}
