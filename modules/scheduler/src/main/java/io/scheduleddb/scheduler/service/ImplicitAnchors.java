package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a schedule in phase when a replacement that names no start edits it. The anchor decides,
/// for example, in which weeks a biweekly rule is due, and on which day a monthly one is.
final class ImplicitAnchors {
  private static final Set<String> WITHIN_A_DAY =
      Set.of("FREQ=SECONDLY", "FREQ=MINUTELY", "FREQ=HOURLY");

  private ImplicitAnchors() {}

  /// Returns `spec` with the stored anchor as its default, if its frequency and interval are the
  /// same.
  static JobSpec keep(JobDraft draft, JobSpec spec, JobSpec stored, Instant now) {
    Instant anchor = anchor(stored.schedule(), spec.schedule());
    // An anchor in the future was an explicit start, which the draft repeats or removes.
    if (anchor == null
        || Objects.requireNonNull(JobSchema.ANCHOR.of(stored)).isAfter(now)
        || spec.schedule().equals(stored.schedule())) {
      return spec;
    }
    JobSpec kept = spec.copy(it -> it.schedule = new ScheduleParser(draft, anchor).schedule());
    // A new COUNT that the past times already use up asks for a new series.
    boolean restarts =
        !part(spec.schedule(), "COUNT").equals(part(stored.schedule(), "COUNT"))
            && ScheduleCalculator.next(kept, now) == null;
    return restarts ? spec : kept;
  }

  private static @Nullable Instant anchor(Schedule stored, Schedule requested) {
    if (stored instanceof Schedule.EveryPeriod before
        && requested instanceof Schedule.EveryPeriod after
        && before.interval().equals(after.interval())) {
      return before.anchor();
    }
    if (stored instanceof Schedule.Recurrence before
        && requested instanceof Schedule.Recurrence after
        && part(before, "FREQ").equals(part(after, "FREQ"))
        && part(before, "INTERVAL").equals(part(after, "INTERVAL"))) {
      // In another zone, the same instant can belong to another day, week or month.
      return before.zone().equals(after.zone()) || WITHIN_A_DAY.contains(part(after, "FREQ"))
          ? before.anchor()
          : before
              .anchor()
              .atZone(ZoneId.of(before.zone()))
              .withZoneSameLocal(ZoneId.of(after.zone()))
              .toInstant();
    }
    return null;
  }

  /// Returns a part of a rule, which is in canonical form, or an empty string.
  private static String part(Schedule schedule, String name) {
    return schedule instanceof Schedule.Recurrence recurrence
        ? Stream.of(recurrence.rule().split(";", -1))
            .filter(part -> part.startsWith(name + "="))
            .findFirst()
            .orElse("")
        : "";
  }
}
