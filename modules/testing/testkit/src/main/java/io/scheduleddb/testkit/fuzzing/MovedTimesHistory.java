package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.promises.ExcludedTimesMove;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// A history of several days, in which jobs with an `exclude_policy` use a random calendar while
/// nodes freeze and fail. [ExcludedTimesMove] must hold.
final class MovedTimesHistory {
  private static final int DAYS = 6;
  private static final int JOBS = 5;
  private static final int MAX_TRIES = 20;
  private static final Duration FROZEN = Duration.ofHours(6);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final boolean movesBack;

  MovedTimesHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    movesBack = random.nextBoolean();
    cluster = setup.start(random.nextBoolean() ? 1 : 3, true, false);
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(10));
  }

  void play() {
    Instant start = cluster.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
    Instant last = start.plus(Duration.ofDays(DAYS));
    SortedSet<LocalDate> closed = new TreeSet<>();
    for (int i = 0; i < 3; i++) {
      closed.add(LocalDate.ofInstant(start, ZoneOffset.UTC).plusDays(random.nextInt(DAYS)));
    }
    putCalendar("closed", closed);
    Instant payday = last.minus(Duration.ofDays(1));
    putCalendar("changing", daysBefore(payday));
    send(it -> it.jobs().create(payroll("payroll", payday)));
    send(it -> it.jobs().create(payroll("paused", payday).paused()));
    List<Duration> intervals = new ArrayList<>();
    for (int i = 0; i < JOBS; i++) {
      intervals.add(Duration.ofHours(6L * (1 + random.nextInt(9)) + random.nextInt(2)));
      create("job-" + i, intervals.getLast(), start, last);
    }
    NodeFaults faults = new NodeFaults(cluster);
    while (!cluster.now().isAfter(last)) {
      cluster.nodes().forEach(node -> node.freeze(FROZEN));
      cluster.advance(FROZEN.plusSeconds(15));
      if (random.nextInt(3) == 0) {
        putCalendar("changing", daysBefore(payday));
      }
      if (random.nextInt(4) == 0) {
        faults.step();
        cluster.advance(Duration.ofSeconds(25));
      }
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofMinutes(2));
    ExcludedTimesMove promise = new ExcludedTimesMove(closed, start, last, movesBack);
    JobStore.Reader store = Objects.requireNonNull(cluster.leader()).reader();
    for (int i = 0; i < JOBS; i++) {
      promise.ended(new JobId("job-" + i), intervals.get(i), store);
    }
    promise.ran(new JobId("payroll"), 1, store);
    promise.ran(new JobId("paused"), 0, store);
  }

  /// Returns up to three consecutive days that end with that of `time`.
  private SortedSet<LocalDate> daysBefore(Instant time) {
    SortedSet<LocalDate> days = new TreeSet<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      days.add(LocalDate.ofInstant(time, ZoneOffset.UTC).minusDays(days.size()));
    }
    return days;
  }

  private void putCalendar(String name, SortedSet<LocalDate> days) {
    Exclusions calendar =
        new Exclusions(
            "UTC", days, new TreeSet<>(), new TreeSet<>(), List.of(), List.of(), List.of());
    send(it -> it.calendars().put(name, calendar, null));
  }

  /// Returns a job with one time a year, which a changing calendar moves back and forth.
  private static JobDraft payroll(String id, Instant time) {
    ZonedDateTime at = time.atZone(ZoneOffset.UTC);
    String cron = "0 %d %d %d *".formatted(at.getHour(), at.getDayOfMonth(), at.getMonthValue());
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.CRON_EXPRESSION, cron)
            .set(JobSchema.EXCLUDE_CALENDARS, List.of("changing"))
            .set(JobSchema.EXCLUDE_POLICY, JobExclusions.Policy.PREVIOUS_DAY);
    return new JobDraft(job, id, null, NamespaceName.DEFAULT);
  }

  private void create(String id, Duration interval, Instant start, Instant last) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.INTERVAL, new JobInterval.Exact(interval))
            .set(JobSchema.START_DATE, start)
            .set(JobSchema.LAST_DATE, last)
            .set(JobSchema.MISFIRE_POLICY, Policies.Misfire.FIRE_ALL)
            .set(JobSchema.EXCLUDE_CALENDARS, List.of("closed"))
            .set(
                JobSchema.EXCLUDE_POLICY,
                movesBack ? JobExclusions.Policy.PREVIOUS_DAY : JobExclusions.Policy.NEXT_DAY);
    send(it -> it.jobs().create(new JobDraft(job, id, null, NamespaceName.DEFAULT)));
  }

  private void send(Function<Services, Object> request) {
    AtomicBoolean isDone = new AtomicBoolean();
    for (int i = 0; i < MAX_TRIES && !isDone.get(); i++) {
      cluster.after(
          Duration.ZERO,
          () -> isDone.compareAndSet(false, cluster.someNode().await(request) != null));
      cluster.advance(Duration.ofSeconds(3));
    }
  }
}
