package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A poll leases ahead only what can safely wait in its worker.
class PrefetchTest {

  private static final LeaseRequest POLL =
      new LeaseRequest("work", List.of("run"), "w1", 1, null, 3);

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private String poll(LeaseRequest request) {
    workers.advance(1);
    return workers.poll(request).stream()
        .map(lease -> lease.job().value())
        .collect(Collectors.joining(" "));
  }

  static Stream<JobValues> jobsThatCanSpareNoAttempt() {
    return Stream.of(
        new JobValues().set(JobSchema.DELIVERY, Guarantee.AT_MOST_ONCE),
        new JobValues().set(JobSchema.MAX_ATTEMPTS, 1L),
        new JobValues().set(JobSchema.MAX_AGE, Duration.ofSeconds(30)),
        new JobValues().set(JobSchema.RETRY_ON, RetryOn.parse("work_failed")));
  }

  static Stream<JobValues> limitedJobs() {
    return Stream.of(
        new JobValues().set(JobSchema.FIXED_DELAY, Duration.ofHours(1)),
        new JobValues().set(JobSchema.CONCURRENCY_KEY, "key"));
  }

  @ParameterizedTest
  @MethodSource("jobsThatCanSpareNoAttempt")
  void aJobThatCanSpareNoAttemptIsNeitherLeasedAheadNorFollowedByOne(JobValues job) {
    workers.enqueue("a", "b");
    workers.request("c", job);
    workers.advance(1);
    workers.enqueue("d", "e");
    assertEquals(List.of("a b", "c", "d e"), List.of(poll(POLL), poll(POLL), poll(POLL)));
  }

  @ParameterizedTest
  @MethodSource("limitedJobs")
  void aResponseEndsBeforeALimitedJob(JobValues job) {
    workers.enqueue("a", "b");
    workers.request("c", job);
    workers.advance(1);
    workers.enqueue("d", "e", "f", "g");
    assertEquals("a b", poll(POLL));
    assertEquals("c d e f", poll(POLL));
  }

  @Test
  void aLimitedQueueLeasesNothingAhead() {
    workers.enqueue("a", "b", "c");
    simulation.apply(
        new QueueCommand.PutQueue(Queue.unlimited("work").copy(it -> it.concurrency = 9), false));
    assertEquals("a", poll(POLL));
    simulation.apply(
        new QueueCommand.PutQueue(
            Queue.unlimited("work")
                .copy(it -> it.rate = new Queue.Rate(9, Duration.ofSeconds(1), 9)),
            false));
    assertEquals("b", poll(POLL));
  }

  @Test
  void aLimitedNamespaceLeasesNothingAhead() {
    workers.enqueue("a", "b", "c");
    limitNamespace(new Quota(0, null, null, 9));
    assertEquals("a", poll(POLL));
    limitNamespace(new Quota(0, null, new Queue.Rate(9, Duration.ofSeconds(1)), 0));
    assertEquals("b", poll(POLL));
  }

  private void limitNamespace(Quota quota) {
    simulation.apply(new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
  }

  @Test
  void aRetryIsLeasedAheadUnlessItFollowsAnExpiryOrIsTheLast() {
    workers.enqueue("a", "b");
    for (int expected : List.of(2, 2, 1, 1)) {
      List<GrantedLease> leases = workers.poll(POLL);
      assertEquals(expected, leases.size());
      leases.forEach(lease -> workers.report(lease, LeaseFixture.FAIL));
      workers.advance(11);
    }
    workers.enqueue("c", "d");
    assertEquals("c d", poll(POLL));
    workers.advance(75);
    assertEquals(List.of("d", "c"), List.of(poll(POLL), poll(POLL)));
  }

  @Test
  void aRepeatedResponseBeginsWithWhatMustStartAtOnce() {
    workers.enqueue("a");
    workers.request(
        "b", new JobValues().set(JobSchema.CONCURRENCY_KEY, "key").set(JobSchema.PRIORITY, 9L));
    LeaseRequest request = new LeaseRequest("work", List.of("run"), "w1", 1, "r1", 3);
    assertEquals(List.of("b a", "b a"), List.of(poll(request), poll(request)));
  }
}
