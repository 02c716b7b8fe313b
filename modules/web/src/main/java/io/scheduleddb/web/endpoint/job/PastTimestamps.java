package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Detects the jobs of one request that run at once because their `timestamp` is long past.
///
/// It judges the result, because a repeated request has the same timestamp but schedules nothing.
final class PastTimestamps {
  /// A computed time, or that of a request that waited in an outbox, can be hours old.
  private static final Duration TOLERANCE = Duration.ofHours(12);

  private final Set<Instant> requested = new HashSet<>();
  private final Instant oldestPlausible;

  PastTimestamps(Instant now) {
    oldestPlausible = now.minus(TOLERANCE);
  }

  /// Notes a job of the request. One with `misfire_max_age` states how old its time may be.
  void requested(JobDraft draft) {
    Instant time = draft.get(JobSchema.TIMESTAMP);
    if (time != null
        && time.isBefore(oldestPlausible)
        && draft.get(JobSchema.MISFIRE_MAX_AGE) == null) {
      requested.add(time.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  /// Returns the warnings about a job whose first execution the request schedules. They have only
  /// the date, so that clients recognize the same warning about their next job.
  List<String> about(JobSpec spec) {
    Instant time =
        spec.schedule() instanceof Schedule.Once once ? once.due() : spec.bounds().start();
    return time != null && requested.contains(time)
        ? List.of(
            "timestamp is in the past, on %s (UTC), so the job is due immediately; check the date, or set misfire_max_age to the age that you accept"
                .formatted(LocalDate.ofInstant(time, ZoneOffset.UTC)))
        : List.of();
  }
}
