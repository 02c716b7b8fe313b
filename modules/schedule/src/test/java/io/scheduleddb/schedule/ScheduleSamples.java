package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/// Builds jobs for tests in which only the schedule matters.
public final class ScheduleSamples {
  public static final DstRules DST = DstRules.UNSPECIFIED;

  private ScheduleSamples() {}

  public static JobSpec of(Schedule schedule) {
    return of(schedule, Bounds.NONE, "any");
  }

  static JobSpec of(Schedule schedule, Bounds bounds, String id) {
    return new JobSpec(
        new JobId(id),
        schedule,
        bounds,
        new Policies(
            Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE),
        new Target.Http(
            "http://a/", "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(1)),
        RetryPolicy.FORMER_SHORT,
        new TreeMap<>(),
        null);
  }
}
