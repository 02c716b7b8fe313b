package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// Finds the time of a schedule that `exclude_policy` has moved to an execution's scheduled time.
///
/// It reads no calendar, so every attempt gets the same answer even if the calendar changes. A time
/// moves to the nearest allowed day, so the nearest day on which the schedule has the same local
/// time must have been excluded.
public final class MovedFrom {
  /// A clock change can shift the local time by this much.
  private static final Duration MAX_SHIFT = Duration.ofHours(2);

  private MovedFrom() {}

  /// Returns the excluded time that `due` stands for, or the nearest one if several have merged.
  /// Returns null if `due` isn't a moved time.
  public static @Nullable Instant of(JobSpec spec, Instant due, Origin origin) {
    if (!spec.exclude().movesTimes()
        || origin == Origin.TRIGGERED
        || isOfEarlierSchedule(spec.edit(), due)) {
      return null;
    }
    return UnknownZones.known(() -> isOwnTime(spec, due) ? null : search(spec, due));
  }

  private static boolean isOfEarlierSchedule(@Nullable ScheduleEdit edit, Instant due) {
    return edit != null && edit.begins() != null && !due.isAfter(edit.at());
  }

  private static boolean isOwnTime(JobSpec spec, Instant due) {
    return due.equals(spec.bounds().start())
        || due.equals(ScheduleCalculator.next(spec, due.minusMillis(1)));
  }

  private static @Nullable Instant search(JobSpec spec, Instant due) {
    ZoneId zone = ZoneId.of(spec.zone());
    int step = spec.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY ? 1 : -1;
    for (int days = step; Math.abs(days) <= JobExclusions.MAX_MOVE_DAYS; days += step) {
      Instant around = due.atZone(zone).plusDays(days).toInstant();
      for (Instant at = ScheduleCalculator.next(spec, around.minus(MAX_SHIFT));
          at != null && at.isBefore(around.plus(MAX_SHIFT));
          at = ScheduleCalculator.next(spec, at)) {
        if (at.atZone(zone).minusDays(days).withEarlierOffsetAtOverlap().toInstant().equals(due)) {
          return at;
        }
      }
    }
    return null;
  }
}
