package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/// Creates jobs for tests.
public final class JobSamples {
  static final Policies ONCE =
      new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
  static final Policies RECURRING =
      new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
  static final Policies AT_MOST_ONCE =
      new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_MOST_ONCE);

  private JobSamples() {}

  public static JobCommand.CreateJob once(String id, Instant due) {
    return create(id, new Schedule.Once(due), due, ONCE, Bounds.NONE);
  }

  static JobCommand.CreateJob atMostOnce(String id, Instant due) {
    return create(id, new Schedule.Once(due), due, AT_MOST_ONCE, Bounds.NONE);
  }

  static JobCommand.CreateJob every(String id, Duration interval, Instant anchor) {
    return every(id, interval, anchor, RECURRING, Bounds.NONE);
  }

  static JobCommand.CreateJob every(
      String id, Duration interval, Instant anchor, Policies policies, Bounds bounds) {
    return create(
        id, new Schedule.Every(interval, anchor), anchor.plus(interval), policies, bounds);
  }

  /// Returns a one-time job that calls `url`.
  static JobCommand.CreateJob once(String id, Instant due, String url) {
    return create(id, new Schedule.Once(due), due, ONCE, Bounds.NONE, url);
  }

  static JobCommand.CreateJob create(
      String id, Schedule schedule, Instant firstDue, Policies policies, Bounds bounds) {
    return create(id, schedule, firstDue, policies, bounds, "http://receiver.test/" + id);
  }

  private static JobCommand.CreateJob create(
      String id,
      Schedule schedule,
      Instant firstDue,
      Policies policies,
      Bounds bounds,
      String url) {
    Target target =
        new Target.Http(url, "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(30));
    RetryPolicy retry =
        new RetryPolicy(3, Duration.ofSeconds(1), 2, Duration.ofMinutes(5), false, null);
    JobSpec spec =
        new JobSpec(
            new JobId(id), schedule, bounds, policies, target, retry, new TreeMap<>(), null);
    return new JobCommand.CreateJob(spec, firstDue, null, null);
  }

  /// Returns the job with this queue and concurrency key.
  static JobCommand.CreateJob in(QueuePlacement placement, JobCommand.CreateJob create) {
    JobSpec spec = create.spec();
    JobSpec inLine =
        spec.copy(it -> {
          it.placement = placement;
          it.notifications = JobNotifications.NONE;
        });
    return new JobCommand.CreateJob(inLine, create.firstDue(), null, null);
  }

  /// Returns the job without a webhook URL.
  static JobCommand.CreateJob uncalled(JobCommand.CreateJob create) {
    JobSpec spec = create.spec();
    Target before = spec.target();
    Target nobody = new Target.None(null, before.timeout(), Target.Proof.NONE);
    JobSpec uncalled =
        spec.copy(it -> {
          it.target = nobody;
          it.notifications = JobNotifications.NONE;
        });
    return new JobCommand.CreateJob(uncalled, create.firstDue(), null, null);
  }

  /// Returns the draft of a one-time job.
  static JobDraft draft(String id, Instant due) {
    return draft(id, new JobValues().set(JobSchema.TIMESTAMP, due), Bounds.NONE);
  }

  /// Returns the draft of an interval job.
  static JobDraft draft(String id, Duration interval, Instant anchor, Bounds bounds) {
    JobInterval exact = new JobInterval.Exact(interval);
    return draft(
        id, new JobValues().set(JobSchema.INTERVAL, exact).set(JobSchema.ANCHOR, anchor), bounds);
  }

  /// Returns the draft of an unbounded interval job with this queue and concurrency key.
  static JobDraft draft(String id, Duration interval, Instant anchor, QueuePlacement placement) {
    JobInterval exact = new JobInterval.Exact(interval);
    JobValues when = new JobValues().set(JobSchema.INTERVAL, exact).set(JobSchema.ANCHOR, anchor);
    return draft(id, when, Bounds.NONE, placement);
  }

  /// Returns the draft of a job with these schedule fields.
  static JobDraft draft(String id, JobValues when, Bounds bounds) {
    return draft(id, when, bounds, QueuePlacement.NONE);
  }

  private static JobDraft draft(
      String id, JobValues when, Bounds bounds, QueuePlacement placement) {
    JobValues job = when.copy();
    job.set(JobSchema.ID, id);
    job.set(JobSchema.START_DATE, bounds.start());
    job.set(JobSchema.LAST_DATE, bounds.last());
    job.set(
        JobSchema.MAX_OCCURRENCES,
        bounds.maxOccurrences() == 0 ? null : (Long) bounds.maxOccurrences());
    job.set(JobSchema.MISFIRE_POLICY, Misfire.FIRE_ALL);
    job.set(JobSchema.QUEUE, placement.queue());
    job.set(JobSchema.PRIORITY, (long) placement.priority());
    job.set(JobSchema.CONCURRENCY_KEY, placement.key());
    job.set(JobSchema.WEBHOOK_URL, "http://receiver.test/new");
    return new JobDraft(job, null, null, NamespaceName.DEFAULT);
  }

  /// Returns the schedule fields with exclusions added.
  static JobValues without(JobExclusions exclude, JobValues when) {
    return when.copy()
        .set(JobSchema.EXCLUDE_CALENDARS, exclude.calendars())
        .set(JobSchema.EXCLUDE, exclude.own());
  }
}
