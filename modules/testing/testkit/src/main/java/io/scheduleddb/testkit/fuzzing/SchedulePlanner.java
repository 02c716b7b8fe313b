package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.model.PlannedDestination;
import io.scheduleddb.testkit.model.PlannedSchedule;
import io.scheduleddb.testkit.model.PlannedSchedule.Episode;
import io.scheduleddb.testkit.model.SeenNotification;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Draws the jobs and destinations of a [HealthHistory].
final class SchedulePlanner {

  /// Its jobs inherit their destination.
  static final NamespaceName TEAM = new NamespaceName("team");

  /// It is at its `max_jobs`, so its notifications need overflow jobs.
  static final NamespaceName FULL = new NamespaceName("full");

  static final String HANDLER = "run";

  private static final Duration LONGEST_WORK = Duration.ofHours(4);

  private static final Set<Episode> OF_WEBHOOKS =
      EnumSet.of(
          Episode.PAUSED_QUEUE,
          Episode.ENDLESS_RETRIES,
          Episode.DEFAULT_RETRIES,
          Episode.PERMANENT_FAILURES,
          Episode.UNEVENTFUL);

  private static final Set<Episode> WITH_OUTCOMES =
      EnumSet.of(Episode.DEFAULT_RETRIES, Episode.ABANDONED_RETRY, Episode.PERMANENT_FAILURES);

  private final Random random;
  private final Instant start;
  private final List<PlannedDestination> shared;
  private final PlannedDestination ofTeam;

  SchedulePlanner(Random random, Instant start) {
    this.random = random;
    this.start = start;
    shared =
        List.of(
            destination("events", NotificationFormat.CLOUDEVENTS),
            destination("pagerduty", NotificationFormat.PAGERDUTY),
            destination("alertmanager", NotificationFormat.ALERTMANAGER));
    ofTeam = any(shared);
  }

  JobNotifications rulesOfTeam() {
    return JobNotifications.of(new NotificationRule(1, ofTeam.address()), null);
  }

  PlannedSchedule draw(String name) {
    Episode episode = any(List.of(Episode.values()));
    NamespaceName namespace = any(List.of(NamespaceName.DEFAULT, TEAM, FULL));
    PlannedDestination destination = namespace.equals(TEAM) ? ofTeam : any(shared);
    if (namespace.equals(FULL) && !destination.address().format().opensAlerts()) {
      // With a shared URL, a digest would hide the state of each job.
      destination = destination(name, NotificationFormat.CLOUDEVENTS);
    }
    Instant firstAffected = start.plus(minutes(10, 50));
    Duration length = episode == Episode.DEPLOYMENT ? minutes(5, 50) : minutes(70, 170);
    return new PlannedSchedule(
        new JobId(namespace.qualify(name)),
        !OF_WEBHOOKS.contains(episode) || random.nextBoolean(),
        minutes(15, 40),
        episode,
        firstAffected,
        firstAffected.plus(length),
        destination,
        episode == Episode.ABANDONED_RETRY || random.nextInt(3) > 0 ? 1 : 2 + random.nextInt(3),
        WITH_OUTCOMES.contains(episode) ? null : overdueAfter());
  }

  private @Nullable Duration overdueAfter() {
    return switch (random.nextInt(12)) {
      case 0 -> NotificationRule.NEVER_OVERDUE;
      case 1, 2, 3 -> minutes(15, 100);
      default -> null;
    };
  }

  private PlannedDestination destination(String path, NotificationFormat format) {
    String routingKey = format == NotificationFormat.PAGERDUTY ? "routing-key" : null;
    Instant downAt = start.plus(minutes(0, 150));
    return new PlannedDestination(
        new NotificationDestination(SeenNotification.URL + path, format, List.of(), routingKey),
        downAt,
        random.nextBoolean() ? downAt : downAt.plus(minutes(5, 150)),
        any(List.of(404, 404, 503, 0)));
  }

  /// Returns the definition of a job, which has a queue of the same name to itself.
  JobDraft draft(PlannedSchedule plan) {
    NamespaceName namespace = plan.id().namespace();
    JobValues job =
        target(plan)
            .set(JobSchema.ID, plan.id().value())
            .set(JobSchema.INTERVAL, new JobInterval.Exact(plan.interval()))
            .set(JobSchema.ANCHOR, plan.firstAffected().minus(plan.interval().multipliedBy(4)))
            .set(JobSchema.OVERLAP_POLICY, overlap(plan));
    NotificationDestination own = namespace.equals(TEAM) ? null : plan.destination().address();
    if (own != null || plan.after() > 1 || plan.overdueAfter() != null) {
      job.set(JobSchema.ON_FAILURE, new NotificationRule(plan.after(), own, plan.overdueAfter()));
    }
    if (plan.episode() == Episode.ENDLESS_RETRIES) {
      job.set(JobSchema.MAX_ATTEMPTS, 100L)
          .set(JobSchema.INITIAL_BACKOFF, Duration.ofSeconds(10))
          .set(JobSchema.MULTIPLIER, 3.0)
          .set(JobSchema.MAX_BACKOFF, Duration.ofMinutes(10))
          .set(JobSchema.UNTIL_NEXT_EXECUTION, false);
    }
    return new JobDraft(job, plan.id().value(), null, namespace);
  }

  /// Returns the one-time job that occupies the worker of a schedule.
  static JobDraft competitor(PlannedSchedule plan) {
    String id = plan.id().value() + "-competitor";
    JobValues job = target(plan).set(JobSchema.ID, id).set(JobSchema.TIMESTAMP, plan.from());
    return new JobDraft(job, id, null, plan.id().namespace());
  }

  private static JobValues target(PlannedSchedule plan) {
    JobValues job = new JobValues().set(JobSchema.QUEUE, plan.id().value());
    if (plan.episode() == Episode.SLOW || plan.episode() == Episode.BUSY_WORKER) {
      job.set(JobSchema.WORK_TIMEOUT, LONGEST_WORK)
          .set(JobSchema.HEARTBEAT_TIMEOUT, EpisodeWorker.HEARTBEAT.multipliedBy(2));
    } else if (plan.hasWorker()) {
      // A retry is made only if its whole timeout fits before the next scheduled time.
      job.set(JobSchema.WORK_TIMEOUT, Duration.ofMinutes(2));
    }
    return plan.hasWorker()
        ? job.set(JobSchema.HANDLER, HANDLER)
        : job.set(JobSchema.WEBHOOK_URL, "http://work.test/");
  }

  /// Draws among the policies that don't turn an episode into another one.
  private Overlap overlap(PlannedSchedule plan) {
    Overlap overlap =
        any(
            switch (plan.episode()) {
              case SLOW, SLEEPING -> List.of(Overlap.SKIP, Overlap.QUEUE);
              case ABANDONED_RETRY -> List.of(Overlap.SKIP, Overlap.QUEUE, Overlap.REPLACE);
              case ABANDONED_QUICK_RETRY -> List.of(Overlap.SKIP, Overlap.QUEUE, Overlap.ALLOW);
              default -> List.of(Overlap.values());
            });
    // In a backlog, another execution can exceed the limit just after the recovery.
    return plan.overdueAfter() == null || overlap == Overlap.REPLACE ? overlap : Overlap.SKIP;
  }

  private Duration minutes(int least, int most) {
    return Duration.ofSeconds(random.nextLong(60L * least, 60L * most));
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
