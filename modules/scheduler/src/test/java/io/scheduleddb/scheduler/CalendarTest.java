package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Jobs with exclusions. They are due every ten seconds.
class CalendarTest {
  private static final String NAME = "closed";

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Returns excluded periods, given as pairs of start and end seconds.
  private static Exclusions closed(int... seconds) {
    List<Period> periods = new ArrayList<>();
    for (int i = 0; i < seconds.length; i += 2) {
      periods.add(new Period.Exact(in(seconds[i]), in(seconds[i + 1])));
    }
    return new Exclusions(
        "UTC", new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), List.of(), periods, List.of());
  }

  private static Exclusions always() {
    return new Exclusions(
        "UTC",
        new TreeSet<>(),
        new TreeSet<>(),
        new TreeSet<>(List.of(DayOfWeek.values())),
        List.of(),
        List.of(),
        List.of());
  }

  private void put(Exclusions exclusions) {
    assertInstanceOf(
        Reply.CalendarStored.class,
        simulation.apply(new CalendarCommand.PutCalendar(NAME, exclusions, null)));
  }

  private static JobDraft draft(String id, JobExclusions exclude, long most) {
    JobInterval ten = new JobInterval.Exact(Duration.ofSeconds(10));
    JobValues when = new JobValues().set(JobSchema.INTERVAL, ten).set(JobSchema.ANCHOR, in(0));
    return JobSamples.draft(id, JobSamples.without(exclude, when), new Bounds(null, null, most));
  }

  private void create(String id, long most) {
    JobDraft draft = draft(id, new JobExclusions(List.of(NAME), null), most);
    simulation.ask(jobs -> jobs.create(draft));
  }

  private List<Instant> arrivalsAfter(int seconds) {
    simulation.advance(Duration.between(simulation.now(), in(seconds)));
    return simulation.arrivals("a");
  }

  @Test
  void aJobDoesNotRunAtAnExcludedInstant() {
    put(closed(10, 30));
    create("a", 3);
    assertEquals(in(30), simulation.job("a").nextDue());
    assertEquals(
        List.of(in(30), in(40), in(50)),
        simulation.ask(jobs -> jobs.next(new JobId("a"), 10, Consistency.LOCAL)));
    assertEquals(List.of(in(30), in(40), in(50)), arrivalsAfter(80));
    assertEquals(3, simulation.history("a").size());
  }

  private List<Instant> next(JobValues when) {
    JobDraft draft =
        JobSamples.draft(
            "z", JobSamples.without(new JobExclusions(List.of(NAME), null), when), Bounds.NONE);
    return simulation.ask(jobs -> jobs.preview(draft, 1)).outlook().next();
  }

  private static JobValues daily(String zone) {
    return new JobValues()
        .set(JobSchema.CRON_EXPRESSION, "0 0 * * *")
        .set(JobSchema.TIME_ZONE, zone);
  }

  @Test
  void aCalendarWithoutAZoneExcludesEachJobsLocalDay() {
    put(Exclusions.parse("zone " + Exclusions.JOB_ZONE + "\ndates 2026-06-02 2026-06-03"));
    assertEquals(List.of(Instant.parse("2026-06-03T15:00:00Z")), next(daily("Asia/Tokyo")));
    assertEquals(List.of(Instant.parse("2026-06-04T00:00:00Z")), next(daily("UTC")));
    assertEquals(List.of(Instant.parse("2026-06-04T04:00:00Z")), next(daily("America/New_York")));
  }

  @Test
  void anExactIntervalUsesTheJobsZoneForExcludedDays() {
    put(Exclusions.parse("zone " + Exclusions.JOB_ZONE + "\ndates 2026-06-02 2026-06-03"));
    JobInterval hours = new JobInterval.Exact(Duration.ofHours(4));
    for (String zone : List.of("Asia/Tokyo", "UTC")) {
      assertEquals(
          List.of(Instant.parse("2026-06-0" + (zone.equals("UTC") ? "1" : "3") + "T16:00:00Z")),
          next(
              new JobValues()
                  .set(JobSchema.TIME_ZONE, zone)
                  .set(JobSchema.INTERVAL, hours)
                  .set(JobSchema.ANCHOR, in(0))));
    }
  }

  @Test
  void aJobMayExcludeTimesOfItsOwn() {
    JobExclusions own = new JobExclusions(List.of(), closed(15, 25, 30, 31));
    simulation.ask(jobs -> jobs.create(draft("a", own, 0)));
    assertEquals(List.of(in(10), in(40)), arrivalsAfter(45));
  }

  @Test
  void jobsAreRescheduledWhenACalendarExcludesMore() {
    put(closed());
    create("a", 0);
    put(closed(10, 35));
    assertEquals(List.of(in(40)), arrivalsAfter(45));
    assertEquals(1, simulation.history("a").size(), "what is excluded has no outcome");
  }

  @Test
  void jobsAreRescheduledWhenACalendarExcludesLess() {
    put(closed(10, 10_000));
    create("a", 0);
    put(closed());
    assertEquals(List.of(in(10), in(20)), arrivalsAfter(25));
  }

  @Test
  void pausedJobsAreRescheduledToo() {
    put(closed(10, 10_000));
    create("a", 0);
    simulation.apply(new PauseCommand.PauseJob(new JobId("a"), null, List.of()));
    put(closed());
    simulation.advance(Duration.ofSeconds(12));
    simulation.resume("a");
    assertEquals(List.of(in(13), in(20), in(30)), arrivalsAfter(35));
  }

  @Test
  void aFullyExcludedJobIsCompletedUntilItsCalendarChanges() {
    put(closed());
    create("a", 0);
    put(always());
    assertTrue(arrivalsAfter(15).isEmpty());
    assertNull(simulation.job("a").nextDue());
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
    put(closed());
    assertEquals(List.of(in(20)), arrivalsAfter(25));
  }

  @Test
  void aJobThatMissedExecutionsKeepsTheRestAfterACalendarChange() {
    put(closed());
    create("a", 3);
    Policies skip = new Policies(Misfire.SKIP, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    JobSpec spec = like(simulation.job("a").spec(), "b", skip);
    simulation.apply(new JobCommand.CreateJob(spec, in(10), null, null));
    simulation.sleep(Duration.ofSeconds(60));
    simulation.advance(Duration.ofSeconds(1));
    put(closed(200, 300));
    simulation.advance(Duration.ofSeconds(30));
    List<Outcome> outcomes = simulation.outcomes("b");
    assertEquals(3, outcomes.stream().filter(Outcome.COMPLETED::equals).count(), "" + outcomes);
    assertEquals(Outcome.MISSED, outcomes.getFirst());
    assertEquals(JobStatus.COMPLETED, simulation.job("b").status());
    assertEquals(3, simulation.job("b").executions());
  }

  @Test
  @Tag("extended")
  void manyJobsAreRescheduledPageByPage() {
    put(closed());
    for (int i = 0; i < 600; i++) {
      create("j" + i, 0);
    }
    put(closed(10, 30));
    simulation.advance(Duration.ofSeconds(5));
    for (int i = 0; i < 600; i++) {
      assertEquals(in(30), simulation.job("j" + i).nextDue());
    }
  }

  @Test
  void aJobComputedFromAnOlderCalendarIsRescheduled() {
    put(closed(10, 30));
    create("a", 0);
    // Index 0 simulates a proposer that hasn't seen the calendar change.
    JobSpec spec = simulation.job("a").spec();
    JobCommand.CreateJob late =
        new JobCommand.CreateJob(like(spec, "b", spec.policies()), in(10), null, null);
    simulation.apply(Envelope.calendarChecked(0, late));
    assertEquals(in(10), simulation.job("b").nextDue());
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(in(30), simulation.job("b").nextDue());
  }

  /// The old and the new schedule share their next instant, and then diverge.
  @Test
  void aJobReplacedDuringReschedulingUsesItsNewSchedule() {
    put(closed());
    create("a", 0);
    put(closed(3, 35));
    // This is logged after the calendar change, but before the job is rescheduled.
    simulation.post(Envelope.calendarChecked(0, replace(every(7, 3))));
    assertEquals(List.of(in(38), in(45)), arrivalsAfter(46));
  }

  @Test
  void aJobSkipsAnInstantCancelledUnderAnEarlierSchedule() {
    put(closed(10, 50));
    create("a", 0);
    simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    assertEquals(List.of(in(50)), simulation.history("a").stream().map(Execution::due).toList());
    put(closed());
    simulation.apply(replace(every(5, 0)));
    put(closed(5, 50));
    simulation.advance(Duration.ofSeconds(1));
    assertEquals(in(55), simulation.job("a").nextDue());
  }

  private static Schedule every(int seconds, int anchor) {
    return new Schedule.Every(Duration.ofSeconds(seconds), in(anchor));
  }

  private JobCommand.ReplaceJob replace(JobCommand.CreateJob by) {
    return new JobCommand.ReplaceJob(by, simulation.now(), List.of(), List.of(), List.of());
  }

  /// Replaces the schedule of job "a", with a first execution at 10 s.
  private JobCommand.ReplaceJob replace(Schedule schedule) {
    JobSpec spec = simulation.job("a").spec().copy(it -> it.schedule = schedule);
    return replace(new JobCommand.CreateJob(spec, in(10), null, null));
  }

  private static JobSpec like(JobSpec spec, String id, Policies policies) {
    return spec.copy(it -> {
      it.id = new JobId(id);
      it.policies = policies;
      it.metadata = new JobMetadata(null, null, spec.labels());
      it.jitter = null;
      it.placement = QueuePlacement.NONE;
      it.notifications = JobNotifications.NONE;
    });
  }

  @Test
  void aChangeSkipsAnExecutionThatIsAlreadyDue() {
    put(closed());
    create("a", 0);
    simulation.advance(Duration.ofMillis(8_999));
    simulation.post(new CalendarCommand.PutCalendar(NAME, closed(10, 15), null));
    simulation.applyLog();
    simulation.sleep(Duration.ofMillis(10));
    assertEquals(List.of(in(20)), arrivalsAfter(25));
    assertEquals(List.of(Outcome.SKIPPED, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void aNewLeaderDoesNotCallAnUncertainExecutionThatWasExcludedBeforeItsTime() {
    put(closed());
    create("a", 0);
    simulation.advance(Duration.ofMillis(8_999));
    simulation.post(new CalendarCommand.PutCalendar(NAME, closed(10, 15), null));
    simulation.applyLog();
    simulation.sleep(Duration.ofMillis(10));
    simulation.crash();
    assertEquals(List.of(in(20)), arrivalsAfter(25));
    assertEquals(List.of(Outcome.UNKNOWN, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void anUncertainExecutionIsRedeliveredEvenAfterBeingRequeued() {
    put(closed());
    create("a", 0);
    JobSpec spec = like(simulation.job("a").spec(), "b", simulation.job("a").spec().policies());
    simulation.apply(
        JobSamples.in(
            new QueuePlacement("mail", 5, null),
            new JobCommand.CreateJob(spec, in(10), null, null)));
    simulation.apply(new QueueCommand.PutQueue(new Queue("mail", null, 1, 1, false, null), false));
    simulation.receiver = _ -> null;
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(1, simulation.arrivals("b").size());
    simulation.crash();
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.advance(Duration.ofSeconds(2));
    put(closed(10, 100));
    simulation.apply(new QueueCommand.PauseQueue("mail", false, null));
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(2, simulation.arrivals("b").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("b"));
  }

  @Test
  void anUncertainExecutionIsNotSkippedAfterItsJobLeavesTheQueue() {
    put(closed());
    create("a", 0);
    JobSpec spec = like(simulation.job("a").spec(), "b", simulation.job("a").spec().policies());
    JobCommand.CreateJob unqueued = new JobCommand.CreateJob(spec, in(10), null, null);
    simulation.apply(JobSamples.in(new QueuePlacement("mail", 5, null), unqueued));
    simulation.receiver = _ -> null;
    simulation.advance(Duration.ofSeconds(10));
    simulation.crash();
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    simulation.apply(new QueueCommand.PutQueue(new Queue("mail", null, 1, 1, false, null), false));
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.advance(Duration.ofSeconds(2));
    put(closed(10, 100));
    simulation.apply(
        new JobCommand.ReplaceJob(unqueued, simulation.now(), List.of(), List.of(), List.of()));
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(2, simulation.arrivals("b").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("b"));
  }

  /// The earlier leader's call used the job's spec of that time.
  @Test
  void anUncertainExecutionIsNotSkippedAfterItsUrlIsRemoved() {
    put(closed());
    create("a", 0);
    simulation.receiver = _ -> null;
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(1, simulation.arrivals("a").size());
    JobCommand.CreateJob uncalled =
        JobSamples.uncalled(
            new JobCommand.CreateJob(simulation.job("a").spec(), in(20), null, null));
    simulation.apply(replace(uncalled));
    simulation.crash();
    simulation.post(new CalendarCommand.PutCalendar(NAME, closed(10, 15), null));
    simulation.applyLog();
    simulation.advance(Duration.ofSeconds(2));
    assertEquals(1, simulation.arrivals("a").size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  @Tag("extended")
  void aNewLeaderResumesRescheduling() {
    put(closed());
    for (int i = 0; i < 300; i++) {
      create("j" + i, 0);
    }
    simulation.apply(new CalendarCommand.PutCalendar(NAME, closed(10, 30), null));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(6));
    for (int i = 0; i < 300; i++) {
      assertEquals(in(30), simulation.job("j" + i).nextDue());
    }
  }

  @Test
  void aJobIsPausedWhenThisNodeDoesNotKnowTheZoneOfItsCalendar() {
    put(closed());
    create("a", 0);
    put(Exclusions.none("No/Where"));
    assertEquals(List.of(in(10)), arrivalsAfter(25));
    assertEquals(JobStatus.PAUSED, simulation.job("a").status());
    assertTrue(String.valueOf(simulation.job("a").reason()).contains("its exclusions"));
  }

  @Test
  void aCalendarInUseCannotBeDeleted() {
    put(closed());
    create("a", 0);
    create("b", 0);
    Reply.Refused refused =
        assertInstanceOf(
            Reply.Refused.class, simulation.apply(new CalendarCommand.DeleteCalendar(NAME)));
    assertEquals(Problem.Kind.CONFLICT, refused.problem().kind());
    assertEquals("calendar \"closed\" is used by 2 jobs: \"a\", \"b\"", refused.problem().detail());
    simulation.apply(new JobCommand.DeleteJob(new JobId("a")));
    simulation.apply(new JobCommand.DeleteJob(new JobId("b")));
    assertInstanceOf(
        Reply.Deleted.class, simulation.apply(new CalendarCommand.DeleteCalendar(NAME)));
  }

  @Test
  void refusesAMissingCalendarAndAJobThatIsNeverDue() {
    ProblemException missing = assertThrows(ProblemException.class, () -> create("a", 0));
    assertEquals("/exclude_calendars: there is no calendar \"closed\"", missing.problem().detail());
    put(always());
    ProblemException never = assertThrows(ProblemException.class, () -> create("a", 0));
    assertTrue(never.problem().detail().contains("is never due outside the excluded times"));
  }
}
