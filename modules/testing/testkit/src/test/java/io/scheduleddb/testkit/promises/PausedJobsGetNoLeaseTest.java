package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.JobCommand.CreateJob;
import io.scheduleddb.api.log.LeaseCommand.TakeLeases;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.PauseCommand.PauseJob;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A worker leases the first attempt of an execution while its recurring job is paused.
class PausedJobsGetNoLeaseTest {
  private static final JobId ID = new JobId("job");
  private static final long NUMBER = 1;
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00Z");
  private static final LeaseTerms TERMS = new LeaseTerms(Duration.ofMinutes(1), null);
  private static final Target WORKER = new Target.Worker("resize", null, TERMS);
  private static final Target HTTP =
      new Target.Http(
          "http://receiver.test/",
          "POST",
          List.of(),
          null,
          Target.Body.ENVELOPE,
          Duration.ofMinutes(1));

  private final LeaseModel model = new LeaseModel();
  private final PausedJobsGetNoLease promise = new PausedJobsGetNoLease(model, true);

  @Test
  void acceptsTheRepeatOfACallThatWasInFlightAtThePause() {
    store(HTTP, JobStatus.PENDING);
    pause(HTTP, List.of(DUE));
    giveToWorker(JobStatus.PAUSED, DUE);
    assertDoesNotThrow(this::checkLease);
  }

  @Test
  void acceptsTheRepeatIfTheTargetChangedBeforeThePause() {
    store(HTTP, JobStatus.PENDING);
    giveToWorker(JobStatus.PENDING, DUE);
    pause(WORKER, List.of(DUE));
    assertDoesNotThrow(this::checkLease);
  }

  @Test
  void rejectsAnExecutionThatWasNotInFlight() {
    store(HTTP, JobStatus.PENDING);
    pause(HTTP, List.of(DUE.minusSeconds(5)));
    giveToWorker(JobStatus.PAUSED, DUE.minusSeconds(5));
    assertRejected();
  }

  @Test
  void rejectsACallInFlightOfAJobThatNeverMadeCalls() {
    store(WORKER, JobStatus.PENDING);
    pause(WORKER, List.of(DUE));
    assertRejected();
  }

  private void assertRejected() {
    String message = assertThrows(BrokenPromiseException.class, this::checkLease).toString();
    assertTrue(message.contains("a paused job was leased"), message);
  }

  private void store(Target target, JobStatus status) {
    Job job = job(target, status);
    model.change(new CreateJob(job.spec(), DUE, null, null, null), new Reply.Stored(job, false));
  }

  private void giveToWorker(JobStatus status, Instant inFlight) {
    Job job = job(WORKER, status);
    store(WORKER, status);
    promise.changed(
        new JobCommand.ReplaceJob(
            new CreateJob(job.spec(), DUE, null, null, null),
            DUE,
            List.of(inFlight),
            List.of(),
            List.of()),
        new Reply.Stored(job, false));
  }

  private void pause(Target target, List<Instant> inFlight) {
    model.change(
        new PauseJob(ID, null, inFlight), new Reply.Changed(job(target, JobStatus.PAUSED)));
  }

  private void checkLease() {
    Job job = model.job(NUMBER);
    LogPosition position = new LogPosition(1, 9);
    LeaseId id = new LeaseId(NUMBER, DUE, 1, position.index());
    LeaseRequest request = new LeaseRequest("default", List.of("resize"), null, 1, null);
    model.now = DUE.plusSeconds(6);
    promise.leased(new SeenLease(id, job.spec(), TERMS, request, model.now), null);
    try (MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files())) {
      store.write(writer -> {
        writer.insert(job, null);
        writer.put(new SlotEntry(1, DUE, NUMBER, DUE, 1));
        writer.applied(position);
        return position;
      });
      LogEntry poll = new LogEntry(position, model.now, List.of(new TakeLeases(request, "n1")), 18);
      promise.afterEntry(poll, List.of(new Reply.Done()), store.reader());
    }
  }

  private static Job job(Target target, JobStatus status) {
    JobSpec spec =
        new JobSpec(
            ID,
            new Schedule.Every(Duration.ofSeconds(5), DUE),
            Bounds.NONE,
            new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            target,
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    return new Job(
        NUMBER, spec, status, DUE.plusSeconds(5), 1, DUE, DUE, 1, null, null, null, Streak.NONE);
  }
}
