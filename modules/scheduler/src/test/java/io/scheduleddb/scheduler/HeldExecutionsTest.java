package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.store.QueueBacklog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Requests for the job `b` while a worker holds it.
class HeldExecutionsTest {
  private static final LeaseRequest POLL =
      new LeaseRequest("work", List.of("run"), "w1", 1, null, 3);
  private static final JobId B = new JobId("b");

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private GrantedLease held;

  /// The requests that take the place of an execution that hasn't started.
  enum Request {
    POSTPONE,
    DEBOUNCE,
    TRIGGER
  }

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
    workers.enqueue("a", "b");
    List<GrantedLease> leases = workers.poll(POLL);
    workers.report(leases.getFirst(), COMPLETE);
    held = leases.getLast();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private void send(Request request) {
    switch (request) {
      case POSTPONE -> put(new JobValues());
      case DEBOUNCE -> put(new JobValues().set(JobSchema.MAX_DELAY, Duration.ofHours(1)));
      case TRIGGER ->
          simulation.ask(jobs -> jobs.trigger(B, null, null, null, Precondition.none()));
    }
  }

  private void put(JobValues fields) {
    JobValues job =
        fields
            .set(JobSchema.ID, "b")
            .set(JobSchema.DELAY, Duration.ofMinutes(2))
            .set(JobSchema.QUEUE, "work")
            .set(JobSchema.HANDLER, "run");
    simulation.ask(jobs ->
        jobs.replace(new JobDraft(job, null, null, NamespaceName.DEFAULT), Precondition.none()));
  }

  /// Works for three minutes, and returns the number of runs.
  private int work() {
    int runs = 0;
    for (int round = 0; round < 6; round++) {
      workers.advance(30);
      for (GrantedLease lease : workers.poll(9)) {
        workers.report(lease, COMPLETE);
        runs++;
      }
    }
    assertEquals(JobStatus.COMPLETED, simulation.job("b").status());
    return runs;
  }

  @ParameterizedTest
  @EnumSource
  void itRunsOnceIfTheWorkerReleasesIt(Request request) {
    send(request);
    workers.report(held, RELEASE);
    assertEquals(1, work());
  }

  @ParameterizedTest
  @EnumSource
  void itRunsOnceIfTheWorkerCrashes(Request request) {
    send(request);
    assertEquals(1, work());
  }

  @ParameterizedTest
  @EnumSource
  void itRunsAgainIfTheWorkerHadStartedIt(Request request) {
    send(request);
    workers.report(held, COMPLETE);
    assertEquals(1, work());
  }

  @Test
  void aPostponedJobDoesNotRunAtItsOldTime() {
    send(Request.POSTPONE);
    workers.report(held, RELEASE);
    workers.advance(100);
    assertEquals(List.of(), workers.polledIds());
    assertEquals(JobStatus.PENDING, simulation.job("b").status());
  }

  @Test
  void aRequestForAnotherExecutionKeepsTheHeldOne() {
    put(new JobValues().set(JobSchema.OVERLAP_POLICY, Overlap.ALLOW));
    workers.report(held, RELEASE);
    assertEquals(2, work());
  }

  @Test
  void aTriggerWithAPayloadKeepsTheHeldOne() {
    simulation.ask(jobs -> jobs.trigger(B, null, null, "7", null, Precondition.none()));
    workers.report(held, RELEASE);
    assertEquals(2, work());
  }

  @Test
  void emptyingItsQueueSaysThatItMayReturn() {
    assertEquals(new QueueBacklog.Emptied(0, 0, 0, null, true), empty());
    workers.report(held, RELEASE);
    workers.advance(1);
    assertEquals(new QueueBacklog.Emptied(1, 0, 0, null, false), empty());
  }

  private QueueBacklog.Emptied empty() {
    var all = new QueueBacklog.Selection("work", ContentFilter.ANY, QueueBacklog.Position.START);
    return simulation.askServices(
        services -> services.executions().emptyQueue(all, "obsolete", null, () -> true));
  }

  @Test
  void aJobThatFreesItsUniqueKeyAtItsStartIsNotHeld() {
    workers.enqueue("c");
    workers.request(
        "d",
        new JobValues()
            .set(JobSchema.UNIQUE_KEY, "sync")
            .set(JobSchema.UNIQUE_RELEASE, Uniqueness.Release.STARTED));
    workers.advance(1);
    assertEquals(List.of(1, 1), List.of(workers.poll(POLL).size(), workers.poll(POLL).size()));
  }
}
