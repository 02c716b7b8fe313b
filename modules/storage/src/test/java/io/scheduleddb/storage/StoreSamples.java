package io.scheduleddb.storage;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.testkit.store.StoreTemplate;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Values for tests.
public final class StoreSamples {
  static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  static final Policies POLICIES =
      new Policies(
          Policies.Misfire.FIRE_LAST, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE);
  static final Target TARGET = target("{\"hello\":\"world\"}");

  public static final FailStop NO_FAILURE =
      (what, cause) -> {
        throw new AssertionError(what, cause);
      };

  static final String TRACEPARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private static final StoreTemplate<SqliteJobStore> TEMPLATE =
      new StoreTemplate<>(
          file -> SqliteJobStore.open(StorageOptions.of(file), NO_FAILURE, Telemetry.Store.NONE));

  private StoreSamples() {}

  /// Opens a store with the default options. A failure of the store fails the test.
  public static SqliteJobStore open(Path file) {
    return TEMPLATE.open(file);
  }

  static Target target(String payload) {
    return new Target.Http(
        "https://example.com/hook",
        "POST",
        List.of(),
        payload,
        Target.Body.ENVELOPE,
        Duration.ofSeconds(30));
  }

  public static Instant at(long second) {
    return T0.plusSeconds(second);
  }

  public static JobSpec spec(String id, Schedule schedule, Map<String, String> labels) {
    return new JobSpec(
        new JobId(id),
        schedule,
        Bounds.NONE,
        POLICIES,
        TARGET,
        RetryPolicy.FORMER_SHORT,
        new TreeMap<>(labels),
        null);
  }

  public static Job job(long number, JobSpec spec) {
    return new Job(
        number, spec, JobStatus.PENDING, at(60), 1, T0, T0, 1, null, null, null, Streak.NONE);
  }

  /// Returns a job that was created by a traced request.
  static Job traced(long number, TraceContext trace) {
    Job job = once(number);
    return new Job(
        number,
        job.spec(),
        JobStatus.PENDING,
        at(60),
        1,
        T0,
        T0,
        1,
        null,
        trace,
        null,
        Streak.NONE);
  }

  public static Job once(long number) {
    return job(number, spec("job-" + number, new Schedule.Once(at(60)), Map.of()));
  }

  /// Returns a job of the namespace `team`.
  static Job inTeam(long number) {
    String id = new NamespaceName("team").qualify("job");
    return job(number, spec(id, new Schedule.Once(at(60)), Map.of()));
  }

  /// Returns a job with a payload.
  static Job carrying(long number, String payload) {
    JobSpec spec = once(number).spec();
    return job(
        number,
        new JobSpec(
            spec.id(),
            spec.schedule(),
            spec.bounds(),
            spec.policies(),
            target(payload),
            spec.retry(),
            spec.labels(),
            null));
  }

  static Job hourly(long number) {
    Schedule schedule = new Schedule.Every(Duration.ofHours(1), T0);
    return job(number, spec("job-" + number, schedule, Map.of()));
  }

  /// One exclusion of each kind.
  static final Exclusions EXCLUSIONS =
      Exclusions.parse(
          """
          zone Europe/Berlin
          dates 2026-12-24 2026-12-31
          yearly --02-29 --12-25
          weekdays SATURDAY SUNDAY
          hours 22:00/06:00
          exact 2026-06-01T08:00:00Z/2026-06-01T09:00:00.001Z
          local 2026-07-27T00:00/2026-08-15T00:00
          rule FREQ=MONTHLY;COUNT=3 2026-01-01T12:00 PT4H UTC 2026-03-01T12:00 2026-02-01T12:00\
          """);

  /// Returns a job that uses calendars and has its own exclusions.
  static Job excluding(long number, String... calendars) {
    JobSpec spec = hourly(number).spec();
    return job(
        number,
        spec.copy(it -> {
          it.metadata = new JobMetadata(null, null, spec.labels());
          it.jitter = null;
          it.exclude = new JobExclusions(List.of(calendars), EXCLUSIONS);
          it.placement = QueuePlacement.NONE;
          it.notifications = JobNotifications.NONE;
        }));
  }

  static Job labelled(long number, Map<String, String> labels) {
    return job(number, spec("job-" + number, new Schedule.Once(at(60)), labels));
  }

  static SlotEntry entry(long slot, long job) {
    return new SlotEntry(slot, at(60), job, at(60), 1);
  }

  static SlotEntry entry(long slot, long atSecond, long job, long dueSecond, int attempt) {
    return new SlotEntry(slot, at(atSecond), job, at(dueSecond), attempt);
  }

  static Attempt attempt(int number) {
    return new Attempt(
        number,
        "node-1",
        17,
        Duration.ofMillis(3),
        new Attempt.Result(at(60), at(61), 200, "ok", null, null, null));
  }
}
