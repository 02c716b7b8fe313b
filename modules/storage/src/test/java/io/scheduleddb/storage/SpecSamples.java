package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Specs of every kind. `schema-015.db` holds the specs of [#all], so add new samples elsewhere.
public final class SpecSamples {
  private static final String ODD = "žluťoučký 馬 🐎 \\ \\n \n \r\n = : \u0000 'quote' \"x\"";

  private static final List<QueuePlacement> LINES =
      List.of(
          QueuePlacement.NONE,
          new QueuePlacement("mail", 5, null),
          new QueuePlacement(null, 5, "k"),
          new QueuePlacement("mail", 0, "customer 7"),
          new QueuePlacement(null, 9, null));

  private SpecSamples() {}

  /// Returns all samples, each with a unique ID.
  public static List<JobSpec> all() {
    return Stream.of(schedules(), policies(), targets(), retries(), texts(), exclusions())
        .flatMap(List::stream)
        .toList();
  }

  static List<JobSpec> schedules() {
    List<Schedule> schedules =
        List.of(
            new Schedule.Once(at(1)),
            new Schedule.Once(Instant.EPOCH),
            new Schedule.Once(Instant.ofEpochMilli(-1)),
            new Schedule.Cron("*/5 9-17 * * MON-FRI", "Europe/Prague"),
            new Schedule.Cron(
                "0 0 0 ? * L 2030",
                "UTC",
                Schedule.Dialect.QUARTZ,
                new DstRules(DstRules.Gap.SKIP, DstRules.Overlap.ONCE)),
            new Schedule.EveryPeriod(
                Period.ofDays(1),
                at(8),
                "UTC",
                new DstRules(DstRules.Gap.SKIP, DstRules.Overlap.TWICE)),
            new Schedule.Every(Duration.parse("PT1H30M0.001S"), at(7)),
            new Schedule.EveryPeriod(Period.of(1, 2, 3), at(8), "No/Such_Zone"),
            new Schedule.Recurrence("FREQ=DAILY", at(9), "Europe/Prague", null),
            new Schedule.Recurrence(
                "FREQ=DAILY;COUNT=2", at(9), "UTC", LocalDateTime.parse("1969-12-31T23:59:59")));
    List<JobSpec> specs = new ArrayList<>();
    for (Schedule schedule : schedules) {
      specs.add(StoreSamples.spec("schedule-" + specs.size(), schedule, Map.of()));
    }
    return specs;
  }

  static List<JobSpec> policies() {
    List<JobSpec> specs = new ArrayList<>();
    for (var misfire : Policies.Misfire.values()) {
      for (var overlap : Policies.Overlap.values()) {
        for (var guarantee : Policies.Guarantee.values()) {
          int n = specs.size();
          Duration maxAge = n % 2 == 0 ? null : Duration.ofMillis(10_000 + n);
          specs.add(policies(n, new Policies(misfire, overlap, guarantee, maxAge, 0)));
        }
      }
    }
    return specs;
  }

  private static JobSpec policies(int n, Policies policies) {
    return new JobSpec(
        new JobId("policies-" + n),
        new Schedule.Cron("@daily", "UTC"),
        new Bounds(at(1), at(2), n),
        policies,
        StoreSamples.TARGET,
        RetryPolicy.FORMER_SHORT,
        new JobMetadata(null, null, new TreeMap<>()),
        n % 3 == 0 ? null : Duration.ofMillis(1 + n),
        JobExclusions.NOTHING,
        LINES.get(n % LINES.size()),
        JobNotifications.NONE);
  }

  /// Covers ordered headers with colons, spaces and backslashes; missing, empty and large payloads;
  /// and a job without a receiver.
  static List<JobSpec> targets() {
    List<Target.Header> headers =
        List.of(
            new Target.Header("X-Time", "12:30: now: "),
            new Target.Header("A", ""),
            new Target.Header("X-Time", " leading \\n and \\ trailing \\"),
            new Target.Header("odd: name\\", ": 馬"));
    Duration shortest = Duration.ofMillis(1);
    List<Target> targets =
        List.of(
            new Target.Http(
                "http://[::1]:80/ä?b=c#d", "PATCH", headers, null, Target.Body.RAW, shortest),
            new Target.None(null, shortest, Target.Proof.NONE),
            StoreSamples.target(""),
            StoreSamples.target("x".repeat(1 << 20)));
    List<JobSpec> specs = new ArrayList<>();
    for (Target target : targets) {
      specs.add(with("target-" + specs.size(), target, RetryPolicy.FORMER_SHORT));
    }
    return specs;
  }

  static List<JobSpec> retries() {
    List<RetryPolicy> policies =
        List.of(
            new RetryPolicy(1, Duration.ZERO, 1, Duration.ZERO, false, Duration.ZERO),
            new RetryPolicy(
                100, Duration.ofMillis(7), 1.75, Duration.ofDays(2), true, Duration.ofHours(1)),
            new RetryPolicy(5, Duration.ofSeconds(1), 2.0, Duration.ofMinutes(5), true, null),
            RetryPolicy.DEFAULT,
            RetryPolicy.FORMER_SHORT.with(new RetryOn(List.of())),
            RetryPolicy.DEFAULT.with(new RetryOn(List.of("default", "404"))));
    List<JobSpec> specs = new ArrayList<>();
    for (RetryPolicy retry : policies) {
      specs.add(with("retry-" + specs.size(), StoreSamples.TARGET, retry));
    }
    return specs;
  }

  private static JobSpec with(String id, Target target, RetryPolicy retry) {
    return new JobSpec(
        new JobId(id),
        new Schedule.Once(at(1)),
        Bounds.NONE,
        StoreSamples.POLICIES,
        target,
        retry,
        new TreeMap<>(),
        null);
  }

  /// Covers arbitrary text in the payload, labels and description.
  static List<JobSpec> texts() {
    Map<String, String> labels = Map.of("env", "prod", "a=b\\", ODD, ODD, "", "z", "\\");
    return List.of(
        new JobSpec(
            new JobId("odd"),
            new Schedule.Once(at(1)),
            Bounds.NONE,
            StoreSamples.POLICIES,
            StoreSamples.target(ODD),
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(labels),
            ODD));
  }

  static List<JobSpec> exclusions() {
    return List.of(
        StoreSamples.excluding(1).spec(), StoreSamples.excluding(2, "holidays", "closed").spec());
  }
}
