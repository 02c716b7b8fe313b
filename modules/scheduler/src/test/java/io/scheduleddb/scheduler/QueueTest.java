package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.store.QueueStore.Load;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The limits of queues and concurrency keys. A call takes a second unless a test changes that.
class QueueTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new Response(200, SECOND);
    simulation.advance(SECOND);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void set(Queue queue) {
    simulation.apply(new QueueCommand.PutQueue(queue, false));
  }

  private static Queue concurrency(int most) {
    return new Queue("mail", null, most, 1, false, null);
  }

  private void pause(boolean paused) {
    simulation.apply(new QueueCommand.PauseQueue("mail", paused, null));
  }

  private void create(String id, int second, QueuePlacement placement) {
    simulation.apply(JobSamples.in(placement, JobSamples.once(id, in(second))));
  }

  private void create(int count, int second, QueuePlacement placement) {
    IntStream.range(0, count).forEach(i -> create("job-" + i, second, placement));
  }

  private static QueuePlacement mail() {
    return new QueuePlacement("mail", 5, null);
  }

  private static QueuePlacement keyed(String key) {
    return new QueuePlacement(null, 5, key);
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), in(second)));
  }

  private List<String> delivered() {
    return simulation.deliveries().stream().map(each -> each.job().value()).toList();
  }

  private Execution last(String id) {
    return simulation.history(id).getLast();
  }

  private Load load() {
    return simulation.store().reader().queues().load("mail");
  }

  @Test
  void enforcesTheConcurrencyLimit() {
    set(concurrency(2));
    create(5, 10, mail());
    advanceTo(10);
    simulation.advance(Duration.ofMillis(500));
    assertEquals(2, simulation.deliveries().size());
    assertEquals(new Load(3, 2, in(10)), load());
    simulation.advance(SECOND);
    assertEquals(4, simulation.deliveries().size());
    advanceTo(20);
    assertEquals(5, simulation.deliveries().size());
    assertEquals(new Load(0, 0, null), load());
    Attempt waited = last("job-4").attempts().getFirst();
    assertTrue(waited.waited().compareTo(Duration.ofSeconds(2)) >= 0, waited.toString());
    assertEquals(Duration.ZERO, waited.lateness());
  }

  /// The clock is set back while a retry waits for the queue.
  @Test
  void aQueuedAttemptNeverStartsEarly() {
    set(concurrency(1));
    simulation.receiver =
        call -> new Response(call.job().value().equals("failing") ? 503 : 200, SECOND);
    create("failing", 10, mail());
    advanceTo(11);
    simulation.advance(Duration.ofMillis(100));
    Instant retry =
        simulation.store().reader().entries(simulation.job("failing").number()).getFirst().at();
    create("busy", 11, mail());
    simulation.advance(Duration.between(simulation.now(), retry.plusMillis(2)));
    assertEquals(List.of("failing", "busy"), delivered());
    simulation.sleep(Duration.ofMillis(-400));
    simulation.apply(new QueueCommand.PutQueue(concurrency(2), false));
    simulation.advance(Duration.ofSeconds(3));
    assertEquals(3, delivered().size());
    Instant second = simulation.arrivals("failing").getLast();
    assertTrue(second.isAfter(retry), second + " instead of " + retry);
  }

  /// The log and the store have millisecond precision.
  @Test
  void theIntervalOfARateLimitNeedNotBeWholeMilliseconds() {
    set(new Queue("mail", new Queue.Rate(7, SECOND), 0, 1, false, null));
    create(22, 10, mail());
    advanceTo(20);
    assertEquals(22, simulation.deliveries().size());
    Instant last = simulation.arrivals("job-21").getFirst();
    long span = Duration.between(simulation.arrivals("job-0").getFirst(), last).toMillis();
    assertTrue(span >= 3_237 && span <= 3_243, "took " + span + " ms");
  }

  @Test
  void aRateIsSpreadEvenly() {
    set(new Queue("mail", new Queue.Rate(120, Duration.ofMinutes(1)), 0, 1, false, null));
    create(10, 10, mail());
    advanceTo(30);
    List<Instant> starts =
        IntStream.range(0, 10).mapToObj(i -> simulation.arrivals("job-" + i).getFirst()).toList();
    for (int i = 1; i < starts.size(); i++) {
      long gap = Duration.between(starts.get(i - 1), starts.get(i)).toMillis();
      assertTrue(gap >= 499 && gap <= 501, starts.toString());
    }
  }

  @Test
  @Tag("extended")
  void aPausedQueueDelaysNoOtherJobs() {
    pause(true);
    create(300, 10, mail());
    create("other", 11, QueuePlacement.NONE);
    create("of-another-queue", 11, new QueuePlacement("sms", 5, null));
    advanceTo(3_600);
    assertEquals(List.of("other", "of-another-queue"), delivered());
    assertEquals(0, simulation.scheduler().services().jobs().vitals().buffered());
    assertEquals(new Load(300, 0, in(10)), load());
    pause(false);
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(302, simulation.deliveries().size());
  }

  @Test
  void aPauseAlsoStopsReleasedExecutions() {
    set(concurrency(1));
    create(2, 10, mail());
    simulation.receiver = _ -> new Response(503, SECOND);
    advanceTo(11);
    pause(true);
    advanceTo(60);
    assertEquals(1, simulation.deliveries().size());
    simulation.receiver = _ -> new Response(200, SECOND);
    pause(false);
    advanceTo(70);
    assertEquals(List.of("job-0", "job-1", "job-0"), delivered());
  }

  @Test
  void changedLimitsApplyImmediately() {
    set(concurrency(1));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(20));
    create(10, 10, mail());
    advanceTo(15);
    assertEquals(1, simulation.deliveries().size());
    set(concurrency(4));
    simulation.advance(SECOND);
    assertEquals(4, simulation.deliveries().size());
    simulation.apply(new QueueCommand.DeleteQueue("mail"));
    simulation.advance(SECOND);
    assertEquals(10, simulation.deliveries().size());
  }

  @Test
  void onePriorityLevelEqualsTenSecondsOfWaiting() {
    set(concurrency(1));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(30));
    create("first", 10, mail());
    create("patient", 11, new QueuePlacement("mail", 4, null));
    create("usual", 15, mail());
    create("urgent", 30, new QueuePlacement("mail", 9, null));
    create("low", 12, new QueuePlacement("mail", 0, null));
    advanceTo(200);
    assertEquals(List.of("first", "urgent", "usual", "patient", "low"), delivered());
  }

  @Test
  void aReplacementWithTheSameDueTimeDoesNotInheritAPlaceInTheOldQueue() {
    set(concurrency(1));
    create("first", 9, mail());
    create("moved", 10, mail());
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(3));
    advanceTo(11);
    // The proposer's clock is behind, so it withdraws the queued execution as not yet due.
    JobCommand.CreateJob hourly = JobSamples.every("moved", Duration.ofHours(1), in(10 - 3_600));
    simulation.apply(new JobCommand.ReplaceJob(hourly, in(9), List.of(), List.of(), List.of()));
    assertEquals(0, load().waiting());
    advanceTo(20);
    assertEquals(List.of("first", "moved"), delivered());
  }

  @Test
  void jobsWithOneKeyRunInOrderOfScheduledTime() {
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(5));
    create("c", 12, keyed("k"));
    create("a", 10, keyed("k"));
    create("b", 11, keyed("k"));
    create("x", 11, keyed("other"));
    advanceTo(60);
    assertEquals(List.of("a", "x", "b", "c"), delivered());
    assertTrue(!simulation.arrivals("c").getFirst().isBefore(in(20)));
  }

  /// Otherwise a later execution would be delivered before it.
  @Test
  void anExecutionKeepsItsKeyUntilItsOutcome() {
    simulation.receiver =
        delivery -> new Response(delivery.attempt() == 1 ? 503 : 200, Duration.ofMillis(5));
    create("a", 10, keyed("k"));
    create("b", 10, keyed("k"));
    advanceTo(30);
    assertEquals(List.of("a", "a", "b", "b"), delivered());
  }

  @Test
  void theQueueSetsTheConcurrencyPerKey() {
    set(new Queue("mail", null, 0, 2, false, null));
    create(4, 10, new QueuePlacement("mail", 5, "k"));
    advanceTo(10);
    simulation.advance(Duration.ofMillis(500));
    assertEquals(2, simulation.deliveries().size());
    advanceTo(20);
    assertEquals(4, simulation.deliveries().size());
  }

  /// The crashed node's call may keep running for thirty seconds.
  @Test
  void aKeyIsNotReleasedWhileAnEarlierLeadersCallMayBeInFlight() {
    simulation.receiver = _ -> null;
    create("a", 10, keyed("k"));
    create("b", 10, keyed("k"));
    create("free", 10, keyed("other"));
    advanceTo(15);
    simulation.crash();
    simulation.receiver = _ -> new Response(200, SECOND);
    advanceTo(44);
    assertEquals(List.of("a", "free"), delivered());
    advanceTo(50);
    assertEquals(List.of("a", "free", "a", "free", "b"), delivered());
  }

  /// On-time entries are processed first, but the order within a key still applies.
  @Test
  void jobsWithOneKeyKeepTheirOrderAfterAnOutage() {
    create("early", 20, keyed("k"));
    create("late", 61, keyed("k"));
    simulation.crash();
    simulation.sleep(Duration.ofSeconds(60));
    simulation.advance(Duration.ofSeconds(30));
    assertEquals(List.of("early", "late"), delivered());
  }

  @Test
  void aQueuedExecutionIsNotMissedUntilItIsTooOld() {
    pause(true);
    Policies policies =
        new Policies(
            Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_MOST_ONCE, Duration.ofMinutes(10), 0);
    simulation.apply(
        JobSamples.in(
            mail(), JobSamples.every("r", Duration.ofMinutes(5), in(0), policies, Bounds.NONE)));
    advanceTo(800);
    simulation.crash();
    simulation.advance(SECOND);
    pause(false);
    advanceTo(890);
    List<Execution> history = simulation.history("r");
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("r"));
    assertEquals(in(300), history.getFirst().due());
    advanceTo(899);
    pause(true);
    advanceTo(1_600);
    pause(false);
    advanceTo(1_620);
    assertEquals(
        "older than misfire_max_age PT10M after waiting for queue \"mail\"",
        simulation.history("r").get(2).reason());
    assertEquals(Outcome.MISSED, simulation.outcomes("r").get(2));
  }

  @Test
  void executionsMissedInAQueueDoNotCountTowardMaxOccurrences() {
    missInLine("first", 0);
    missInLine("second", 200);
  }

  private void missInLine(String id, int from) {
    pause(true);
    Policies policies =
        new Policies(
            Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE, Duration.ofSeconds(30), 0);
    Bounds once = new Bounds(null, null, 1);
    simulation.apply(
        JobSamples.in(
            mail(), JobSamples.every(id, Duration.ofSeconds(10), in(from), policies, once)));
    advanceTo(from + 65);
    pause(false);
    advanceTo(from + 120);
    assertEquals(List.of(Outcome.MISSED, Outcome.COMPLETED), simulation.outcomes(id));
    assertEquals(JobStatus.COMPLETED, simulation.job(id).status());
  }

  @Test
  void aJobCompletesWhenAPauseSkipsItsLastExecution() {
    pause(true);
    Policies policies = new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    Bounds once = new Bounds(null, null, 1);
    simulation.apply(
        JobSamples.in(
            mail(), JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, once)));
    advanceTo(15);
    Pause skip = new Pause(Pause.OPEN, Misfire.SKIP);
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of(), skip));
    simulation.apply(new PauseCommand.ResumeJob(new JobId("r"), in(20)));
    assertEquals(List.of(Outcome.SKIPPED), simulation.outcomes("r"));
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void aQueuedJobCanBeCancelledPausedAndDeleted() {
    set(concurrency(1));
    Policies policies = new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(20));
    create("first", 9, mail());
    create("cancelled", 10, mail());
    create("deleted", 10, mail());
    create("last", 10, mail());
    simulation.apply(
        JobSamples.in(
            mail(),
            JobSamples.every("paused", Duration.ofSeconds(10), in(0), policies, Bounds.NONE)));
    advanceTo(15);
    simulation.apply(new JobCommand.CancelJob(new JobId("cancelled"), "no", List.of()));
    simulation.apply(new JobCommand.DeleteJob(new JobId("deleted")));
    Pause skip = new Pause(Pause.OPEN, Misfire.SKIP);
    simulation.apply(new PauseCommand.PauseJob(new JobId("paused"), null, List.of(), skip));
    assertEquals(new Load(1, 1, in(10)), load());
    advanceTo(60);
    assertEquals(List.of("first", "last"), delivered());
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("cancelled"));
    assertEquals("the job was paused while it waited for queue \"mail\"", last("paused").reason());
  }

  @Test
  void aPauseSkipsNothingThatMayHaveBeenCalledBeforeItsQueueHadLimits() {
    simulation.receiver = _ -> null;
    simulation.apply(JobSamples.in(mail(), JobSamples.every("r", Duration.ofSeconds(10), in(0))));
    advanceTo(11);
    simulation.crash();
    pause(true);
    advanceTo(12);
    assertEquals(1, load().waiting());
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    simulation.receiver = _ -> new Response(200, SECOND);
    pause(false);
    advanceTo(15);
    assertEquals(List.of(), simulation.outcomes("r"), "the pause holds it");
    simulation.askServices(
        services -> services.pauses().resume(new JobId("r"), null, null, Precondition.none()));
    advanceTo(18);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
  }

  /// No call of the queue is in flight when the leader crashes.
  @Test
  void aRateLimitSurvivesAFailover() {
    set(new Queue("mail", new Queue.Rate(1, Duration.ofSeconds(10)), 0, 1, false, null));
    create(3, 10, mail());
    advanceTo(13);
    simulation.crash();
    advanceTo(35);
    IntStream.range(0, 3)
        .forEach(i -> assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job-" + i)));
  }

  /// Queuing an execution releases an earlier one of the same job that is too old by then. That one
  /// isn't counted, and the job advances from its updated state.
  @Test
  void aTooOldExecutionIsNotCountedWhenTheNextIsQueued() {
    Policies policies =
        new Policies(
            Misfire.FIRE_ALL, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE, Duration.ofSeconds(12), 0);
    simulation.apply(
        JobSamples.in(
            mail(), JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, Bounds.NONE)));
    pause(true);
    advanceTo(29);
    pause(false);
    SlotEntry next = simulation.store().reader().entries(1).getLast();
    Grant grant =
        simulation.store().reader().grants().stream()
            .filter(each -> each.slot() == next.slot())
            .findFirst()
            .orElseThrow();
    assertEquals(
        new Reply.Done(), simulation.apply(new QueueCommand.Enqueue(next, grant.fence(), in(40))));
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("r"));
    assertEquals(in(40), simulation.job("r").nextDue());
    assertEquals(3, simulation.job("r").executions(), "those of 20, 30 and 40 s");
  }

  @Test
  void aPausedJobGetsAnotherExecutionForOneMissedInTheQueue() {
    set(concurrency(1));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(25));
    Policies policies =
        new Policies(
            Misfire.SKIP, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE, Duration.ofSeconds(12), 0);
    Bounds twice = new Bounds(null, null, 2);
    JobId id = new JobId("r");
    simulation.apply(
        JobSamples.in(
            mail(), JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, twice)));
    advanceTo(21);
    simulation.apply(
        new ManualRunCommand.TriggerJob(id, in(21), null, null, null, List.of(), null));
    advanceTo(34);
    // The pause is logged right after the first call ends, when the second execution is too old.
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofSeconds(2));
    advanceTo(36);
    simulation.post(new PauseCommand.PauseJob(id, null, List.of()));
    simulation.settle();
    simulation.logBehavior = () -> Simulation.LogBehavior.IMMEDIATE;
    advanceTo(100);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.MISSED), simulation.outcomes("r"));
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    simulation.apply(new PauseCommand.EndPause(id, null, null, null));
    advanceTo(200);
    assertEquals(3, simulation.arrivals("r").size(), "two of the schedule, and the triggered one");
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
  }

  @Test
  void aQueuedTriggerWaitsForAnEarlierExecutionThatArrivesLater() {
    Policies skip = new Policies(Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    JobCommand.CreateJob job =
        JobSamples.every("r", Duration.ofSeconds(10), in(0), skip, Bounds.NONE);
    JobId id = new JobId("r");
    simulation.apply(JobSamples.in(mail(), job));
    simulation.apply(new PauseCommand.PauseJob(id, null, List.of()));
    pause(true);
    advanceTo(11);
    simulation.apply(
        new ManualRunCommand.TriggerJob(id, in(11), null, null, null, List.of(), null));
    advanceTo(12);
    simulation.apply(new PauseCommand.EndPause(id, null, Misfire.FIRE_ALL, null));
    advanceTo(13);
    pause(false);
    advanceTo(19);
    List<Instant> arrivals = simulation.arrivals("r");
    assertEquals(2, arrivals.size());
    assertEquals(SECOND, Duration.between(arrivals.getFirst(), arrivals.getLast()));
  }

  @Test
  void anExecutionIsQueuedWhileATriggerOfItsJobIsApplied() {
    set(concurrency(5));
    Policies skip = new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);
    JobCommand.CreateJob job =
        JobSamples.every("r", Duration.ofSeconds(10), in(0), skip, Bounds.NONE);
    simulation.apply(JobSamples.in(mail(), job));
    advanceTo(9);
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofSeconds(2));
    simulation.post(
        new ManualRunCommand.TriggerJob(new JobId("r"), in(9), null, null, null, List.of(), null));
    simulation.settle();
    simulation.logBehavior = () -> Simulation.LogBehavior.IMMEDIATE;
    advanceTo(15);
    assertEquals(List.of(in(11).plusMillis(1), in(12).plusMillis(3)), simulation.arrivals("r"));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("r"));
  }
}
