package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A one-time job is due at second 1, and each of its calls takes 20 seconds. The tests start at
/// second 2, during the first call.
@Tag("extended")
class OneTimeOverlapTest {
  private static final JobId ID = new JobId("once");
  private static final Precondition ANY = Precondition.none();
  private static final Duration CALL = Duration.ofSeconds(20);

  @TempDir Path directory;
  private Simulation simulation;
  private final JobValues job =
      new JobValues()
          .set(JobSchema.ID, "once")
          .set(JobSchema.WEBHOOK_URL, "http://receiver.test/once");

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new Response(200, CALL);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void start(@Nullable Overlap overlap) {
    job.set(JobSchema.OVERLAP_POLICY, overlap);
    replace(1);
    advanceTo(2);
  }

  private void replace(int second) {
    JobValues values = job.copy().set(JobSchema.TIMESTAMP, in(second));
    JobDraft draft = new JobDraft(values, null, null, NamespaceName.DEFAULT);
    simulation.ask(jobs -> jobs.replace(draft, ANY));
  }

  private void trigger(@Nullable Overlap overlap) {
    simulation.ask(jobs -> jobs.trigger(ID, overlap, null, null, ANY));
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), in(second)));
  }

  /// Runs the job to its end, and checks the seconds in which its calls arrived.
  private void assertCallsAt(long... seconds) {
    advanceTo(200);
    assertArrayEquals(
        seconds,
        simulation.arrivals("once").stream()
            .mapToLong(at -> Duration.between(in(0), at).toSeconds())
            .toArray());
    assertEquals(JobStatus.COMPLETED, simulation.job("once").status());
  }

  @ParameterizedTest
  @NullSource
  @EnumSource(names = {"SKIP", "ALLOW"})
  void aReplacementRunsConcurrentlyOnlyIfThatIsAllowed(@Nullable Overlap overlap) {
    start(overlap);
    replace(3);
    assertCallsAt(1, overlap == Overlap.ALLOW ? 3 : 21);
  }

  @Test
  void underQueueEveryReplacementWaitsForItsTurn() {
    start(Overlap.QUEUE);
    replace(3);
    advanceTo(4);
    replace(5);
    assertCallsAt(1, 21, 41);
  }

  @Test
  void underQueueAReplacementWithAnEarlierTimestampWaits() {
    start(Overlap.QUEUE);
    replace(0);
    assertCallsAt(1, 21);
  }

  @Test
  void waitingIsNotAMisfire() {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.SKIP);
    start(Overlap.QUEUE);
    replace(3);
    assertCallsAt(1, 21);
  }

  @Test
  void aWaitingExecutionSurvivesACrashUnderAtMostOnce() {
    job.set(JobSchema.DELIVERY, Guarantee.AT_MOST_ONCE);
    start(Overlap.QUEUE);
    replace(3);
    advanceTo(5);
    simulation.crash();
    assertCallsAt(1, 5);
    assertEquals(List.of(Outcome.UNKNOWN, Outcome.COMPLETED), simulation.outcomes("once"));
  }

  @Test
  void underQueueTheFirstExecutionKeepsItsRetries() {
    simulation.receiver =
        call ->
            new Response(
                call.due().equals(in(1)) && call.attempt() < 8 ? 503 : 200, Duration.ofSeconds(2));
    start(Overlap.QUEUE);
    replace(3);
    simulation.advance(Duration.ofHours(1));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("once"));
    assertEquals(in(3), simulation.deliveries().get(8).due());
  }

  @Test
  void noWaitingExecutionStartsDuringAPause() {
    start(Overlap.QUEUE);
    replace(3);
    advanceTo(4);
    replace(5);
    advanceTo(6);
    simulation.apply(new PauseCommand.PauseJob(ID, null, List.of()));
    advanceTo(50);
    simulation.resume("once");
    assertCallsAt(1, 50, 70);
  }

  @Test
  void changingThePolicyReleasesAWaitingExecution() {
    job.set(JobSchema.MISFIRE_POLICY, Misfire.SKIP);
    start(Overlap.QUEUE);
    replace(3);
    advanceTo(15);
    job.set(JobSchema.OVERLAP_POLICY, Overlap.ALLOW);
    replace(3);
    assertCallsAt(1, 15);
  }

  @Test
  void aTriggerWaitsUnderQueue() {
    start(Overlap.QUEUE);
    trigger(null);
    assertCallsAt(1, 21);
  }

  @Test
  void aTriggerCanOverrideThePolicyOfAWaitingExecution() {
    start(Overlap.QUEUE);
    replace(3);
    advanceTo(5);
    trigger(Overlap.ALLOW);
    assertCallsAt(1, 5);
  }

  @Test
  void aSkippedTriggerLeavesThePendingExecutionInPlace() {
    start(null);
    replace(60);
    trigger(Overlap.SKIP);
    assertCallsAt(1, 60);
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.SKIPPED, Outcome.COMPLETED),
        simulation.outcomes("once"));
  }

  @Test
  void aTriggerIsNotMergedIntoOneThatWillBeSkipped() {
    start(null);
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    trigger(Overlap.SKIP);
    advanceTo(3);
    trigger(null);
    simulation.apply(new PauseCommand.ResumeDeliveries());
    assertCallsAt(1, 21);
    assertEquals(
        List.of(Outcome.COMPLETED, Outcome.SKIPPED, Outcome.COMPLETED),
        simulation.outcomes("once"));
  }

  @ParameterizedTest
  @EnumSource(names = {"SKIP", "QUEUE", "ALLOW"})
  void aTriggerWithItsOwnPolicyDoesNotReplaceAPendingRetry(Overlap requested) {
    simulation.receiver =
        call -> new Response(call.due().equals(in(1)) && call.attempt() == 1 ? 503 : 200, CALL);
    start(Overlap.REPLACE);
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    advanceTo(23);
    trigger(requested);
    simulation.apply(new PauseCommand.ResumeDeliveries());
    advanceTo(200);
    assertEquals(Outcome.COMPLETED, simulation.outcomes("once").getFirst());
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "REPLACE"})
  void aRedeliveryAndAReplacementWaitForEachOther(Overlap overlap) {
    start(overlap);
    advanceTo(30);
    redeliver(1);
    advanceTo(31);
    replace(32);
    advanceTo(55);
    redeliver(1);
    assertCallsAt(1, 30, 50, 70);
  }

  private void redeliver(int second) {
    simulation.askServices(services ->
        services
            .redeliveries()
            .redeliver(ID, in(second), RedeliveryOptions.because(null), null, ANY));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void underReplaceTheCallIsAborted(int second) {
    start(Overlap.REPLACE);
    replace(second);
    assertCallsAt(1, 2);
    assertEquals(
        Outcome.CANCELLED,
        simulation.store().reader().outcome(simulation.job("once").number(), in(1)));
  }
}
