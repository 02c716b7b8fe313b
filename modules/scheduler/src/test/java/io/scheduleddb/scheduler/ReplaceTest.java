package io.scheduleddb.scheduler;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.scheduler.Simulation.LogBehavior;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The effect of replacing a job on its executions. `/r` is the old target, and `/new` the new one.
class ReplaceTest {
  private static final String NEW = "http://receiver.test/new";
  private static final Precondition ANY = Precondition.none();

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(seconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private static Duration seconds(int count) {
    return Duration.ofSeconds(count);
  }

  private void every(int interval, Misfire misfire) {
    Policies policies = new Policies(misfire, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", seconds(interval), in(0), policies, Bounds.NONE));
  }

  private Job replace(JobDraft draft) {
    return simulation.ask(jobs -> jobs.replace(draft, ANY)).job();
  }

  private Job replace(int interval, int anchor) {
    return replace(JobSamples.draft("r", seconds(interval), in(anchor), Bounds.NONE));
  }

  /// These instants are also the placeholders for parked and queued entries.
  @Test
  void aJobThatIsDueAtTheEndOfTimeDoesNotStartWhenItIsReplaced() {
    for (Instant end : List.of(PARKED.encoded(), QUEUED.encoded())) {
      simulation.apply(JobSamples.once("r", end));
      replace(JobSamples.draft("r", end));
      simulation.advance(seconds(5));
      assertEquals(List.of(), simulation.deliveries());
      assertEquals(end, simulation.job("r").nextDue());
      simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    }
  }

  private List<Instant> dues() {
    return simulation.history("r").stream().map(Execution::due).toList();
  }

  private List<String> urls() {
    return simulation.deliveries().stream().map(call -> call.target().url()).toList();
  }

  /// A former leader called it before the job had a key. It must not be mistaken for an execution
  /// that only waited.
  @Test
  void anUncertainCallIsNotSkippedAfterItsJobGetsAKey() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(20));
    QueuePlacement placement = new QueuePlacement(null, 5, "account");
    simulation.apply(JobSamples.in(placement, JobSamples.once("first", in(5))));
    every(10, Misfire.FIRE_LAST);
    simulation.advance(seconds(10));
    assertEquals(List.of(in(10)), simulation.arrivals("r"));
    simulation.crash();
    replace(JobSamples.draft("r", seconds(10), in(0), placement));
    simulation.advance(seconds(1));
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    assertEquals(List.of(), simulation.outcomes("r"));
    assertIsDeliveredAfterTheResume();
  }

  private void assertIsDeliveredAfterTheResume() {
    simulation.advance(seconds(120));
    assertEquals(List.of(in(10)), simulation.arrivals("r"));
    simulation.resume("r");
    simulation.advance(seconds(25));
    assertEquals(Outcome.COMPLETED, simulation.outcomes("r").getFirst());
    assertEquals(in(10), simulation.history("r").getFirst().due());
  }

  /// It was called while its queue had no limits, and has been in two queues since.
  @Test
  void anUncertainCallIsNotSkippedAfterItsJobChangesQueues() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(20));
    QueuePlacement mail = new QueuePlacement("mail", 5, null);
    QueuePlacement sms = new QueuePlacement("sms", 5, null);
    replace(JobSamples.draft("r", seconds(10), in(0), mail));
    simulation.advance(seconds(10));
    assertEquals(List.of(in(10)), simulation.arrivals("r"));
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.apply(new QueueCommand.PauseQueue("sms", true, null));
    simulation.crash();
    simulation.advance(seconds(1));
    replace(JobSamples.draft("r", seconds(10), in(0), sms));
    simulation.advance(seconds(1));
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    assertEquals(List.of(), simulation.outcomes("r"));
    simulation.apply(new QueueCommand.PauseQueue("sms", false, null));
    assertIsDeliveredAfterTheResume();
  }

  /// The proposer's clock lags behind the leader's. The proposer sees the execution at 20 s as in
  /// the future; for the leader, it is due and waiting.
  private void replaceByASlowClock(Overlap overlap, QueuePlacement placement) {
    Policies policies = new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE);
    JobCommand.CreateJob faster =
        JobSamples.in(placement, JobSamples.every("r", seconds(5), in(0), policies, Bounds.NONE));
    simulation.apply(
        new JobCommand.ReplaceJob(
            new JobCommand.CreateJob(faster.spec(), in(20), null, null),
            in(20).minusMillis(500),
            List.of(),
            List.of(),
            List.of()));
  }

  @Test
  void startsAtAnInstantAtWhichTheOldScheduleWaitedForAnEarlierExecution() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(12));
    Policies policies = new Policies(Misfire.FIRE_LAST, Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", seconds(10), in(0), policies, Bounds.NONE));
    simulation.advance(seconds(19));
    replaceByASlowClock(Overlap.QUEUE, QueuePlacement.NONE);
    simulation.advance(seconds(30));
    assertEquals(List.of(in(10), in(20)), dues().subList(0, 2));
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("r").subList(0, 2));
  }

  @Test
  void startsAtAnInstantAtWhichTheOldScheduleWaitedForItsQueue() {
    QueuePlacement mail = new QueuePlacement("mail", 5, null);
    replace(JobSamples.draft("r", seconds(10), in(20), mail));
    simulation.apply(new QueueCommand.PauseQueue("mail", true, null));
    simulation.advance(seconds(19));
    replaceByASlowClock(Overlap.ALLOW, mail);
    simulation.advance(seconds(2));
    simulation.apply(new QueueCommand.PauseQueue("mail", false, null));
    simulation.advance(seconds(5));
    assertEquals(List.of(in(20), in(25)), dues());
  }

  @Test
  void usesTheNewScheduleAndKeepsTheJobNumber() {
    every(10, Misfire.FIRE_LAST);
    simulation.advance(seconds(22));
    Job before = simulation.job("r");
    Job after = replace(7, 0);
    assertEquals(before.number(), after.number());
    assertEquals(before.createdAt(), after.createdAt());
    assertEquals(before.revision() + 1, after.revision());
    assertEquals(in(28), after.nextDue());
    assertEquals(3, after.executions());
    simulation.advance(seconds(15));
    assertEquals(List.of(in(10), in(20), in(28), in(35)), dues());
    assertEquals(List.of(in(10), in(20), in(28), in(35)), simulation.arrivals("r"));
    assertEquals(List.of(NEW, NEW), urls().subList(2, 4));
  }

  @Test
  void keepsThePendingExecutionIfTheScheduleIsUnchanged() {
    every(10, Misfire.FIRE_LAST);
    simulation.advance(Duration.ofMillis(8_900));
    assertEquals(in(10), replace(10, 0).nextDue());
    simulation.advance(seconds(12));
    assertEquals(List.of(in(10), in(20)), simulation.arrivals("r"));
    assertEquals(List.of(NEW, NEW), urls());
    long revision = simulation.job("r").revision();
    assertEquals(revision, replace(10, 0).revision(), "the same once more is no change");
  }

  @Test
  void keepsTheInstantThatBothSchedulesHave() {
    every(10, Misfire.FIRE_LAST);
    simulation.advance(seconds(5));
    replace(5, 0);
    simulation.advance(seconds(12));
    assertEquals(List.of(in(10), in(15)), dues());
    assertEquals(
        List.of(in(10).plusMillis(1), in(15)),
        simulation.arrivals("r"),
        "not with the key of the entry before it");
  }

  @Test
  void deliversAlreadyDueExecutionsToTheNewTarget() {
    every(2, Misfire.FIRE_LAST);
    simulation.advance(seconds(4));
    simulation.confirmed = () -> false;
    simulation.advance(Duration.ofMillis(4_500));
    Job after = replace(100, 0);
    assertEquals(in(100), after.nextDue());
    simulation.confirmed = () -> true;
    simulation.advance(seconds(100));
    assertEquals(List.of(in(2), in(4), in(6), in(8), in(100)), dues());
    assertEquals(5, simulation.deliveries().size());
    assertEquals(List.of(NEW, NEW, NEW), urls().subList(2, 5));
    assertEquals(5, simulation.job("r").executions() - 1, "as many as there were, and the next");
  }

  @Test
  void theOldMisfirePolicyAppliesToTheBacklog() {
    every(2, Misfire.FIRE_LAST);
    simulation.confirmed = () -> false;
    simulation.advance(seconds(21));
    replace(100, 0);
    simulation.confirmed = () -> true;
    simulation.advance(seconds(3));
    assertEquals(11, dues().size());
    assertEquals(
        List.of(Outcome.MISSED, Outcome.COMPLETED), simulation.outcomes("r").subList(9, 11));
    assertEquals(1, simulation.deliveries().size());
  }

  @Test
  void skipsTheBacklogIfTheOldPolicyIsSkip() {
    every(2, Misfire.SKIP);
    simulation.confirmed = () -> false;
    simulation.advance(seconds(21));
    replace(100, 0);
    simulation.confirmed = () -> true;
    simulation.advance(seconds(3));
    assertEquals(11, simulation.outcomes("r").stream().filter(Outcome.MISSED::equals).count());
    assertEquals(List.of(), simulation.deliveries());
  }

  @Test
  void aCallInFlightKeepsItsTargetAndItsRetryUsesTheNewOne() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(503, seconds(3));
    every(10, Misfire.FIRE_LAST);
    simulation.advance(seconds(10));
    replace(100, 0);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(1));
    simulation.advance(seconds(10));
    assertEquals(List.of("http://receiver.test/r", NEW), urls());
    assertEquals(List.of(in(10)), dues());
    assertEquals(2, simulation.history("r").getFirst().attempts().size());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
  }

  @Test
  void noCallUsesTheOldSpecAfterTheReply() {
    every(10, Misfire.FIRE_LAST);
    simulation.advance(Duration.ofMillis(8_500));
    simulation.logBehavior = () -> new LogBehavior(true, true, seconds(2));
    JobCommand.CreateJob job =
        JobSamples.every("r", seconds(10), in(3), JobSamples.RECURRING, Bounds.NONE);
    var reply =
        simulation.submit(
            new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of()));
    simulation.advance(seconds(1));
    assertTrue(!reply.isDone());
    assertEquals(List.of(), simulation.deliveries(), "held from the proposal on");
    simulation.advance(seconds(2));
    assertTrue(reply.isDone());
    simulation.logBehavior = () -> LogBehavior.IMMEDIATE;
    simulation.advance(seconds(4));
    assertEquals(List.of(in(13)), simulation.arrivals("r"));
  }

  /// The store rejects a second entry for an instant, which would stop every node.
  @Test
  void beginsAfterExecutionsThatACrashedLeaderMayHaveStarted() {
    every(5, Misfire.FIRE_LAST);
    simulation.advance(seconds(11));
    simulation.crash();
    JobCommand.CreateJob job =
        JobSamples.every("r", seconds(1), in(12), JobSamples.RECURRING, Bounds.NONE);
    Command replace =
        new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of());
    assertEquals(new Reply.Stale(), simulation.apply(replace), "that of 15 s is open");
  }

  @Test
  void anInstantThatTheLeaderHasStartedIsNotScheduledAgain() {
    every(10, Misfire.FIRE_LAST);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(5));
    simulation.advance(seconds(9));
    JobCommand.CreateJob job =
        JobSamples.every("r", seconds(5), in(5), JobSamples.RECURRING, Bounds.NONE);
    Command slow = new JobCommand.ReplaceJob(job, in(9), List.of(), List.of(), List.of());
    assertEquals(new Reply.Stale(), simulation.apply(slow), "under way");
    simulation.advance(seconds(6));
    assertEquals(new Reply.Stale(), simulation.apply(slow), "over");
    assertEquals(List.of(in(10)), dues());
    assertEquals(20, Duration.between(in(0), simulation.job("r").nextDue()).toSeconds());
  }

  @Test
  void aWaitingExecutionStartsWhenTheNewPolicyAllows() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(60));
    Policies queue = new Policies(Misfire.FIRE_LAST, Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", seconds(10), in(0), queue, Bounds.NONE));
    simulation.advance(seconds(22));
    assertEquals(List.of(in(10)), simulation.arrivals("r"));
    Policies allow = new Policies(Misfire.FIRE_LAST, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE);
    JobCommand.CreateJob job = JobSamples.every("r", seconds(10), in(0), allow, Bounds.NONE);
    simulation.apply(
        new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of()));
    simulation.advance(seconds(1));
    assertEquals(List.of(in(10), in(23).plusMillis(1)), simulation.arrivals("r"));
  }

  @Test
  void aFinishedJobIsPendingAgainWithAnotherInstant() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.advance(seconds(6));
    assertEquals(
        JobStatus.COMPLETED, replace(JobSamples.draft("a", in(5))).status(), "another target");
    assertEquals(JobStatus.PENDING, replace(JobSamples.draft("a", in(20))).status());
    simulation.advance(seconds(20));
    assertEquals(List.of(in(5), in(20)), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void aFinishedInstantIsNotReused() {
    every(10, Misfire.FIRE_LAST);
    simulation.advance(seconds(15));
    ProblemException refusal =
        assertThrows(ProblemException.class, () -> replace(JobSamples.draft("r", in(10))));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertEquals(in(20), simulation.job("r").nextDue());
  }

  @Test
  void aOneTimeJobFinishesWithItsLastExecution() {
    simulation.receiver =
        call ->
            new SimulatedCallSender.Response(
                200, call.target().url().equals(NEW) ? seconds(1) : seconds(9));
    simulation.apply(JobSamples.once("a", in(2)));
    simulation.advance(seconds(2));
    replace(JobSamples.draft("a", in(5)));
    simulation.advance(seconds(5));
    assertEquals(JobStatus.PENDING, simulation.job("a").status());
    simulation.advance(seconds(5));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void aPausedJobStaysPausedAndResumesByItsNewSchedule() {
    every(10, Misfire.FIRE_LAST);
    Pause skip = new Pause(Pause.OPEN, Misfire.SKIP);
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), "wait", List.of(), skip));
    Job after = replace(7, 0);
    assertEquals(JobStatus.PAUSED, after.status());
    assertEquals("wait", after.reason());
    simulation.advance(seconds(20));
    assertEquals(List.of(), simulation.deliveries());
    simulation.resume("r");
    simulation.advance(seconds(10));
    assertEquals(List.of(in(28)), simulation.arrivals("r"));
    assertEquals(List.of(in(7), in(14), in(21), in(28)), dues());
  }

  @Test
  void countsExecutionsAcrossReplacements() {
    every(5, Misfire.FIRE_LAST);
    simulation.advance(seconds(10));
    JobDraft two = JobSamples.draft("r", seconds(4), in(0), new Bounds(null, null, 2));
    ProblemException refusal = assertThrows(ProblemException.class, () -> replace(two));
    assertEquals("/max_occurrences", refusal.problem().errors().getFirst().pointer());
    replace(JobSamples.draft("r", seconds(4), in(0), new Bounds(null, null, 3)));
    simulation.advance(seconds(30));
    assertEquals(List.of(in(5), in(10), in(12)), dues());
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  /// Otherwise a job that is replaced repeatedly, as by a deployment, might never become due.
  @Test
  void anUnchangedIntervalKeepsTheDueTimes() {
    JobInterval ten = new JobInterval.Exact(seconds(10));
    JobDraft draft =
        JobSamples.draft("r", new JobValues().set(JobSchema.INTERVAL, ten), Bounds.NONE);
    replace(draft);
    simulation.advance(seconds(7));
    JobService.Preview preview = simulation.ask(jobs -> jobs.previewReplacement(draft, ANY, 2));
    assertEquals(List.of(in(11), in(21)), preview.outlook().next());
    assertEquals(1, replace(draft).revision());
    simulation.advance(seconds(15));
    assertEquals(List.of(in(11), in(21)), simulation.arrivals("r"));
  }

  /// Several jobs are moved, because a finished call offers its permit more than once.
  @Test
  void jobsMovedToAnotherHostReleaseTheirPermitToTheNextEntry(@TempDir Path other) {
    simulation.close();
    simulation = new Simulation(other, 1, 1024, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(4));
    simulation.advance(seconds(1));
    simulation.apply(JobSamples.once("first", in(2)));
    List<String> moved = List.of("a", "b", "c");
    moved.forEach(id -> simulation.apply(JobSamples.once(id, in(3))));
    simulation.apply(JobSamples.once("last", in(4)));
    simulation.advance(seconds(4));
    for (String id : moved) {
      JobCommand.CreateJob elsewhere = JobSamples.once(id, in(3), "http://" + id + ".test/");
      simulation.apply(
          new JobCommand.ReplaceJob(elsewhere, in(5), List.of(), List.of(), List.of()));
    }
    simulation.advance(seconds(20));
    assertEquals(
        List.of("http://a.test/", "http://b.test/", "http://c.test/"), urls().subList(1, 4));
    assertEquals(List.of(in(6)), simulation.arrivals("last"));
  }

  @Test
  void aPreviewChangesNothing() {
    every(10, Misfire.FIRE_LAST);
    JobDraft other = JobSamples.draft("r", seconds(4), in(0), Bounds.NONE);
    assertEquals(
        List.of(in(4), in(8)),
        simulation.ask(jobs -> jobs.previewReplacement(other, ANY, 2)).outlook().next());
    ProblemException changed =
        assertThrows(
            ProblemException.class,
            () ->
                simulation.ask(
                    jobs -> jobs.previewReplacement(other, new Precondition.Revision(9), 2)));
    assertEquals(Problem.Kind.PRECONDITION_FAILED, changed.problem().kind());
    assertEquals(1, simulation.job("r").revision());
  }

  @Test
  void createsAMissingJobUnlessItMustExist() {
    JobDraft draft = JobSamples.draft("a", in(5));
    ProblemException none =
        assertThrows(
            ProblemException.class,
            () -> simulation.ask(jobs -> jobs.replace(draft, new Precondition.Revision(1))));
    assertEquals(Problem.Kind.PRECONDITION_FAILED, none.problem().kind());
    Reply.Stored made = simulation.ask(jobs -> jobs.replace(draft, new Precondition.Absent()));
    assertTrue(made.created());
    ProblemException there =
        assertThrows(
            ProblemException.class,
            () -> simulation.ask(jobs -> jobs.replace(draft, new Precondition.Absent())));
    assertEquals("job \"a\" exists, with revision 1", there.problem().detail());
    simulation.advance(seconds(6));
    assertEquals(List.of(in(5)), simulation.arrivals("a"));
  }

  @Test
  void changesOnlyTheRevisionThatIsExpected() {
    simulation.apply(JobSamples.once("a", in(5)));
    JobId id = new JobId("a");
    PauseCommand.PauseJob pause = new PauseCommand.PauseJob(id, null, List.of());
    Reply refused = simulation.apply(Envelope.conditional(id, new Precondition.Revision(2), pause));
    assertEquals(
        "job \"a\" has revision 1, not 2",
        assertInstanceOf(Reply.Refused.class, refused).problem().detail());
    Reply done = simulation.apply(Envelope.conditional(id, new Precondition.Revision(1), pause));
    assertEquals(JobStatus.PAUSED, assertInstanceOf(Reply.Changed.class, done).job().status());
    Reply gone =
        simulation.apply(
            Envelope.conditional(
                new JobId("b"),
                new Precondition.Revision(1),
                new JobCommand.DeleteJob(new JobId("b"))));
    assertEquals(
        Problem.Kind.NOT_FOUND, assertInstanceOf(Reply.Refused.class, gone).problem().kind());
  }

  /// The cancel has already decided the outcome of that instant.
  @Test
  void anInstantThatWasCancelledIsNotDeliveredByAnotherSchedule() {
    simulation.apply(JobSamples.every("r", Duration.ofSeconds(10), in(0)));
    simulation.advance(Duration.ofSeconds(1));
    simulation.ask(jobs -> jobs.cancel(new JobId("r"), null, Precondition.none()));
    replace(JobSamples.draft("r", Duration.ofSeconds(5), in(0), Bounds.NONE));
    simulation.advance(Duration.ofSeconds(20));
    List<Instant> arrivals = simulation.arrivals("r");
    assertTrue(arrivals.contains(in(5)) && arrivals.contains(in(15)), arrivals.toString());
    assertTrue(!arrivals.contains(in(10)), arrivals.toString());
  }
}
