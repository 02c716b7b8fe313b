package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A follower that has applied no entry since its restart.
class RestartedFollowerTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          new SimulationSettings(
              new Random(1),
              Simulation.START,
              Duration.ofSeconds(10),
              List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO),
              _ -> new MemoryJobStore(new MemoryJobStore.Files()),
              new TestSchedulers(),
              false));
  private final SimulatedNode follower = cluster.nodes().getLast();

  @AfterEach
  void close() {
    cluster.close();
  }

  private <T> T ask(Function<Services, T> request) {
    AtomicReference<T> response = new AtomicReference<>();
    cluster.after(Duration.ZERO, () -> response.set(follower.await(request)));
    cluster.advance(Duration.ofSeconds(1));
    return Objects.requireNonNull(response.get());
  }

  @Test
  void itKeepsAllFieldsOfItsFirstReport() {
    cluster.randomFaults().end();
    cluster.advance(Duration.ofSeconds(1));
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, "a")
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, "q")
            .set(JobSchema.HANDLER, "h");
    ask(it -> it.jobs().create(new JobDraft(job, "a", null, NamespaceName.DEFAULT)));
    GrantedLease lease =
        ask(it -> it.leases().lease(new LeaseRequest("q", List.of("h"), "w", 1, null))).getFirst();
    follower.crash();
    follower.boot();

    LeaseReport.Fail fail = new LeaseReport.Fail("failed", false, null, null, null);
    LeaseReport report =
        new LeaseReport(lease.token(), fail, AttemptOutput.NONE, null, "charge", List.of());
    ask(it -> it.leases().report(List.of(report)));

    long number = Objects.requireNonNull(follower.reader().job(new JobId("a"))).number();
    assertEquals(
        "charge",
        follower.reader().attempts(number, lease.due()).getFirst().diagnostics().failedStep());
  }
}
