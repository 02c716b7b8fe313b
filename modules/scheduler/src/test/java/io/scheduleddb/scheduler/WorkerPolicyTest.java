package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.FAIL;
import static io.scheduleddb.scheduler.LeaseFixture.HEARTBEAT;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static io.scheduleddb.scheduler.LeaseFixture.applied;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StopReason;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How queues, policies and operations on jobs apply to workers.
@Tag("extended")
class WorkerPolicyTest {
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

  private void limit(Queue.@Nullable Rate rate, int concurrency) {
    simulation.apply(
        new QueueCommand.PutQueue(new Queue("work", rate, concurrency, 1, false, null), false));
  }

  private List<String> signals() {
    List<String> signals = new ArrayList<>();
    simulation.scheduler().services().leases().onWork(signals::add);
    return signals;
  }

  private void everyTenSeconds(Overlap overlap) {
    Policies policies = new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE);
    workers.create(JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, Bounds.NONE));
    workers.advance(11);
  }

  @Test
  void aWorkerGetsOnlyItsHandlersInOrderOfPriority() {
    workers.create(JobSamples.once("usual", in(0)));
    simulation.apply(
        LeaseFixture.with(
            LeaseFixture.worker("zip"),
            new QueuePlacement("work", 9, null),
            JobSamples.once("urgent", in(0))));
    simulation.apply(
        LeaseFixture.with(
            LeaseFixture.worker("other"), LeaseFixture.WORK, JobSamples.once("foreign", in(0))));
    workers.advance(1);
    LeaseRequest request = new LeaseRequest("work", List.of("run", "zip"), null, 1, null);
    assertEquals("urgent", workers.poll(request).getFirst().job().value());
    assertEquals("usual", workers.poll(request).getFirst().job().value());
    assertEquals(List.of(), workers.poll(request));
    assertEquals(1, simulation.store().reader().queues().load("work").waiting());
  }

  @Test
  void leasesCountTowardTheConcurrencyOfTheirQueue() {
    limit(null, 2);
    workers.enqueue("a", "b", "c");
    List<GrantedLease> leases = workers.poll(10);
    assertEquals(2, leases.size());
    List<String> signals = signals();
    assertEquals(List.of(), workers.polledIds());
    workers.report(leases.getFirst(), COMPLETE);
    assertEquals(List.of("work"), signals);
    assertEquals(List.of("c"), workers.polledIds());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBacklogOfWebhooksDoesNotStarveWorkers(boolean byRate) {
    enqueueWebhooksAndAnUrgentWorkerJob(byRate);
    List<String> leased = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      simulation.advance(Duration.ofMillis(100));
      leased.addAll(workers.polledIds());
    }
    assertEquals(List.of("urgent"), leased);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMissingWorkerDoesNotBlockWebhooks(boolean byRate) {
    enqueueWebhooksAndAnUrgentWorkerJob(byRate);
    workers.advance(30);
    assertEquals(20, simulation.deliveries().size());
  }

  private void enqueueWebhooksAndAnUrgentWorkerJob(boolean byRate) {
    limit(byRate ? new Queue.Rate(1, Duration.ofSeconds(1)) : null, byRate ? 0 : 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(1));
    for (int i = 0; i < 20; i++) {
      JobCommand.CreateJob call = JobSamples.once("call-" + i, in(0));
      simulation.apply(LeaseFixture.with(call.spec().target(), LeaseFixture.WORK, call));
    }
    workers.advance(1);
    workers.create(new QueuePlacement("work", 9, null), JobSamples.once("urgent", in(1)));
  }

  @Test
  void aKeyIsHeldFromTheFirstLeaseUntilTheOutcome() {
    QueuePlacement keyed = new QueuePlacement("work", 5, "k");
    workers.create(keyed, JobSamples.once("a", in(1)));
    workers.create(keyed, JobSamples.once("b", in(2)));
    workers.advance(3);
    workers.report(workers.take(), FAIL);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(10);
    workers.report(workers.take(), COMPLETE);
    assertEquals(List.of("b"), workers.polledIds());
  }

  @Test
  void pollersAreWokenWhenTheRateLimitAllowsALease() {
    limit(new Queue.Rate(1, Duration.ofSeconds(5)), 0);
    workers.enqueue("a", "b");
    assertEquals(List.of("a"), workers.polledIds());
    List<String> signals = signals();
    workers.advance(4);
    assertEquals(List.of(), workers.polledIds());
    assertEquals(List.of(), signals);
    workers.advance(1);
    assertEquals(List.of("work"), signals);
    assertEquals(List.of("b"), workers.polledIds());
  }

  @Test
  void aHighRateAllowsBatchesButNeverMoreThanItsLimit() {
    Queue.Rate rate = new Queue.Rate(500, Duration.ofSeconds(1));
    Random random = new Random(1);
    List<Long> starts = new ArrayList<>();
    long next = 0;
    for (long millis = 0; millis < 20_000; millis += random.nextInt(15)) {
      LeaseLimits.Pace pace = new LeaseLimits.Pace(rate, next);
      int allowed =
          new LeaseLimits(false, 100, null, pace, new LeaseLimits.Share("q", 100, null, List.of()))
              .allowed(Instant.ofEpochMilli(millis));
      next = pace.after(allowed, Instant.ofEpochMilli(millis));
      starts.addAll(java.util.Collections.nCopies(allowed, millis));
    }
    assertTrue(starts.size() > 9_500, "only " + starts.size());
    for (int i = 500; i < starts.size(); i++) {
      assertTrue(starts.get(i) - starts.get(i - 500) >= 1_000, "lease " + i);
    }
  }

  @Test
  void theQuotaOfANamespaceLimitsItsLeases() {
    simulation.apply(
        new NamespaceCommand.PutNamespace(
            NamespaceName.DEFAULT,
            new Quota(0, null, new Queue.Rate(1, Duration.ofSeconds(1)), 2)));
    workers.enqueue("a", "b", "c");
    GrantedLease first = workers.take();
    assertEquals(List.of(), workers.polledIds());
    workers.advance(1);
    assertEquals(List.of("b"), workers.polledIds());
    workers.advance(5);
    assertEquals(List.of(), workers.polledIds());
    workers.report(first, COMPLETE);
    assertEquals(List.of("c"), workers.polledIds());
  }

  @Test
  void nothingIsLeasedWhileTheQueueOrAllDeliveriesArePaused() {
    workers.enqueue("a");
    simulation.apply(new QueueCommand.PauseQueue("work", true, null));
    assertEquals(List.of(), workers.polledIds());
    simulation.apply(new PauseCommand.PauseDeliveries(null, null));
    simulation.apply(new QueueCommand.PauseQueue("work", false, null));
    workers.advance(1);
    assertEquals(List.of(), workers.polledIds());
    List<String> signals = signals();
    simulation.apply(new PauseCommand.ResumeDeliveries());
    workers.advance(1);
    assertTrue(signals.contains("work"));
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aCancelEndsAWaitingJobAndAsksTheHolderOfALeaseToStop() {
    workers.enqueue("fails", "completes", "silent", "waits");
    List<GrantedLease> leases = workers.poll(3);
    for (String id : List.of("fails", "completes", "silent", "waits")) {
      Reply.Cancelled cancelled =
          simulation.ask(jobs -> jobs.cancel(new JobId(id), null, Precondition.none()));
      assertEquals(!id.equals("waits"), cancelled.inFlight());
    }
    assertEquals(
        new ReportResult.Extended(in(61), StopReason.CANCELLED),
        workers.report(leases.get(0), HEARTBEAT));
    assertEquals(applied(Outcome.CANCELLED), workers.report(leases.get(0), FAIL));
    assertEquals(applied(Outcome.COMPLETED), workers.report(leases.get(1), COMPLETE));
    workers.advance(100);
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("silent"));
    assertEquals(List.of(), workers.polledIds());
  }

  @Test
  void aLeaseIsOpenForTheOverlapPolicy() {
    everyTenSeconds(Overlap.SKIP);
    GrantedLease lease = workers.take();
    workers.advance(10);
    workers.report(lease, COMPLETE);
    assertEquals(List.of(Outcome.COMPLETED, Outcome.SKIPPED), simulation.outcomes("r"));
  }

  @Test
  void aReplacingExecutionWaitsUntilTheHolderHasStopped() {
    everyTenSeconds(Overlap.REPLACE);
    GrantedLease lease = workers.take();
    long index = simulation.store().applied().index();
    workers.advance(15);
    assertTrue(simulation.store().applied().index() < index + 10, "the replacement is repeated");
    assertEquals(List.of(), workers.polledIds());
    assertEquals(
        new ReportResult.Extended(in(86), StopReason.REPLACED), workers.report(lease, HEARTBEAT));
    assertEquals(applied(Outcome.CANCELLED), workers.report(lease, FAIL));
    workers.advance(1);
    assertEquals(in(20), workers.take().due());
  }

  @Test
  void aJobThatNoWorkerTakesIsMissedAtItsMaximumAge() {
    Policies policies =
        new Policies(
            Misfire.FIRE_ALL, Overlap.SKIP, Guarantee.AT_LEAST_ONCE, Duration.ofMinutes(5), 0);
    workers.create(JobSamples.create("a", new Schedule.Once(in(0)), in(0), policies, Bounds.NONE));
    workers.advance(300);
    assertEquals(JobStatus.PENDING, simulation.job("a").status());
    workers.advance(1);
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("a"));
  }

  @Test
  void aWaitingJobFollowsItsReplacementToAnotherHandlerOrAUrl() {
    workers.enqueue("handler", "url");
    replace(LeaseFixture.worker("zip"), "handler");
    replace(JobSamples.once("url", in(0)).spec().target(), "url");
    workers.advance(1);
    assertEquals(List.of(), workers.polledIds());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("url"));
    assertEquals(1, workers.poll(new LeaseRequest("work", List.of("zip"), null, 9, null)).size());
  }

  private void replace(Target target, String id) {
    JobCommand.CreateJob job =
        LeaseFixture.with(target, LeaseFixture.WORK, JobSamples.once(id, in(0)));
    simulation.apply(
        new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of()));
  }

  @Test
  void aPauseKeepsALeaseAndWithdrawsAWaitingJob() {
    workers.enqueue("leased", "waiting");
    GrantedLease lease = workers.take();
    simulation.apply(new PauseCommand.PauseJob(new JobId("leased"), null, List.of()));
    simulation.apply(new PauseCommand.PauseJob(new JobId("waiting"), null, List.of()));
    assertEquals(List.of(), workers.polledIds());
    assertEquals(applied(Outcome.COMPLETED), workers.report(lease, COMPLETE));
    simulation.resume("waiting");
    workers.advance(1);
    assertEquals(List.of("waiting"), workers.polledIds());
  }

  @Test
  void aRestoreKeepsLeasesExceptThoseOfAtMostOnceJobs() {
    workers.enqueue("repeatable");
    workers.create(JobSamples.atMostOnce("leased", in(1)));
    workers.create(JobSamples.atMostOnce("waiting", in(1)));
    workers.advance(1);
    assertEquals(2, workers.poll(2).size());
    SchedulerOptions options =
        Simulation.options("node-1", new Simulation.Limits(Duration.ofSeconds(10), 1, 1));
    assertEquals(
        2,
        new BackupRestorer(options, simulation.store(), new LogPosition(9, 1_000), in(5))
            .run(null));
    assertEquals(List.of(Outcome.UNKNOWN), simulation.outcomes("leased"));
    assertEquals(1, simulation.store().reader().leases().count("work"));
  }

  @Test
  void aLimitThatIsSetLaterCountsTheOpenLeases() {
    workers.enqueue("a", "b", "c");
    GrantedLease released = workers.poll(2).getFirst();
    limit(null, 2);
    assertEquals(List.of(), workers.polledIds());
    workers.report(released, RELEASE);
    workers.advance(1);
    assertEquals(List.of("a"), workers.polledIds());
    List<String> signals = signals();
    simulation.apply(new JobCommand.DeleteJob(new JobId("b")));
    assertEquals(List.of("work"), signals);
    assertEquals(List.of("c"), workers.polledIds());
  }

  @Test
  void aCancelledJobIsNotPurgedWhileItsLeaseIsOpen() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    simulation.ask(jobs -> jobs.cancel(new JobId("a"), null, Precondition.none()));
    simulation.apply(new HistoryCommand.PurgeHistory(in(99), in(99), 100, null));
    assertEquals(applied(Outcome.COMPLETED), workers.report(lease, COMPLETE));
  }

  @Test
  void cancellingOneExecutionAsksItsHolderToStop() {
    everyTenSeconds(Overlap.SKIP);
    GrantedLease lease = workers.take();
    simulation.apply(
        new ManualRunCommand.CancelExecution(new JobId("r"), in(10), "enough", List.of()));
    assertEquals(
        new ReportResult.Extended(in(71), StopReason.CANCELLED), workers.report(lease, HEARTBEAT));
    assertEquals(applied(Outcome.CANCELLED), workers.report(lease, RELEASE));
    assertEquals("enough", simulation.history("r").getFirst().reason());
    workers.advance(10);
    assertEquals(in(20), workers.take().due());
  }

  @Test
  void failedLeasesCountTowardPauseAfterFailures() {
    Policies policies =
        new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_MOST_ONCE, null, 2);
    workers.create(JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, Bounds.NONE));
    for (int i = 0; i < 2; i++) {
      workers.advance(11);
      assertEquals(applied(Outcome.FAILED), workers.report(workers.take(), FAIL));
    }
    workers.advance(30);
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    assertEquals(List.of(), workers.polledIds());
  }

  @Test
  void anExecutionWhoseWaitHasEndedIsNotLeasedAfterItsJobIsPaused() {
    everyTenSeconds(Overlap.QUEUE);
    GrantedLease first = workers.take();
    workers.advance(10);
    workers.report(first, COMPLETE);
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    workers.advance(1);
    assertEquals(List.of(), workers.polledIds());
    simulation.resume("r");
    workers.advance(1);
    assertEquals(List.of("r"), workers.polledIds());
  }
}
