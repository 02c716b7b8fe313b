package io.scheduleddb.storage.search;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StoreSamples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that searches return the same jobs as a full scan.
class JobSearchTest {
  private static final int JOBS = 300;

  /// Null means all namespaces.
  private static final List<@Nullable NamespaceName> NAMESPACES =
      Arrays.asList(
          null, NamespaceName.DEFAULT, new NamespaceName("billing"), new NamespaceName("none"));

  @TempDir Path directory;

  @Test
  void everyFilterFindsWhatAScanFinds() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    try (var store = StoreSamples.open(directory.resolve("a.db"))) {
      List<Job> all = fill(store, random);
      for (int i = 0; i < 200; i++) {
        JobFilter filter = filter(random);
        long after = random.nextInt(3) == 0 ? 0 : all.get(random.nextInt(JOBS)).number();
        int limit = 1 + random.nextInt(40);
        assertEquals(
            scan(all, filter, after, limit),
            store.reader().jobs(filter, after, limit),
            () -> "seed " + seed + ", " + filter + " after " + after);
        assertEquals(
            scan(all, filter, 0, JOBS).size(), store.reader().count(filter, JOBS), "seed " + seed);
      }
    }
  }

  private static List<Job> fill(SqliteJobStore store, Random random) {
    List<Job> all = new ArrayList<>();
    store.write(writer -> {
      NamespaceName billing = new NamespaceName("billing");
      writer
          .namespaces()
          .put(new Namespace(billing, Quota.NONE, false, at(0), at(0), JobNotifications.NONE));
      for (int i = 1; i <= JOBS; i++) {
        NamespaceName namespace = i > JOBS / 2 ? billing : NamespaceName.DEFAULT;
        Job job = random(writer.nextNumber(namespace), namespace, random);
        writer.insert(job, null);
        all.add(job);
      }
      return true;
    });
    return all;
  }

  private static Job random(long number, NamespaceName namespace, Random random) {
    Schedule schedule =
        random.nextBoolean()
            ? new Schedule.Once(at(1))
            : new Schedule.Every(Duration.ofHours(1), at(1));
    Map<String, String> labels = new TreeMap<>();
    if (random.nextBoolean()) {
      labels.put("env", random.nextBoolean() ? "prod" : "test");
    }
    if (random.nextInt(4) == 0) {
      labels.put("team", "a");
    }
    Job job =
        StoreSamples.job(
            number, StoreSamples.spec(namespace.qualify("job-" + number), schedule, labels));
    Streak streak =
        random.nextBoolean()
            ? Streak.NONE
            : Streak.NONE.then(Outcome.values()[random.nextInt(Outcome.values().length)], false);
    Stall stall = new Stall(JobHealth.Reason.NO_WORKER, at(1), "it has no worker", true);
    HealthRecord health =
        random.nextInt(4) == 0 ? HealthRecord.NONE.stalled(stall, at(1)) : HealthRecord.NONE;
    return job.withHealth(health).withStreak(streak).as(status(random));
  }

  private static JobStatus status(Random random) {
    return JobStatus.values()[random.nextInt(JobStatus.values().length)];
  }

  private static JobFilter filter(Random random) {
    Set<JobStatus> statuses =
        switch (random.nextInt(3)) {
          case 0 -> Set.of();
          case 1 -> Set.of(status(random));
          default -> Set.of(JobStatus.PENDING, JobStatus.FAILED);
        };
    Boolean recurring = random.nextBoolean() ? null : (Boolean) random.nextBoolean();
    Map<String, String> labels =
        switch (random.nextInt(4)) {
          case 0 -> Map.of("env", "prod");
          case 1 -> Map.of("env", "test", "team", "a");
          case 2 -> Map.of("env", "nowhere");
          default -> Map.of();
        };
    String text =
        switch (random.nextInt(4)) {
          case 0 -> "B-1" + random.nextInt(10);
          case 1 -> "job_";
          default -> null;
        };
    Set<Outcome> lastOutcomes =
        switch (random.nextInt(4)) {
          case 0 -> Set.of(Outcome.COMPLETED);
          case 1 -> Set.of(Outcome.FAILED, Outcome.TIMEOUT, Outcome.MISSED);
          default -> Set.of();
        };
    return new JobFilter(
        statuses,
        recurring,
        labels,
        Set.of(),
        text,
        lastOutcomes,
        random.nextBoolean(),
        NAMESPACES.get(random.nextInt(NAMESPACES.size())),
        null,
        null,
        ContentFilter.ANY,
        random.nextInt(3) > 0 ? null : (Boolean) random.nextBoolean());
  }

  private static List<Job> scan(List<Job> all, JobFilter filter, long after, int limit) {
    boolean down = filter.newestFirst();
    return (down ? all.reversed() : all)
        .stream()
            .filter(job -> down ? after == 0 || job.number() < after : job.number() > after)
            .filter(job ->
                filter.namespace() == null || filter.namespace().equals(job.id().namespace()))
            .filter(job -> filter.statuses().isEmpty() || filter.statuses().contains(job.status()))
            .filter(job -> fits(job, filter.recurring()))
            .filter(job -> job.spec().labels().entrySet().containsAll(filter.labels().entrySet()))
            .filter(job -> filter.text() == null || hasText(job, filter.text()))
            .filter(job ->
                filter.lastOutcomes().isEmpty()
                    || (job.lastOutcome() != null
                        && filter.lastOutcomes().contains(job.lastOutcome())))
            .filter(job ->
                filter.healthy() == null
                    || (JobHealth.of(job) != null
                        && filter.healthy() == JobHealth.of(job).isHealthy()))
            .limit(limit)
            .toList();
  }

  private static boolean hasText(Job job, String text) {
    return job.spec().id().value().contains(text.toLowerCase(Locale.ROOT));
  }

  private static boolean fits(Job job, Boolean recurring) {
    return recurring == null || job.spec().schedule().recurring() == recurring;
  }
}
