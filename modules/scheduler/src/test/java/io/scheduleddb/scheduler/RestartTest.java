package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Switching a schedule off and on.
class RestartTest {
  private static final Precondition ANY = Precondition.none();
  private static final JobId ID = new JobId("report");

  private Simulation simulation;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static JobValues job(String id) {
    String host = id.replace('/', '-');
    return new JobValues().set(JobSchema.ID, id).set(JobSchema.WEBHOOK_URL, "http://" + host + "/");
  }

  private static JobValues everyMinute(String id) {
    return job(id)
        .set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofMinutes(1)))
        .set(JobSchema.ANCHOR, Simulation.START);
  }

  private void put(JobValues job) {
    String id = Objects.requireNonNull(job.get(JobSchema.ID));
    JobDraft draft = new JobDraft(job, id, null, NamespaceName.of(id));
    simulation.ask(jobs -> jobs.replace(draft, ANY));
  }

  private void cancel(String id) {
    simulation.ask(jobs -> jobs.cancel(new JobId(id), "off", ANY));
  }

  private Job restart(String id) {
    return simulation.ask(jobs -> jobs.restart(new JobId(id), "on", ANY));
  }

  private Problem refusal(String id) {
    return assertThrows(ProblemException.class, () -> restart(id)).problem();
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), Simulation.in(second)));
  }

  /// Returns the seconds for which a job was called.
  private List<Long> calls(String id) {
    return simulation.deliveries().stream()
        .filter(call -> call.job().value().equals(id))
        .map(call -> Duration.between(Simulation.START, call.due()).toSeconds())
        .toList();
  }

  @Test
  void aJobContinuesAtItsNextTimeWithItsHistoryAndWithoutABacklog() {
    put(everyMinute("report").set(JobSchema.MISFIRE_POLICY, Policies.Misfire.FIRE_ALL));
    advanceTo(70);
    cancel("report");
    advanceTo(250);
    assertEquals(Simulation.in(300), restart("report").nextDue());
    advanceTo(370);
    assertEquals(List.of(60L, 300L, 360L), calls("report"));
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.CANCELLED, Outcome.COMPLETED, Outcome.COMPLETED),
        simulation.outcomes("report"));
  }

  @ParameterizedTest
  @CsvSource({"61, 62, 60", "50, 62, 60", "50, 122, 120"})
  void aTimeIsKeptUntilItsJitterHasPassed(int off, int on, long first) {
    put(everyMinute("report").set(JobSchema.JITTER, Duration.ofSeconds(50)));
    assertTrue(simulation.job("report").spec().offset().toSeconds() > 3);
    advanceTo(off);
    cancel("report");
    advanceTo(on);
    restart("report");
    advanceTo((int) first + 115);
    assertEquals(List.of(first, first + 60), calls("report"));
  }

  @Test
  void switchingOffAndOnBetweenTwoTimesLosesNoRun() {
    put(everyMinute("report").set(JobSchema.MAX_OCCURRENCES, 2L));
    for (int second : List.of(10, 59, 70, 80)) {
      advanceTo(second);
      cancel("report");
      restart("report");
    }
    advanceTo(300);
    assertEquals(List.of(60L, 120L), calls("report"));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("report"));
    assertEquals(JobStatus.COMPLETED, simulation.job("report").status());
  }

  @Test
  void aCancellationDuringTheLastRunLeavesNoOccurrence() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(8));
    put(everyMinute("report").set(JobSchema.MAX_OCCURRENCES, 1L));
    cancel("report");
    advanceTo(70);
    restart("report");
    advanceTo(125);
    cancel("report");
    assertTrue(refusal("report").detail().contains("max_occurrences"));
    advanceTo(140);
    assertTrue(refusal("report").detail().contains("max_occurrences"));
  }

  @Test
  void aJobThatWasCancelledDuringAPauseRuns() {
    put(everyMinute("report"));
    simulation.askServices(it -> it.pauses().pause(ID, Simulation.in(900), null, null, ANY));
    advanceTo(10);
    cancel("report");
    restart("report");
    advanceTo(70);
    assertEquals(List.of(60L), calls("report"));
  }

  @Test
  void aDeploymentLeavesAJobCancelled() {
    put(everyMinute("report"));
    cancel("report");
    put(everyMinute("report").set(JobSchema.PAYLOAD, "2"));
    assertEquals(JobStatus.CANCELLED, simulation.job("report").status());
    assertEquals(Simulation.in(60), restart("report").nextDue());
  }

  @Test
  void aFixedDelayStillSeparatesTheRuns() {
    put(job("report").set(JobSchema.FIXED_DELAY, Duration.ofSeconds(100)));
    advanceTo(50);
    cancel("report");
    restart("report");
    advanceTo(150);
    cancel("report");
    advanceTo(400);
    restart("report");
    advanceTo(450);
    assertEquals(List.of(0L, 100L, 400L), calls("report"));
  }

  @Test
  void aFixedDelayCountsFromTheEndOfARunThatOutlastsTheCancellation() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(8));
    put(job("report").set(JobSchema.FIXED_DELAY, Duration.ofSeconds(100)));
    advanceTo(5);
    cancel("report");
    assertNull(restart("report").nextDue());
    advanceTo(150);
    assertEquals(List.of(0L, 108L), calls("report"));
    assertEquals(3, simulation.job("report").executions());
  }

  @Test
  void aManualJobCanBeTriggeredAgain() {
    put(job("report").set(JobSchema.MANUAL, true));
    cancel("report");
    restart("report");
    simulation.ask(jobs -> jobs.trigger(ID, null, null, null, ANY));
    advanceTo(10);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("report"));
  }

  @Test
  void theDependentsOfARestartedJobRunAtItsNextTime() {
    put(everyMinute("first"));
    put(job("second").set(JobSchema.AFTER, List.of("first")));
    put(job("third").set(JobSchema.AFTER, List.of("first", "second")));
    advanceTo(70);
    cancel("first");
    advanceTo(80);
    restart("first");
    assertEquals(JobStatus.PENDING, simulation.job("third").status());
    advanceTo(190);
    assertEquals(List.of(60L, 120L, 180L), calls("third"));
  }

  @Test
  void aGraphCanBeRestartedInAnyOrder() {
    put(everyMinute("first"));
    put(job("second").set(JobSchema.AFTER, List.of("first")));
    cancel("second");
    cancel("first");
    restart("second");
    restart("first");
    advanceTo(130);
    assertEquals(List.of(60L, 120L), calls("second"));
  }

  @Test
  void aMarkerNeedsRoom() {
    NamespaceName team = new NamespaceName("team");
    simulation.apply(new NamespaceCommand.PutNamespace(team, new Quota(1, null, null, 0, 0)));
    put(everyMinute("team/a"));
    cancel("team/a");
    simulation.sleep(Duration.ofDays(31));
    simulation.advance(Duration.ofMinutes(2));
    assertTrue(simulation.job("team/a").isDeclarationMarker());
    put(job("team/b").set(JobSchema.MANUAL, true));
    assertEquals(Problem.Code.MAX_JOBS_REACHED, refusal("team/a").code());

    simulation.apply(new JobCommand.DeleteJob(new JobId("team/b")));
    assertFalse(restart("team/a").isDeclarationMarker());
    simulation.advance(Duration.ofSeconds(61));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("team/a"));
    assertEquals(1, simulation.store().reader().counts().get(JobStatus.PENDING));
  }

  @Test
  void aJobWithoutAnotherTimeIsRefused() {
    put(everyMinute("ended").set(JobSchema.LAST_DATE, Simulation.in(90)));
    put(job("once").set(JobSchema.TIMESTAMP, Simulation.in(900)));
    cancel("ended");
    cancel("once");
    advanceTo(70);
    assertTrue(refusal("ended").detail().contains("has no time left"));
    assertTrue(refusal("once").detail().contains("one-time job"));
  }

  @Test
  void aDelayedRestartDoesNotUndoALaterCancellation() {
    put(everyMinute("report"));
    cancel("report");
    long revision = simulation.job("report").revision();
    Command delayed = new JobCommand.RestartJob(ID, revision, Simulation.in(60), 0, null);
    restart("report");
    cancel("report");
    assertEquals(new Reply.Stale(), simulation.apply(delayed));
  }

  @Test
  void aNodeWithASlowClockRepeatsNoRun() {
    put(everyMinute("report"));
    advanceTo(61);
    cancel("report");
    long revision = simulation.job("report").revision();
    assertEquals(
        new Reply.Stale(),
        simulation.apply(new JobCommand.RestartJob(ID, revision, Simulation.in(60), 1, null)));
  }

  @Test
  void itIsRefusedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    put(everyMinute("report"));
    cancel("report");
    assertEquals(Problem.Kind.NOT_UPGRADED, refusal("report").kind());
  }
}
