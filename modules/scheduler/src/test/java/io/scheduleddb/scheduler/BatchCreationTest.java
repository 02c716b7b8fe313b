package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Creating jobs in batches.
class BatchCreationTest {
  private static final IdempotencyKey KEY = new IdempotencyKey("key", "print");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void open() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private static JobCommand.CreateJob job(String id, String fingerprint) {
    return new JobCommand.CreateJob(JobSamples.once(id, in(5)).spec(), in(5), fingerprint, null);
  }

  /// Returns a batch as a client sends it, with an idempotency key for each job.
  private static JobCommand.CreateJobs keyed(String key, String... ids) {
    List<JobCommand.CreateJob> jobs =
        IntStream.range(0, ids.length)
            .mapToObj(i ->
                new JobCommand.CreateJob(
                    JobSamples.once(ids[i], in(5)).spec(), in(5), "p" + i, key + "\\" + i))
            .toList();
    return new JobCommand.CreateJobs(jobs, new IdempotencyKey(key, String.join(",", ids)));
  }

  private static JobCommand.CreateJobs all(JobCommand.CreateJob... jobs) {
    return new JobCommand.CreateJobs(List.of(jobs), null);
  }

  private Problem refused(Command command) {
    return assertInstanceOf(Reply.Refused.class, simulation.apply(command)).problem();
  }

  private List<Boolean> created(Command command) {
    return assertInstanceOf(Reply.StoredAll.class, simulation.apply(command)).jobs().stream()
        .map(Reply.Stored::created)
        .toList();
  }

  private boolean isStored(String id) {
    return simulation.store().reader().job(new JobId(id)) != null;
  }

  @Test
  void storesAndDeliversAllJobsOfABatch() {
    assertEquals(
        List.of(true, true, false), created(all(job("a", "1"), job("b", "2"), job("a", "1"))));
    simulation.advance(Duration.ofSeconds(6));
    assertEquals(List.of(in(5)), simulation.arrivals("a"));
    assertEquals(List.of(in(5)), simulation.arrivals("b"));
  }

  @Test
  void storesNoJobIfOneExistsWithDifferentContent() {
    simulation.apply(job("b", "1"));
    Problem problem = refused(all(job("a", "1"), job("b", "2")));
    assertEquals(Problem.Kind.CONFLICT, problem.kind());
    assertEquals("/1", problem.errors().getFirst().pointer());
    assertEquals(false, isStored("a"));
  }

  @Test
  void storesNoJobIfTwoHaveTheSameIdAndDifferentContent() {
    assertEquals("/1", refused(all(job("a", "1"), job("a", "2"))).errors().getFirst().pointer());
    assertEquals(false, isStored("a"));
  }

  @Test
  void aRefusedBatchDoesNotConsumeItsKey() {
    simulation.apply(job("b", "1"));
    assertEquals(Problem.Kind.CONFLICT, refused(keyed("key", "a", "b")).kind());
    assertNull(simulation.store().write(writer -> writer.idempotencyKey("key")));
    assertEquals(List.of(true, true), created(keyed("key", "c", "d")));
  }

  @Test
  void aRepeatedBatchGetsTheSameReplyAfterAFailover() {
    assertEquals(List.of(true, true), created(keyed("key", "a", "b")));
    simulation.advance(Duration.ofSeconds(6));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(6));
    assertEquals(List.of(false, false), created(keyed("key", "a", "b")));
    simulation.advance(Duration.ofSeconds(6));
    assertEquals(1, simulation.arrivals("a").size());
  }

  @Test
  void refusesAKeyUsedForAnotherBatch() {
    created(keyed("key", "a", "b"));
    assertEquals(Problem.Kind.KEY_REUSED, refused(keyed("key", "a", "b", "c")).kind());
    assertEquals(false, isStored("c"));
  }

  @Test
  void oneKeyCoversAllPartsOfARequest() {
    assertEquals(new Reply.Done(), simulation.apply(new JobCommand.UseKey(KEY)));
    assertEquals(new Reply.Done(), simulation.apply(new JobCommand.UseKey(KEY)));
    IdempotencyKey other = new IdempotencyKey(KEY.value(), "other");
    assertEquals(Problem.Kind.KEY_REUSED, refused(new JobCommand.UseKey(other)).kind());
  }

  @Test
  @Tag("extended")
  void aKeyIsForgottenADayAfterItsFirstUse() {
    simulation.apply(new JobCommand.UseKey(KEY));
    simulation.advance(Duration.ofHours(23));
    simulation.apply(new JobCommand.UseKey(KEY));
    simulation.advance(Duration.ofHours(2));
    IdempotencyKey other = new IdempotencyKey(KEY.value(), "other");
    assertEquals(new Reply.Done(), simulation.apply(new JobCommand.UseKey(other)));
  }
}
