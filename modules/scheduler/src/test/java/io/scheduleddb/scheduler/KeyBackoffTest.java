package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// With `key_backoff: release`, an execution frees its key whenever it is delayed.
class KeyBackoffTest {
  private static final String KEY = "acme";
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final LeaseReport.Action FAIL =
      new LeaseReport.Fail("down", false, MINUTE, null, null);

  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture jobs;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    jobs = new ParentFixture(simulation);
    workers = jobs.workers();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private void set(Queue.KeyBackoff backoff) {
    Queue queue =
        Queue.unlimited("work")
            .copy(it -> {
              it.order = new Queue.Order(true, false);
              it.keyBackoff = backoff;
            });
    simulation.apply(new QueueCommand.PutQueue(queue, false));
  }

  /// Leases the job `first`, while `second` waits for the key.
  private GrantedLease leaseFirst(JobValues first) {
    jobs.create("first", first);
    jobs.create("second", ParentFixture.job(KEY));
    return jobs.take();
  }

  private List<String> polled() {
    return jobs.polledIds().stream().map(JobId::value).toList();
  }

  static Stream<LeaseReport.Action> delays() {
    return Stream.of(
        FAIL, new LeaseReport.Snooze(MINUTE, null), new LeaseReport.Release(MINUTE, null));
  }

  @ParameterizedTest
  @MethodSource("delays")
  void aDelayedExecutionFreesItsKeyAndThenWaitsForIt(LeaseReport.Action delay) {
    set(Queue.KeyBackoff.RELEASE);
    workers.report(leaseFirst(ParentFixture.job(KEY)), delay);
    assertSecondRunsBeforeFirst();
  }

  @ParameterizedTest
  @MethodSource("delays")
  void theSettingReachesAnExecutionThatIsAlreadyDelayed(LeaseReport.Action delay) {
    set(Queue.KeyBackoff.HOLD);
    workers.report(leaseFirst(ParentFixture.job(KEY)), delay);
    assertEquals(List.of(), polled());
    set(Queue.KeyBackoff.RELEASE);
    assertSecondRunsBeforeFirst();
  }

  @ParameterizedTest
  @MethodSource("delays")
  void theLimitHoldsAfterTheSettingIsRemoved(LeaseReport.Action delay) {
    set(Queue.KeyBackoff.RELEASE);
    workers.report(leaseFirst(ParentFixture.job(KEY)), delay);
    simulation.apply(new QueueCommand.DeleteQueue("work"));
    assertSecondRunsBeforeFirst();
  }

  private void assertSecondRunsBeforeFirst() {
    workers.advance(40);
    GrantedLease second = jobs.take();
    assertEquals("second", second.job().value());
    workers.advance(25);
    assertEquals(List.of(), polled());
    workers.report(second, LeaseFixture.COMPLETE);
    assertEquals(List.of("first"), polled());
  }

  @ParameterizedTest
  @MethodSource("delays")
  void aJobWithHoldKeyKeepsItsKey(LeaseReport.Action delay) {
    set(Queue.KeyBackoff.RELEASE);
    workers.report(leaseFirst(ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, true)), delay);
    assertEquals(List.of(), polled());
    workers.advance(61);
    assertEquals(List.of("first"), polled());
  }

  @Test
  void aPauseThatHoldsAQueuedRetryFreesItsKey() {
    set(Queue.KeyBackoff.RELEASE);
    jobs.create("first", ParentFixture.job(KEY));
    workers.report(jobs.take(), FAIL);
    workers.advance(61);
    jobs.create("second", ParentFixture.job(KEY));
    simulation.askServices(
        it -> it.pauses().pause(new JobId("first"), null, null, true, null, Precondition.none()));
    assertEquals(List.of("second"), polled());
  }

  @Test
  void aRateLimitedExecutionKeepsItsPositionAndHoldsItsKey() {
    set(Queue.KeyBackoff.RELEASE);
    workers.report(
        leaseFirst(ParentFixture.job(KEY)),
        new LeaseReport.Fail("429", false, MINUTE, null, null, false, true, false));
    assertEquals(List.of(), polled());
    workers.advance(61);
    assertEquals(List.of("first"), polled());
  }

  @Test
  void onlyJobsThatHoldTheirKeyAreLimitedToADayOfRetries() {
    jobs.create("before", ParentFixture.job(KEY));
    set(Queue.KeyBackoff.RELEASE);
    jobs.create("after", ParentFixture.job(KEY));
    jobs.create("holding", ParentFixture.job(KEY).set(JobSchema.HOLD_KEY, true));

    assertEquals(Duration.ofDays(1), simulation.job("before").spec().retry().giveUpAfter());
    assertTrue(simulation.job("after").spec().retry().isDefault());
    assertEquals(Duration.ofDays(1), simulation.job("holding").spec().retry().giveUpAfter());
  }

  @Test
  void aChildBelongsToTheKeyOfItsParent() {
    set(Queue.KeyBackoff.RELEASE);
    jobs.create("parent", ParentFixture.job(KEY));
    GrantedLease parent = jobs.take();
    JobId child = jobs.createChild(parent, "parts", "a", ParentFixture.job(null));

    assertTrue(simulation.job(child.value()).spec().retry().isDefault());
    assertEquals(List.of(), polled());
    workers.report(parent, new LeaseReport.AwaitChildren("parts", null));
    assertEquals(List.of(child), jobs.polledIds());
  }

  @Test
  void aFailingCallBlocksNoOtherCallWithItsKey() {
    set(Queue.KeyBackoff.RELEASE);
    simulation.receiver =
        call ->
            new SimulatedCallSender.Response(
                call.job().value().equals("first") ? 500 : 200, Duration.ofMillis(3));
    for (String id : List.of("first", "second")) {
      workers.request(
          id,
          new JobValues()
              .set(JobSchema.WEBHOOK_URL, "http://crm.test/")
              .set(JobSchema.QUEUE, "work")
              .set(JobSchema.CONCURRENCY_KEY, KEY));
    }
    simulation.advance(Duration.ofMillis(400));
    assertEquals(1, simulation.arrivals("first").size());
    assertEquals(1, simulation.arrivals("second").size());
  }
}
