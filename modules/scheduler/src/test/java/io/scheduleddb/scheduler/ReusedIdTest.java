package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.service.RedeliveryService.Backfill;
import io.scheduleddb.api.service.SelectedJob;
import io.scheduleddb.api.service.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A request that was computed from a job never reaches a later job with the same id.
class ReusedIdTest {
  private static final JobId ID = new JobId("r");
  private static final Precondition ANY = Precondition.none();
  private static final Backfill LAST_MINUTE = new Backfill(in(-60), in(0), null, false, null);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    var draft = JobSamples.draft("r", Duration.ofSeconds(10), in(-100), Bounds.NONE);
    simulation.ask(jobs -> jobs.create(draft));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// The two commands reach the log after the next request has read the job, and before its
  /// command.
  private void recreateDuringTheNextRequest() {
    simulation.post(new JobCommand.DeleteJob(ID));
    simulation.post(JobSamples.every("r", Duration.ofHours(1), in(7)));
  }

  private void assertMissesTheNewJob(Function<Services, Object> request) {
    recreateDuringTheNextRequest();
    var refusal = assertThrows(ProblemException.class, () -> simulation.askServices(request));
    assertEquals(Problem.Kind.NOT_FOUND, refusal.problem().kind());
    assertEquals(
        "job \"r\" was deleted while the request was in progress", refusal.problem().detail());
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(1, simulation.job("r").revision());
    assertEquals(List.of(), simulation.deliveries());
  }

  @Test
  void aBackfillDoesNotAffectTheNewJob() {
    assertMissesTheNewJob(services -> services.redeliveries().backfill(ID, LAST_MINUTE, ANY));
  }

  @Test
  void aTriggerDoesNotAffectTheNewJob() {
    assertMissesTheNewJob(services -> services.jobs().trigger(ID, null, null, null, ANY));
  }

  @Test
  void aRedeliveryDoesNotAffectTheNewJob() {
    assertMissesTheNewJob(services ->
        services.redeliveries().redeliver(ID, in(-90), RedeliveryOptions.because(null), null, ANY));
  }

  @Test
  void aCancellationDoesNotAffectTheNewJobEvenAtTheSameRevision() {
    assertMissesTheNewJob(
        services -> services.jobs().cancel(ID, null, new Precondition.Revision(1)));
  }

  @Test
  void aBulkActionDoesNotAffectTheNewJob() {
    SelectedJob selected = SelectedJob.of(simulation.job("r"), JobFilter.ALL);
    assertMissesTheNewJob(services -> delete(selected, services));
  }

  @Test
  void aBulkActionSkipsAJobThatNoLongerMatches() {
    simulation.apply(new PauseCommand.PauseJob(ID, null, List.of()));
    JobFilter paused = new JobFilter(Set.of(JobStatus.PAUSED), null, Map.of());
    SelectedJob selected = SelectedJob.of(simulation.job("r"), paused);
    simulation.resume("r");

    var refusal =
        assertThrows(
            ProblemException.class, () -> simulation.askServices(all -> delete(selected, all)));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
  }

  @Test
  void aBulkActionReachesAJobThatChangedAndStillMatches() {
    SelectedJob selected = SelectedJob.of(simulation.job("r"), JobFilter.ALL);
    simulation.apply(new PauseCommand.PauseJob(ID, null, List.of()));

    simulation.askServices(services -> delete(selected, services));
    assertNull(simulation.store().reader().job(ID));
  }

  private static Object delete(SelectedJob selected, Services services) {
    selected.change(services.jobs(), expected -> services.jobs().delete(ID, expected));
    return selected;
  }

  @Test
  void aReplacementIsComputedAgainFromTheNewJob() {
    recreateDuringTheNextRequest();
    var draft = JobSamples.draft("r", Duration.ofMinutes(5), in(0), Bounds.NONE);
    simulation.ask(jobs -> jobs.replace(draft, ANY));

    simulation.advance(Duration.ofSeconds(5));
    assertEquals(in(300), simulation.job("r").nextDue());
    assertEquals(List.of(), simulation.history("r"));
  }
}
