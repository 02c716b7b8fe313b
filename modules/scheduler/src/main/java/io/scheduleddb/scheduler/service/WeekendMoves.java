package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.List;

/// Warns if `exclude_policy` can move a job for working days to a weekend. Only exclusions restrict
/// a move, because a job for Mondays must be able to move to Tuesday.
final class WeekendMoves {
  /// Enough weeks to distinguish a weekly pattern from days of the month.
  private static final int WEEKS = 3;

  private WeekendMoves() {}

  /// Returns a warning if the job is due on the day from which it moves into a weekend, but not on
  /// weekends, which it doesn't exclude.
  static List<String> warnings(JobSpec spec, DueTimes dueTimes, Instant now) {
    boolean moves = spec.exclude().movesTimes() && !spec.exclude().isNothing();
    Instant first =
        moves && spec.schedule().hasInstants() ? ScheduleCalculator.next(spec, now) : null;
    if (first == null) {
      return List.of();
    }
    ZoneId zone = ZoneId.of(spec.zone());
    ZonedDateTime friday =
        first
            .atZone(zone)
            .toLocalDate()
            .with(TemporalAdjusters.next(DayOfWeek.FRIDAY))
            .atStartOfDay(zone);
    boolean movesBack = spec.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY;
    int daysFromFriday = movesBack ? 3 : 0;
    boolean allowsSaturday = false;
    boolean allowsSunday = false;
    for (int week = 0; week < WEEKS; week++, friday = friday.plusWeeks(1)) {
      Instant due = firstFrom(friday.plusDays(daysFromFriday), spec);
      if (!due.isBefore(friday.plusDays(daysFromFriday + 1L).toInstant())
          || firstFrom(friday.plusDays(1), spec).isBefore(friday.plusDays(3).toInstant())) {
        return List.of();
      }
      ZonedDateTime saturday = due.atZone(zone).plusDays(1L - daysFromFriday);
      allowsSaturday |= dueTimes.exclusion(spec, saturday.toInstant()) == null;
      allowsSunday |= dueTimes.exclusion(spec, saturday.plusDays(1).toInstant()) == null;
    }
    return allowsSaturday || allowsSunday
        ? List.of(
            "exclude_policy %s moves an excluded %s to %s; to prevent that, also exclude the weekdays saturday and sunday"
                .formatted(
                    spec.exclude().policy().text(),
                    movesBack ? "Monday" : "Friday",
                    allowsSunday && (movesBack || !allowsSaturday) ? "Sunday" : "Saturday"))
        : List.of();
  }

  /// Returns the first scheduled time from `start` on, ignoring exclusions, or [Instant#MAX].
  private static Instant firstFrom(ZonedDateTime start, JobSpec spec) {
    Instant next = ScheduleCalculator.next(spec, start.toInstant().minusMillis(1));
    return next == null ? Instant.MAX : next;
  }
}
