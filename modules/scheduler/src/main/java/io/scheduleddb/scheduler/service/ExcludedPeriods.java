package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Warns if an excluded day can cost a job a month or more. Excluded times aren't recorded, so
/// nothing else would report the loss.
final class ExcludedPeriods {
  /// A day of the month such as `LW` or `15W`, which moves around weekends but not holidays.
  private static final Pattern NEAREST_WEEKDAY = Pattern.compile("(?i)[\\dL]W\\b");

  /// February, less the days by which a weekend or a DST transition can move a monthly time.
  private static final Duration SHORTEST_MONTH = Duration.ofDays(24);

  /// Enough for a day of the month to fall on every day of the week.
  private static final int CHECKED_TIMES = 24;

  private ExcludedPeriods() {}

  /// Returns whether a draft has exclusions, and leaves their effect to the default.
  static boolean concerns(JobDraft draft) {
    return draft.get(JobSchema.EXCLUDE_POLICY) == null
        && (hasCalendar(draft) || draft.get(JobSchema.EXCLUDE) != null);
  }

  /// Returns a warning if a monthly or rarer job excludes one of its next times, or has a calendar,
  /// which can get such a day later.
  static List<String> warnings(JobDraft draft, JobSpec spec, DueTimes dueTimes, Instant now) {
    if (!concerns(draft) || !spec.schedule().recurring() || !spec.schedule().hasInstants()) {
      return List.of();
    }
    List<Instant> times = timesIfRare(spec, now);
    boolean canLoseARun =
        hasCalendar(draft)
            ? !times.isEmpty() || hasNearestWeekday(spec)
            : times.stream().anyMatch(time -> dueTimes.exclusion(spec, time) != null);
    return canLoseARun
        ? List.of(
            "a run on an excluded day is skipped, which can leave a month without one; set exclude_policy to previous_day or next_day, or to skip if that is intended")
        : List.of();
  }

  /// Returns the next times, ignoring exclusions, or none if two are less than a month apart.
  private static List<Instant> timesIfRare(JobSpec spec, Instant now) {
    List<Instant> times = new ArrayList<>();
    Instant time = now;
    while (times.size() < CHECKED_TIMES && (time = ScheduleCalculator.next(spec, time)) != null) {
      if (!times.isEmpty() && time.isBefore(times.getLast().plus(SHORTEST_MONTH))) {
        return List.of();
      }
      times.add(time);
    }
    return List.copyOf(times);
  }

  private static boolean hasCalendar(JobDraft draft) {
    return !draft.get(JobSchema.EXCLUDE_CALENDARS, List.of()).isEmpty();
  }

  private static boolean hasNearestWeekday(JobSpec spec) {
    return spec.schedule() instanceof Schedule.Cron cron
        && NEAREST_WEEKDAY.matcher(cron.expression()).find();
  }
}
