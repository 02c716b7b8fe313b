package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The namespace `t` has expensive schedules. Its background searches run only when a test runs
/// them, so everything else that happens is independent of how long they take.
@Tag("extended")
class ExpensiveScheduleTest {
  private static final NamespaceName TENANT = new NamespaceName("t");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int BUFFERED = 40;

  /// The inline budget: per namespace in 100 ms, and for each of the two searches of a job.
  private static final int WINDOW_STEPS = 100_000;

  private static final int JOB_STEPS = 2_000;

  @TempDir Path directory;
  private final Queue<Runnable> held = new ArrayDeque<>();
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation =
        new Simulation(
            directory, 1, new Simulation.Limits(Duration.ofSeconds(10), 1024, 128, 500, BUFFERED));
    holdSearches();
    simulation.advance(SECOND);
    simulation.apply(new NamespaceCommand.PutNamespace(TENANT, Quota.NONE));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void holdSearches() {
    simulation
        .scheduler()
        .searchOn((namespace, search) -> {
          if (namespace.equals(TENANT)) {
            held.add(search);
          } else {
            search.run();
          }
        });
  }

  private String put(String name, Exclusions exclusions) {
    Reply reply = simulation.apply(new CalendarCommand.PutCalendar(name, exclusions, null));
    assertInstanceOf(Reply.CalendarStored.class, reply);
    return name;
  }

  /// Stores a job without searching its schedule, as an earlier release may have.
  private void store(String id, Duration interval, Instant first, List<String> calendars) {
    JobSpec plain = JobSamples.every(id, interval, first).spec();
    JobSpec spec =
        plain.copy(it -> {
          it.exclude = new JobExclusions(calendars, null);
          it.notifications = JobNotifications.NONE;
        });
    Reply reply = simulation.apply(new JobCommand.CreateJob(spec, first, null, null));
    assertInstanceOf(Reply.Stored.class, reply);
  }

  private List<String> rareRulesAndDays(int calendars, int days) {
    List<String> names = new ArrayList<>(List.of(put("t/z", CostlyCalendars.days(days))));
    IntStream.range(0, calendars)
        .forEach(i -> names.add(put("t/r" + i, CostlyCalendars.rareRules())));
    return names;
  }

  private static long steps(Runnable work) {
    long[] steps = {0};
    WorkMeter meter = more -> steps[0] += more;
    ScopedValue.where(WorkMeter.CURRENT, meter).run(work);
    return steps[0];
  }

  private int searches() {
    return simulation.ask(jobs -> jobs.vitals().searches());
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), in(second)));
  }

  /// Runs searches until none is left, and returns their steps.
  private long finishSearches() {
    long steps = 0;
    while (!held.isEmpty()) {
      steps += steps(held.remove());
      simulation.settle();
    }
    return steps;
  }

  @Test
  void rarelyMatchingRulesAreSearchedInTheBackgroundAndCheaply() {
    store("t/job", DAY, in(5), rareRulesAndDays(4, 899));
    simulation.apply(JobSamples.every("other", SECOND, in(3)));
    advanceTo(7);
    assertEquals(List.of(in(4), in(5), in(6), in(7)), simulation.arrivals("other"));
    assertEquals(1, searches());
    long steps = finishSearches();
    assertTrue(steps < 5_000_000, steps + " steps");
    assertEquals(List.of(in(7)), simulation.arrivals("t/job"));
    assertEquals(in(5).plus(DAY.multipliedBy(900)), simulation.job("t/job").nextDue());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void theWorstCalendarsTakeABoundedNumberOfStepsOnTheDispatcher(long seed) {
    Random random = new Random(seed);
    List<String> names = new ArrayList<>(List.of(put("t/z", CostlyCalendars.days(900))));
    IntStream.range(0, 15).forEach(i -> names.add(put("t/c" + i, CostlyCalendars.any(random))));
    // Caches them, so that the dispatcher begins each search itself. No rule starts in year 0.
    names.forEach(name ->
        simulation.askServices(all -> all.overview().excludedDays(name, 0, Consistency.LOCAL)));
    int jobs = 100;
    for (int i = 0; i < jobs; i++) {
      Collections.shuffle(names, random);
      List<String> some = new ArrayList<>(names.subList(0, 1 + random.nextInt(names.size())));
      some.add("t/z");
      store("t/job" + i, DAY, in(5), some);
    }
    simulation.apply(JobSamples.once("other", in(5)));
    advanceTo(4);
    long steps = steps(() -> advanceTo(5));
    assertTrue(steps > 0 && steps <= WINDOW_STEPS + jobs * JOB_STEPS, steps + " steps");
    assertEquals(List.of(in(5)), simulation.arrivals("other"));
    long oneSearch = steps(held.remove());
    assertTrue(oneSearch < 200_000_000, oneSearch + " steps");
  }

  @Test
  void manyModeratelyExpensiveJobsShareOneBudgetAndAreAllDelivered() {
    List<String> names = rareRulesAndDays(1, 20);
    int jobs = 150;
    IntStream.range(0, jobs).forEach(i -> store("t/job" + i, DAY, in(5), names));
    store("t/first", DAY, in(3), names);
    advanceTo(4);
    finishSearches();
    long steps = steps(() -> advanceTo(5));
    assertTrue(steps <= WINDOW_STEPS + jobs * JOB_STEPS, steps + " steps");
    int waiting = searches();
    assertTrue(waiting > 0 && waiting <= BUFFERED / 2, waiting + " wait in memory");
    for (int second = 6; second < 15; second++) {
      finishSearches();
      advanceTo(second);
    }
    for (int i = 0; i < jobs; i++) {
      assertEquals(1, simulation.arrivals("t/job" + i).size(), "job " + i);
      assertEquals(in(5).plus(DAY.multipliedBy(21)), simulation.job("t/job" + i).nextDue());
    }
  }

  @Test
  void theBacklogOfAnOutageIsSearchedInTheBackground() {
    store("t/job", SECOND, in(5), rareRulesAndDays(2, 1));
    simulation.sleep(Duration.ofSeconds(600));
    simulation.crash();
    holdSearches();
    simulation.advance(SECOND);
    assertEquals(List.of(), simulation.outcomes("t/job"));
    finishSearches();
    simulation.advance(Duration.ofMillis(100));
    assertEquals(597, Collections.frequency(simulation.outcomes("t/job"), Outcome.MISSED));
    assertEquals(in(603), simulation.job("t/job").nextDue());
  }

  @Test
  void aResultIsDiscardedWhenItsCalendarHasChanged() {
    store("t/job", DAY, in(5), rareRulesAndDays(1, 5));
    advanceTo(6);
    held.remove().run();
    put("t/z", Exclusions.parse("zone UTC\ndates " + CostlyCalendars.TODAY));
    simulation.settle();
    finishSearches();
    assertEquals(List.of(), simulation.arrivals("t/job"));
    assertEquals(in(5).plus(DAY), simulation.job("t/job").nextDue());
  }

  @Test
  void deletingAJobAbortsItsSearch() {
    store("t/job", DAY, in(5), rareRulesAndDays(4, 899));
    advanceTo(6);
    assertFalse(held.isEmpty());
    simulation.apply(new JobCommand.DeleteJob(new JobId("t/job")));
    simulation.settle();
    assertEquals(0, searches());
    assertEquals(0, finishSearches());
  }

  @Test
  void aSlowCalendarChangeDoesNotDelayThatOfAnotherNamespace() {
    store("t/job", DAY, in(5).plus(DAY), rareRulesAndDays(1, 1));
    store("other", DAY, in(5).plus(DAY), List.of(put("z", Exclusions.none("UTC"))));
    put("t/z", CostlyCalendars.days(899));
    put("z", CostlyCalendars.days(3));
    advanceTo(2);
    assertEquals(in(5).plus(DAY.multipliedBy(4)), simulation.job("other").nextDue());
    assertEquals(in(5).plus(DAY), simulation.job("t/job").nextDue());
    finishSearches();
    advanceTo(3);
    assertEquals(in(5).plus(DAY.multipliedBy(900)), simulation.job("t/job").nextDue());
  }

  @Test
  void aJobHasAtMostAThousandExceptionsOfItsOwn() {
    String except =
        IntStream.range(0, 501)
            .mapToObj(i -> CostlyCalendars.TODAY.plusDays(i) + "T00:00")
            .collect(Collectors.joining(","));
    String rule = "\nrule FREQ=DAILY 2001-01-01T00:00 PT1H - - " + except;
    JobExclusions own = new JobExclusions(List.of(), Exclusions.parse("zone UTC" + rule + rule));
    JobValues daily = new JobValues().set(JobSchema.INTERVAL, new JobInterval.Exact(DAY));
    JobDraft draft = JobSamples.draft("job", JobSamples.without(own, daily), Bounds.NONE);
    ProblemException refusal =
        assertThrows(ProblemException.class, () -> simulation.ask(jobs -> jobs.create(draft)));
    assertEquals("/exclude/rules", refusal.problem().errors().getFirst().pointer());
  }
}
