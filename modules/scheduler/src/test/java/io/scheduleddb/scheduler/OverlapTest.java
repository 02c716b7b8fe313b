package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.Simulation.LogBehavior;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The overlap policies `queue` and `replace`. Job `r` is due at 20 s, 40 s, 60 s and so on. A
/// waiting execution starts a millisecond after the earlier one ends.
class OverlapTest {
  private static final Duration EVERY = Duration.ofSeconds(20);
  private static final Duration SECOND = Duration.ofSeconds(1);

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

  private void create(Overlap overlap, Guarantee guarantee) {
    create(new Policies(Misfire.FIRE_LAST, overlap, guarantee), Bounds.NONE);
  }

  private void create(Policies policies, Bounds bounds) {
    simulation.apply(JobSamples.every("r", EVERY, in(0), policies, bounds));
  }

  /// Makes the first call take `first`, and all others 3 ms.
  private void responses(@Nullable Duration first) {
    simulation.receiver =
        delivery -> {
          boolean slow = delivery.due().equals(in(20)) && delivery.attempt() == 1;
          Duration after = slow ? first : Duration.ofMillis(3);
          return after == null ? null : new SimulatedCallSender.Response(200, after);
        };
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), in(second)));
  }

  private List<Instant> dues() {
    return simulation.deliveries().stream().map(CallSender.Delivery::due).toList();
  }

  private Execution executed(int second) {
    return simulation.history("r").stream()
        .filter(each -> each.due().equals(in(second)))
        .findFirst()
        .orElseThrow();
  }

  private @Nullable Outcome outcome(int second) {
    return executed(second).outcome();
  }

  @Test
  void oneExecutionWaitsAndFurtherOnesAreSkipped() {
    responses(Duration.ofSeconds(50));
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    advanceTo(79);
    assertEquals(List.of(in(20), in(70).plusMillis(1)), simulation.arrivals("r"));
    assertEquals(List.of(in(20), in(40)), dues());
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.COMPLETED, Outcome.SKIPPED),
        simulation.outcomes("r").subList(0, 3));
    assertEquals("an earlier execution was still waiting", executed(60).reason());
    assertEquals(0, executed(40).attempts().getFirst().lateness().toMillis());
    advanceTo(81);
    assertEquals(in(80), dues().getLast());
  }

  /// The deferral is logged a second time while the deferred execution is in flight.
  @Test
  void aDeferralWhoseReplyIsLostIsAppliedOnce() {
    simulation.receiver =
        delivery ->
            new SimulatedCallSender.Response(200, delivery.due().equals(in(20)) ? EVERY : SECOND);
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    simulation.logBehavior =
        () -> new LogBehavior(true, !simulation.now().equals(in(40)), Duration.ZERO);
    advanceTo(59);
    assertEquals(List.of(in(20), in(40)), dues());
    assertEquals(Outcome.COMPLETED, outcome(40));
  }

  @Test
  void aWaitingExecutionStartsAfterTheLastAttemptOfTheEarlierOne() {
    simulation.receiver =
        delivery ->
            delivery.due().equals(in(20))
                ? new SimulatedCallSender.Response(500, Duration.ofSeconds(15))
                : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    advanceTo(79);
    // Three calls of 15 s, with backoffs of 1 s and 2 s.
    assertEquals(List.of(in(20), in(20), in(20), in(40)), dues());
    assertEquals(in(68).plusMillis(1), simulation.arrivals("r").getLast());
    assertEquals(Outcome.FAILED, outcome(20));
    assertEquals(Outcome.COMPLETED, outcome(40));
    assertEquals(Outcome.SKIPPED, outcome(60));
  }

  @Test
  void aWaitingExecutionSurvivesACrashWithoutBecomingUncertain() {
    responses(null);
    create(Overlap.QUEUE, Guarantee.AT_MOST_ONCE);
    advanceTo(45);
    simulation.crash();
    advanceTo(59);
    assertEquals(List.of(in(20), in(40)), dues());
    assertEquals(Outcome.UNKNOWN, outcome(20));
    assertEquals(Outcome.COMPLETED, outcome(40));
  }

  @Test
  void afterACrashTheEarlierExecutionIsRepeatedFirst() {
    responses(null);
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    advanceTo(45);
    simulation.crash();
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(5));
    advanceTo(59);
    assertEquals(List.of(in(20), in(20), in(40)), dues());
    assertEquals(
        simulation.arrivals("r").get(1).plusSeconds(5).plusMillis(1),
        simulation.arrivals("r").getLast());
  }

  private void pauseWithSkip() {
    simulation.apply(
        new PauseCommand.PauseJob(
            new JobId("r"), null, List.of(), new Pause(Pause.OPEN, Misfire.SKIP)));
  }

  @Test
  void aPauseWithSkipOrACancelEndsAWaitingExecution() {
    responses(Duration.ofSeconds(50));
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    advanceTo(45);
    pauseWithSkip();
    advanceTo(100);
    assertEquals(List.of(in(20)), dues());
    assertEquals(Outcome.SKIPPED, outcome(40));
    assertEquals(Outcome.COMPLETED, outcome(20));
    simulation.apply(JobSamples.every("c", EVERY, in(100), queue(), Bounds.NONE));
    simulation.receiver = _ -> null;
    advanceTo(145);
    simulation.apply(new JobCommand.CancelJob(new JobId("c"), "enough", List.of()));
    Execution only = simulation.history("c").getFirst();
    assertEquals(in(140), only.due(), "the call of the one before is under way");
    assertEquals(Outcome.CANCELLED, only.outcome());
  }

  private static Policies queue() {
    return new Policies(Misfire.FIRE_LAST, Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
  }

  @Test
  void aJobCompletesAfterItsLastExecutionHasWaitedAndEnded() {
    responses(Duration.ofSeconds(30));
    create(queue(), new Bounds(null, null, 2));
    advanceTo(49);
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
    advanceTo(51);
    assertEquals(JobStatus.COMPLETED, simulation.job("r").status());
    assertEquals(List.of(in(20), in(50).plusMillis(1)), simulation.arrivals("r"));
  }

  @Test
  void replaceAbortsAHangingCall() {
    responses(null);
    create(Overlap.REPLACE, Guarantee.AT_LEAST_ONCE);
    advanceTo(41);
    assertEquals(List.of(in(20), in(40)), simulation.arrivals("r"));
    assertEquals(Outcome.CANCELLED, outcome(20));
    assertEquals("replaced by the execution scheduled at " + in(40), executed(20).reason());
    assertEquals(ErrorType.CANCELLED, executed(20).attempts().getFirst().result().errorType());
    assertEquals(Outcome.COMPLETED, outcome(40));
  }

  @Test
  void replaceEndsTheRetriesOfTheEarlierExecution() {
    simulation.receiver =
        delivery ->
            delivery.due().equals(in(20))
                ? new SimulatedCallSender.Response(503, Duration.ofMillis(18_500))
                : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    create(Overlap.REPLACE, Guarantee.AT_LEAST_ONCE);
    advanceTo(39);
    simulation.receiver = _ -> new SimulatedCallSender.Response(503, Duration.ofMillis(3));
    advanceTo(61);
    // The call at 20 s takes 18.5 s. Its retry at 39.5 s is replaced at 40 s, and the replacement
    // is retried at 41 s and 43 s.
    assertEquals(Outcome.CANCELLED, outcome(20));
    assertEquals(Outcome.FAILED, outcome(40));
    assertEquals(2, executed(20).attempts().size());
    assertEquals(List.of(in(20), in(20), in(40), in(40), in(40), in(60)), dues());
  }

  @Test
  void theStateMachineDropsAPendingRetry() {
    simulation.receiver =
        delivery ->
            delivery.due().equals(in(20))
                ? new SimulatedCallSender.Response(503, Duration.ofMillis(19_500))
                : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
    create(Overlap.REPLACE, Guarantee.AT_LEAST_ONCE);
    advanceTo(59);
    assertEquals(List.of(in(20), in(40)), dues());
    assertEquals(Outcome.CANCELLED, outcome(20));
    assertEquals(1, executed(20).attempts().size());
    assertEquals(in(40), simulation.arrivals("r").getLast());
  }

  @Test
  void aCallThatEndsBeforeItIsAbortedKeepsItsOutcome() {
    responses(Duration.ofSeconds(20).minusMillis(1));
    create(Overlap.REPLACE, Guarantee.AT_LEAST_ONCE);
    advanceTo(41);
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("r").subList(0, 2));
  }

  @Test
  void anUncertainExecutionEndsAccordingToItsGuarantee() {
    for (Guarantee guarantee : Guarantee.values()) {
      String id = guarantee.name();
      Policies policies = new Policies(Misfire.FIRE_LAST, Overlap.REPLACE, guarantee);
      Instant anchor = simulation.now();
      simulation.apply(JobSamples.every(id, EVERY, anchor, policies, Bounds.NONE));
      simulation.receiver = _ -> null;
      simulation.advance(Duration.ofMillis(39_900));
      simulation.crash();
      simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(3));
      simulation.sleep(Duration.ofMillis(150));
      simulation.advance(Duration.ofSeconds(5));
      boolean once = guarantee == Guarantee.AT_MOST_ONCE;
      // The second execution was never claimed, so it is delivered under either guarantee.
      assertEquals(
          List.of(once ? Outcome.UNKNOWN : Outcome.CANCELLED, Outcome.COMPLETED),
          simulation.outcomes(id).subList(0, 2),
          id);
      assertEquals(2, simulation.arrivals(id).size(), id);
    }
  }

  @Test
  void theBacklogIsDeliveredSequentially() {
    for (Overlap overlap : List.of(Overlap.QUEUE, Overlap.REPLACE)) {
      String id = overlap.name();
      Policies policies = new Policies(Misfire.FIRE_ALL, overlap, Guarantee.AT_LEAST_ONCE);
      simulation.apply(
          JobSamples.every(id, EVERY, simulation.now(), policies, new Bounds(null, null, 5)));
      simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(3));
      simulation.sleep(Duration.ofSeconds(115));
      simulation.crash();
      simulation.advance(Duration.ofSeconds(30));
      assertEquals(5, simulation.arrivals(id).size(), id);
      assertTrue(simulation.outcomes(id).stream().allMatch(Outcome.COMPLETED::equals), id);
      assertEquals(
          simulation.arrivals(id).getFirst().plusSeconds(12),
          simulation.arrivals(id).getLast(),
          id);
    }
  }

  @Test
  void aPauseSkipsAnExecutionWhoseWaitHasEndedIfItHasNotStarted() {
    responses(Duration.ofSeconds(25));
    create(Overlap.QUEUE, Guarantee.AT_LEAST_ONCE);
    advanceTo(42);
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    advanceTo(47);
    pauseWithSkip();
    simulation.apply(new PauseCommand.ResumeDeliveries());
    advanceTo(55);
    assertEquals(List.of(in(20)), dues());
    assertEquals(Outcome.SKIPPED, outcome(40));
  }

  @Test
  void aLostCallOfADependentJobIsRepeatedWhileAnEarlierRunWaitsForIt() {
    // The first run of `r` ends after the second, whose dependent call is then still in flight.
    responses(Duration.ofSeconds(25));
    SimulatedCallSender.Receiver others = simulation.receiver;
    simulation.receiver = call -> call.job().value().equals("r") ? others.receive(call) : null;
    create(
        new Policies(Misfire.FIRE_LAST, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE),
        new Bounds(null, null, 2));
    JobValues dependent =
        new JobValues()
            .set(JobSchema.ID, "d")
            .set(JobSchema.WEBHOOK_URL, "http://d.test/")
            .set(JobSchema.AFTER, List.of("r"))
            .set(JobSchema.OVERLAP_POLICY, Overlap.QUEUE);
    simulation.ask(jobs -> jobs.create(new JobDraft(dependent, null, null, NamespaceName.DEFAULT)));
    advanceTo(48);
    assertEquals(1, simulation.arrivals("d").size());
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, SECOND);
    simulation.loseCalls();
    advanceTo(60);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("d"));
  }
}
