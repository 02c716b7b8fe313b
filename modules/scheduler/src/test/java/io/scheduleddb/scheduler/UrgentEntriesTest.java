package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Followers apply an entry at once if it can end the wait of a poll, and otherwise lazily.
class UrgentEntriesTest {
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

  @Test
  void onlyTheFirstJobOfEachHandlerIsUrgent() {
    workers.request("a", new JobValues());
    assertTrue(simulation.wasUrgent());
    workers.request("b", new JobValues());
    assertFalse(simulation.wasUrgent());
    workers.request("c", new JobValues().set(JobSchema.HANDLER, "other"));
    assertTrue(simulation.wasUrgent());
  }

  @Test
  void drainingABacklogIsNotUrgent() {
    workers.enqueue("a", "b", "c");
    GrantedLease lease = workers.take();
    assertFalse(simulation.wasUrgent());
    workers.report(lease, COMPLETE);
    assertFalse(simulation.wasUrgent());
  }

  @Test
  void aCompletionIsUrgentIfItsKeyPassesToAHandlerWithoutWork() {
    JobValues keyed = new JobValues().set(JobSchema.CONCURRENCY_KEY, "key");
    workers.request("a", keyed);
    workers.advance(1);
    workers.request("b", keyed.copy().set(JobSchema.HANDLER, "other"));
    workers.enqueue("c", "d");
    workers.report(workers.take(), COMPLETE);
    assertTrue(simulation.wasUrgent());
  }

  @Test
  void aCompletionIsUrgentIfItOpensTheLimitOfItsQueue() {
    Queue single = Queue.unlimited("work").copy(it -> it.concurrency = 1);
    simulation.apply(new QueueCommand.PutQueue(single, false));
    assertThatACompletionIsUrgent();
  }

  @Test
  void aCompletionIsUrgentIfItOpensTheQuotaOfItsNamespace() {
    simulation.apply(
        new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, new Quota(0, null, null, 1)));
    assertThatACompletionIsUrgent();
  }

  private void assertThatACompletionIsUrgent() {
    workers.enqueue("a", "b", "c");
    workers.report(workers.take(), COMPLETE);
    assertTrue(simulation.wasUrgent());
  }
}
