package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The audit records of users' requests.
class AuditTest {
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

  private <T> T ask(String action, Function<Services, T> question) {
    AuditedRequest request = new AuditedRequest("billing", "k1", "10.0.0.7", action);
    return simulation.askServices(services ->
        ScopedValue.where(AuditedRequest.CURRENT, request).call(() -> question.apply(services)));
  }

  /// Returns the audit records, oldest first.
  private List<AuditRecord> log() {
    return simulation
        .store()
        .reader()
        .audit()
        .records(AuditFilter.NONE, Long.MAX_VALUE, 100)
        .records()
        .reversed();
  }

  private List<String> auditLines() {
    return log().stream()
        .map(AuditRecord::entry)
        .map(entry -> entry.request().action() + " " + entry.subject() + " " + entry.count())
        .toList();
  }

  @Test
  void recordsChangesAndNothingElse() {
    JobDraft draft = JobSamples.draft("report", in(3_600));
    ask("create", services -> services.jobs().create(draft));
    assertThrows(
        ProblemException.class, () -> ask("create", services -> services.jobs().create(draft)));
    simulation.ask(jobs -> jobs.create(JobSamples.draft("unasked", in(3_600))));
    JobId id = new JobId("report");
    ask("pause", services -> services.pauses().pause(id, null, null, null, Precondition.none()));
    ask("resume", services -> services.pauses().resume(id, null, null, Precondition.none()));
    assertEquals(List.of("create report 1", "pause report 1", "resume report 1"), auditLines());
    AuditRecord first = log().getFirst();
    assertEquals("billing", first.entry().request().actor());
    assertTrue(first.follows(""));
    assertTrue(log().get(1).follows(first.hash()));
  }

  @Test
  void recordsAnAcknowledgment() {
    simulation.apply(JobSamples.every("report", Duration.ofHours(1), in(3_600)));
    JobId id = new JobId("report");
    ask("acknowledge", services -> services.notifications().acknowledge(id, Precondition.none()));
    assertEquals(List.of("acknowledge report 1"), auditLines());
  }
}
