package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions.Policy;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Edits a job at random times, and compares its runs with a model that numbers the periods and
/// remembers the last one that has run. The properties `firstSeed` and `seeds` select the seeds.
class ScheduleEditModelTest {
  private static final JobId ID = new JobId("a");
  private static final List<String> ZONES =
      List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Dubai");

  /// A Monday on which a year begins.
  private static final LocalDate EPOCH = LocalDate.of(2024, 1, 1);

  @TempDir Path directory;

  private enum Unit {
    DAY(Period.ofDays(1), 1, "FREQ=DAILY"),
    WEEK(Period.ofDays(7), 7, "FREQ=WEEKLY"),
    MONTH(Period.ofMonths(1), 28, "FREQ=MONTHLY"),
    QUARTER(Period.ofMonths(3), 28, "FREQ=MONTHLY;INTERVAL=3"),
    YEAR(Period.ofYears(1), 28, "FREQ=YEARLY");

    @SuppressWarnings("ImmutableEnumChecker") // Period is immutable.
    final Period length;

    final int days;
    final String rule;

    Unit(Period length, int days, String rule) {
      this.length = length;
      this.days = days;
      this.rule = rule;
    }

    LocalDate start(int period) {
      return EPOCH.plus(length.multipliedBy(period));
    }
  }

  /// A schedule that is due on the day `offset` of each period.
  private record Plan(Unit unit, Policy policy, int offset, int hour, String zone, int syntax) {
    ZonedDateTime origin(int period) {
      return unit.start(period).plusDays(offset).atTime(hour, 0).atZone(ZoneId.of(zone));
    }

    Instant due(int period) {
      ZonedDateTime time = origin(period);
      while (policy != Policy.SKIP && time.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0) {
        time = time.plusDays(policy == Policy.NEXT_DAY ? 1 : -1);
      }
      return time.toInstant();
    }

    JobDraft draft() {
      JobValues job =
          new JobValues()
              .set(JobSchema.ID, ID.value())
              .set(JobSchema.WEBHOOK_URL, "https://example.com/a")
              .set(JobSchema.TIME_ZONE, zone);
      if (policy != Policy.SKIP) {
        job.set(JobSchema.EXCLUDE_CALENDARS, List.of("weekend"))
            .set(JobSchema.EXCLUDE_POLICY, policy);
      }
      switch (syntax) {
        case 0 -> job.set(JobSchema.CRON_EXPRESSION, cron());
        case 1 ->
            job.set(JobSchema.CRON_EXPRESSION, "0 " + cron())
                .set(JobSchema.CRON_DIALECT, Schedule.Dialect.SPRING);
        case 2 -> job.set(JobSchema.RRULE, unit.rule).set(JobSchema.ANCHOR, origin(0).toInstant());
        default ->
            job.set(JobSchema.INTERVAL, new JobInterval.Civil(unit.length))
                .set(JobSchema.ANCHOR, origin(0).toInstant());
      }
      return new JobDraft(job, null, null, ID.namespace());
    }

    private String cron() {
      String days =
          switch (unit) {
            case DAY -> "* * *";
            case WEEK -> "* * %d";
            case MONTH -> "%d * *";
            case QUARTER -> "%d 1,4,7,10 *";
            case YEAR -> "%d 1 *";
          };
      return "0 " + hour + " " + days.replace("%d", String.valueOf(offset + 1));
    }
  }

  private static final class History {
    private final Simulation simulation;
    private final Random random;
    private final List<Instant> expected = new ArrayList<>();
    private final List<Object> trace = new ArrayList<>();
    private Plan plan;
    private int lastRun = -1;
    private int pending;

    History(Simulation simulation, Random random) {
      this.simulation = simulation;
      this.random = random;
      Unit unit = Unit.values()[random.nextInt(Unit.values().length)];
      // Moves would merge the times of a daily job.
      plan = plan(unit, unit == Unit.DAY ? Policy.SKIP : Policy.values()[random.nextInt(3)]);
    }

    private Plan plan(Unit unit, Policy policy) {
      return new Plan(
          unit,
          policy,
          random.nextBoolean() ? random.nextInt(unit.days) : random.nextInt(Math.min(3, unit.days)),
          random.nextInt(6, 19),
          ZONES.get(random.nextInt(ZONES.size())),
          random.nextInt(4));
    }

    void run() {
      changeCalendar();
      // No operation coincides with a scheduled time.
      simulation.sleep(Duration.ofHours(random.nextInt(24 * 365)).plusMinutes(10));
      put();
      for (int step = 0; step < 25; step++) {
        int operation = random.nextInt(10);
        trace.add(operation + " at " + simulation.now());
        switch (operation) {
          case 0 -> simulation.store().write(it -> it.purge(simulation.now(), Instant.EPOCH, 999));
          case 1 -> changeCalendar();
          case 2 -> trigger();
          case 3 -> pauseAndResume();
          case 4, 5, 6 -> edit();
          default -> letTimePass();
        }
        assertEquals(plan.due(pending), simulation.job("a").nextDue(), trace::toString);
      }
      assertEquals(
          expected,
          simulation.deliveries().stream().map(CallSender.Delivery::due).toList(),
          trace::toString);
    }

    private void edit() {
      Plan before = plan;
      int owed = pending;
      plan = plan(plan.unit, plan.policy);
      if (plan.equals(before)) {
        return;
      }
      LocalDate today = LocalDate.ofInstant(simulation.now(), ZoneId.of(plan.zone));
      put();
      // As for any dropped time, nothing is reported if the next run is at most an hour later.
      boolean isDropped =
          lastRun < owed
              && pending > owed
              && !plan.unit.start(owed).isAfter(today)
              && plan.due(pending).isAfter(before.due(owed).plus(Duration.ofHours(1)));
      ScheduleEdit edit = simulation.job("a").spec().edit();
      assertEquals(isDropped ? before.due(owed) : null, edit.dropped(), trace::toString);
    }

    private void put() {
      trace.add(plan);
      Instant now = simulation.now();
      simulation.ask(jobs -> jobs.replace(plan.draft(), null, Precondition.none()));
      pending = lastRun + 1;
      while (!plan.due(pending).isAfter(now) && !plan.origin(pending).toInstant().isAfter(now)) {
        pending++;
      }
      advanceTo(now.plusSeconds(2));
    }

    /// Often stops within hours of the pending time, where an edit matters most.
    private void letTimePass() {
      int hours = random.nextInt(-12, 24 * random.nextInt(1, plan.unit.days + 1));
      advanceTo(plan.due(pending).plus(Duration.ofHours(hours).plusMinutes(10)));
    }

    private void advanceTo(Instant target) {
      while (!plan.due(pending).isAfter(target)) {
        skipTo(plan.due(pending));
        expected.add(plan.due(pending));
        lastRun = pending++;
      }
      skipTo(target);
    }

    private void skipTo(Instant time) {
      if (time.isAfter(simulation.now())) {
        simulation.sleep(Duration.between(simulation.now(), time));
      }
      simulation.advance(Duration.ofSeconds(1));
    }

    private void trigger() {
      expected.add(
          simulation.ask(jobs -> jobs.trigger(ID, null, null, null, Precondition.none())).due());
      simulation.advance(Duration.ofSeconds(1));
    }

    private void pauseAndResume() {
      simulation.askServices(services ->
          services.pauses().pause(ID, null, Misfire.FIRE_ALL, false, null, Precondition.none()));
      simulation.resume("a");
      simulation.advance(Duration.ofSeconds(1));
    }

    /// Makes the leader compute the job's next time again.
    private void changeCalendar() {
      Exclusions weekend =
          new Exclusions(
              Exclusions.JOB_ZONE,
              new TreeSet<>(List.of(EPOCH.minusDays(trace.size()))),
              new TreeSet<>(),
              new TreeSet<>(List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY)),
              List.of(),
              List.of(),
              List.of());
      simulation.askServices(services -> services.calendars().put("weekend", weekend, null));
      simulation.advance(Duration.ofSeconds(1));
    }
  }

  @Test
  void eachPeriodRunsOnceOrIsReportedAsDropped() throws IOException {
    int first = Integer.getInteger("firstSeed", 1);
    for (int seed = first; seed < first + Integer.getInteger("seeds", 25); seed++) {
      try (Simulation simulation =
          new Simulation(Files.createDirectory(directory.resolve("seed-" + seed)), seed)) {
        // Consecutive seeds give similar first values.
        new History(simulation, new Random(new Random(seed).nextLong())).run();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  @Test
  void anEditOnlyMovesTheNextTimeDuringARollingUpgrade() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_5;
      Plan first = new Plan(Unit.DAY, Policy.SKIP, 0, 13, "UTC", 0);
      Plan second = new Plan(Unit.DAY, Policy.SKIP, 0, 18, "UTC", 0);
      simulation.ask(jobs -> jobs.create(first.draft()));
      simulation.sleep(Duration.ofHours(1));
      simulation.advance(Duration.ofSeconds(5));

      simulation.ask(jobs -> jobs.replace(second.draft(), null, Precondition.none()));

      assertEquals(Instant.parse("2026-06-02T18:00:00Z"), simulation.job("a").nextDue());
      assertNull(simulation.job("a").spec().edit());
    }
  }
}
