package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.FAIL;
import static io.scheduleddb.scheduler.LeaseFixture.HEARTBEAT;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static io.scheduleddb.scheduler.LeaseFixture.applied;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life of a worker's lease: reports, repetitions, expiry and failover.
class WorkerLeaseTest {
  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aWorkerGetsAJobWhenItIsDueAndCompletesIt() {
    workers.create(JobSamples.once("a", in(5)));
    workers.advance(4);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    GrantedLease lease = workers.take();
    assertEquals("{\"size\":3}", lease.payload());
    assertEquals(in(65), lease.expiresAt());
    assertEquals(JobStatus.IN_PROGRESS, simulation.job("a").status());
    assertEquals(List.of(), workers.polledIds());

    assertEquals(applied(Outcome.COMPLETED), workers.report(lease, COMPLETE));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
    assertEquals("42", workers.attempts("a").getFirst().result().excerpt());
    assertEquals(lease.fence(), workers.attempts("a").getFirst().fence());
    assertNull(simulation.store().reader().leases().lease(1, in(5)));
  }

  @Test
  void aRepeatedReportChangesNothingAndAContraryOneIsRefused() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.report(lease, COMPLETE);
    assertEquals(
        new ReportResult.Accepted(false, Outcome.COMPLETED, null), workers.report(lease, COMPLETE));
    for (LeaseReport.Action contrary : List.of(FAIL, HEARTBEAT, RELEASE)) {
      assertEquals(new ReportResult.Ended(Outcome.COMPLETED), workers.report(lease, contrary));
    }
    assertEquals(1, workers.attempts("a").size());
  }

  @Test
  void aRepeatedPollReturnsTheSameLeases() {
    workers.enqueue("a", "b", "c");
    LeaseRequest request = new LeaseRequest("work", List.of("run"), "w1", 2, "r-1");
    List<GrantedLease> first = workers.poll(request);
    assertEquals(2, first.size());
    assertEquals(first, workers.poll(request));
    assertEquals(List.of("c"), workers.polledIds());
  }

  @Test
  void aPollWithoutWorkWritesNothingToTheLog() {
    workers.enqueue("a");
    long index = simulation.store().applied().index();
    assertEquals(List.of(), workers.poll(new LeaseRequest("work", List.of("other"), null, 1, "r")));
    assertEquals(index, simulation.store().applied().index());
  }

  @Test
  void anAlteredTokenAndTheTokenOfADeletedJobAreUnknown() {
    assertEquals(new ReportResult.UnknownToken(), workers.report("sdbl_x", COMPLETE));
    workers.enqueue("a");
    String token = workers.take().token();
    for (int i = 0; i < token.length(); i++) {
      for (char other : "AB=/".toCharArray()) {
        String altered = token.substring(0, i) + other + token.substring(i + 1);
        if (!altered.equals(token)) {
          assertEquals(new ReportResult.UnknownToken(), workers.report(altered, COMPLETE), altered);
        }
      }
    }
    simulation.apply(new JobCommand.DeleteJob(new JobId("a")));
    assertEquals(new ReportResult.UnknownToken(), workers.report(token, HEARTBEAT));
    assertEquals(0, simulation.store().reader().leases().count("work"));
  }

  @Test
  void aRetryGetsTheLastCheckpointAndInvalidatesTheEarlierToken() {
    workers.enqueue("a");
    GrantedLease first = workers.take();
    workers.report(first, new LeaseReport.Heartbeat(0.5, "half", "7"));
    assertEquals(new ReportResult.Accepted(true, null, in(11)), workers.report(first, FAIL));
    assertEquals(new ReportResult.Accepted(false, null, in(11)), workers.report(first, FAIL));
    assertEquals(new ReportResult.Ended(null), workers.report(first, COMPLETE));
    workers.advance(9);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    GrantedLease second = workers.take();
    assertEquals(2, second.attempt());
    assertEquals("7", second.checkpoint());
    assertTrue(second.fence() > first.fence());
    assertEquals(new ReportResult.Ended(null), workers.report(first, FAIL));
    assertEquals(
        applied(Outcome.FAILED),
        workers.report(second, new LeaseReport.Fail(null, true, null, null, null)));
  }

  @Test
  void silenceFailsEachAttemptAndTheLastOneTimesOut() {
    workers.enqueue("a");
    for (int attempt = 1; attempt <= 3; attempt++) {
      assertEquals(attempt, workers.take().attempt());
      workers.advance(59);
      assertEquals(1, simulation.store().reader().leases().count("work"));
      workers.advance(11);
    }
    assertEquals(JobStatus.TIMEOUT, simulation.job("a").status());
    assertEquals(ErrorType.LEASE_EXPIRED, workers.attempts("a").getLast().result().errorType());
  }

  @Test
  void heartbeatsKeepALeaseUntilItsWorkTimeout() {
    workers.create(JobSamples.atMostOnce("a", in(0)));
    workers.advance(1);
    GrantedLease lease = workers.take();
    for (int i = 0; i < 71; i++) {
      workers.advance(50);
      assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
    }
    workers.advance(50);
    assertEquals(new ReportResult.Ended(Outcome.UNKNOWN), workers.report(lease, HEARTBEAT));
    assertEquals(
        "not finished within work_timeout PT1H",
        workers.attempts("a").getFirst().result().errorMessage());
  }

  @Test
  void aLateCompletionCountsUntilAnotherWorkerHasTheJob() {
    workers.enqueue("a", "b");
    List<GrantedLease> expired = workers.poll(2);
    workers.advance(80);
    assertEquals(new ReportResult.Ended(null), workers.report(expired.getFirst(), HEARTBEAT));
    assertEquals("a", workers.take().job().value());
    assertEquals(new ReportResult.Ended(null), workers.report(expired.getFirst(), COMPLETE));
    assertEquals(applied(Outcome.COMPLETED), workers.report(expired.getLast(), COMPLETE));
    assertEquals(
        new ReportResult.Accepted(false, Outcome.COMPLETED, null),
        workers.report(expired.getLast(), COMPLETE));
    assertEquals(List.of(), workers.polledIds());
  }

  @Test
  void aReplacementFromANodeWithASlowClockKeepsAReleasedExecution() {
    workers.create(JobSamples.once("a", in(5)));
    workers.advance(5);
    workers.report(workers.take(), new LeaseReport.Release(Duration.ofSeconds(30), "1"));
    simulation.apply(
        new JobCommand.ReplaceJob(
            JobSamples.once("a", in(90)), in(4), List.of(), List.of(), List.of()));
    assertEquals(
        List.of(in(5), in(90)),
        simulation.store().reader().entries(1).stream().map(SlotEntry::due).toList());
  }

  @Test
  void aReleaseCostsNoAttemptAndIsNoMisfire() {
    Policies skip = new Policies(Misfire.SKIP, Overlap.SKIP, Guarantee.AT_MOST_ONCE);
    workers.create(JobSamples.create("a", new Schedule.Once(in(0)), in(0), skip, Bounds.NONE));
    workers.advance(30);
    GrantedLease first = workers.take();
    LeaseReport.Action release = new LeaseReport.Release(Duration.ofSeconds(5), "1");
    assertEquals(new ReportResult.Accepted(true, null, null), workers.report(first, release));
    assertEquals(new ReportResult.Accepted(false, null, null), workers.report(first, release));
    workers.advance(4);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(2);
    GrantedLease second = workers.take();
    assertEquals(1, second.attempt());
    assertEquals("1", second.checkpoint());
    assertEquals(new ReportResult.Ended(null), workers.report(first, COMPLETE));
    assertEquals(applied(Outcome.COMPLETED), workers.report(second, COMPLETE));
  }

  @Test
  void aPauseDoesNotShortenTheDelayOfARelease() {
    workers.enqueue("a");
    workers.report(workers.take(), new LeaseReport.Release(Duration.ofSeconds(30), "1"));
    pauseFor(5);
    workers.advance(24);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(2);
    assertEquals("1", workers.take().checkpoint());
  }

  @Test
  void aReleasedExecutionWaitsForTheEndOfALongerPause() {
    workers.enqueue("a");
    workers.report(workers.take(), new LeaseReport.Release(Duration.ofSeconds(5), null));
    pauseFor(10);
    workers.advance(1);
    assertEquals(List.of("a"), workers.polledIds());
  }

  private void pauseFor(int seconds) {
    JobId id = new JobId("a");
    simulation.apply(new PauseCommand.PauseJob(id, null, List.of(), null));
    workers.advance(seconds);
    assertEquals(List.of(), workers.polledIds());
    simulation.apply(new PauseCommand.EndPause(id, null, null, null));
  }

  @Test
  void noLeaseExpiresBecauseTheClusterWasUnavailable() {
    workers.enqueue("a", "b");
    GrantedLease lease = workers.poll(2).getFirst();
    Runnable quorumLost =
        () -> {
          simulation.confirmed = () -> false;
          workers.advance(300);
          simulation.confirmed = () -> true;
        };
    Runnable restarted =
        () -> {
          simulation.sleep(Duration.ofMinutes(5));
          simulation.crash();
        };
    Runnable suspended = () -> simulation.sleep(Duration.ofMinutes(5));
    for (Runnable outage : List.of(quorumLost, restarted, suspended)) {
      outage.run();
      workers.advance(55);
      assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
      assertEquals(2, simulation.store().reader().leases().count("work"));
    }
    workers.advance(10);
    assertEquals(1, simulation.store().reader().leases().count("work"));
  }

  @Test
  void aSuspensionRightAfterTheOnlyLeaseWasLoggedExtendsIt() {
    workers.enqueue("a");
    GrantedLease lease = workers.poll(1).getFirst();
    simulation.sleep(Duration.ofMinutes(5));
    workers.advance(55);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void aSuspensionThatEndsJustBeforeTheDeadlineExtendsTheLease() {
    workers.enqueue("a");
    GrantedLease lease = workers.poll(1).getFirst();
    workers.advance(1);
    simulation.sleep(Duration.ofSeconds(58));
    workers.advance(55);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void leasesAreListedInPagesWithTheirHolders() {
    workers.enqueue("a", "b", "c");
    workers.report(workers.poll(3).getLast(), new LeaseReport.Heartbeat(0.0, "starting", null));
    LeaseService service = simulation.scheduler().services().leases();
    var all = new LeaseStatus.Filter(NamespaceName.DEFAULT, Set.of("work"), Set.of(), Map.of());
    var rest =
        service.leases(
            all, service.leases(all, null, 2, Consistency.LOCAL).next(), 2, Consistency.LOCAL);
    LeaseStatus last = rest.items().next();
    assertEquals(
        List.of("c", 0.0, "starting"),
        Arrays.asList(last.job().value(), last.progress(), last.message()));
    assertNull(rest.next());
    assertEquals(
        new QueueLeases(3, List.of(new WorkerStatus("w1", List.of("run"), 3, in(1))), null),
        service.leasesOf("work"));
  }

  @Test
  void aRequestIdGivesNoLeaseToAWorkerWithOtherHandlers() {
    workers.enqueue("a");
    assertEquals(1, workers.poll(new LeaseRequest("work", List.of("run"), null, 1, "1")).size());
    assertEquals(List.of(), workers.poll(new LeaseRequest("work", List.of("other"), null, 1, "1")));
  }

  @Test
  void theTokenOfAFinishedExecutionCannotWriteToTheLog() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.report(lease, COMPLETE);
    long index = simulation.store().applied().index();
    for (LeaseReport.Action action : List.of(HEARTBEAT, COMPLETE, FAIL, RELEASE)) {
      workers.report(lease, action);
    }
    assertEquals(index, simulation.store().applied().index());
  }

  @Test
  void theTimeToReportBeginsWhenTheTimerFindsTheFenceOpenAgain() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    simulation.confirmed = () -> false;
    workers.advance(58);
    simulation.sleep(Duration.ofSeconds(3));
    simulation.confirmed = () -> true;
    workers.advance(59);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void aShortSuspensionExtendsALeaseThatIsDueMeanwhile() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.advance(59);
    simulation.sleep(Duration.ofSeconds(3));
    workers.advance(1);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void aJobThatIsQueuedBeforeTheClockIsSetBackIsNotLeasedEarly() {
    workers.create(JobSamples.once("a", in(5)));
    workers.advance(4);
    JobStore.Reader reader = simulation.store().reader();
    SlotEntry entry = reader.entries(simulation.job("a").number()).getFirst();
    long fence =
        reader.grants().stream()
            .filter(grant -> grant.slot() == entry.slot())
            .findFirst()
            .orElseThrow()
            .fence();
    simulation.apply(new QueueCommand.Enqueue(entry, fence, null));
    assertEquals(List.of(), workers.polledIds());
    workers.advance(2);
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aCompletionIsNotAcceptedAgainAfterARedeliveryHasEnded() {
    workers.enqueue("a");
    GrantedLease first = workers.take();
    workers.report(first, COMPLETE);
    workers.advance(1);
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            first.job(), first.due(), RedeliveryOptions.because(null), null));
    workers.advance(1);
    workers.report(workers.take(), RELEASE);
    simulation.apply(
        new ManualRunCommand.CancelExecution(first.job(), first.due(), "enough", List.of()));
    assertEquals(new ReportResult.Ended(Outcome.CANCELLED), workers.report(first, COMPLETE));
  }

  @Test
  void anExpiryThatTheLogRefusedIsNotAppliedAfterTheOutage() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.advance(59);
    // The majority is lost right before the deadline, and the fence closes only after it.
    simulation.logBehavior = () -> new Simulation.LogBehavior(false, false, Duration.ZERO);
    workers.advance(2);
    simulation.confirmed = () -> false;
    workers.advance(20);
    simulation.confirmed = () -> true;
    simulation.logBehavior = () -> Simulation.LogBehavior.IMMEDIATE;
    workers.advance(59);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void aLeaseOutlastsAPeriodInWhichTheLogRefusesCommandsAndThenExpires() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    simulation.logBehavior = () -> new Simulation.LogBehavior(false, false, Duration.ZERO);
    workers.advance(80);
    simulation.logBehavior = () -> Simulation.LogBehavior.IMMEDIATE;
    workers.advance(59);
    assertEquals(List.of(), simulation.store().reader().attempts(1, lease.due()));
    workers.advance(5);
    assertEquals(ErrorType.LEASE_EXPIRED, workers.attempts("a").getFirst().result().errorType());
  }

  @Test
  void anExpiryThatWaitedForTheLogThroughASuspensionIsStale() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    workers.advance(59);
    simulation.sleep(Duration.ofSeconds(1));
    simulation.scheduler().step(simulation.now());
    simulation.sleep(Duration.ofSeconds(20));
    workers.advance(59);
    assertInstanceOf(ReportResult.Extended.class, workers.report(lease, HEARTBEAT));
  }

  @Test
  void aJobThatIsCreatedForNowIsQueuedBehindTheJobsThatWereDueEarlier() {
    workers.create(JobSamples.once("earlier", in(1)));
    workers.advance(2);
    workers.create(JobSamples.once("now", simulation.now()));
    workers.create(JobSamples.once("backdated", in(0)));
    assertEquals(List.of("earlier", "now", "backdated"), workers.polledIds());
  }

  @Test
  void aJobThatIsCreatedForNowWaitsWhileDeliveriesArePaused() {
    simulation.apply(new PauseCommand.PauseDeliveries("maintenance", null));
    workers.enqueue("a");
    assertEquals(List.of(), workers.polledIds());
    simulation.apply(new PauseCommand.ResumeDeliveries());
    workers.advance(2);
    assertEquals(List.of("a"), workers.polledIds());
  }
}
