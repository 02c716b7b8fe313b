package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LeaseCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Leases that are logged during an outage, and committed only after it.
class DelayedLeaseTest {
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
  void aLeaseThatIsLoggedNearTheEndOfAnOutageGetsAWholeHeartbeatTimeout() {
    workers.enqueue("a");
    takeWithDelay(Duration.ofSeconds(2));
    workers.advance(59);
    assertEquals(1, openLeases());
    workers.advance(2);
    assertEquals(0, openLeases());
  }

  @Test
  void aDistantDeadlineDoesNotHideTheOutageThatDelayedALease() {
    LeaseTerms day = new LeaseTerms(Duration.ofDays(1), Duration.ofDays(1));
    simulation.apply(
        LeaseFixture.with(
            new Target.Worker("run", null, day),
            LeaseFixture.WORK,
            JobSamples.once("long", simulation.now())));
    workers.advance(1);
    workers.take();
    workers.enqueue("a");
    takeWithDelay(Duration.ofSeconds(20));
    workers.advance(59);
    assertEquals(2, openLeases());
    workers.advance(2);
    assertEquals(1, openLeases());
  }

  /// Logs a poll now, and advances the clock until its entry is applied.
  private void takeWithDelay(Duration delay) {
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, delay);
    var _ =
        simulation.submit(
            new LeaseCommand.TakeLeases(
                new LeaseRequest("work", List.of("run"), "w1", 1, null), "n1"));
    simulation.settle();
    simulation.logBehavior = () -> Simulation.LogBehavior.IMMEDIATE;
    simulation.advance(delay);
  }

  private long openLeases() {
    return simulation.store().reader().leases().count("work");
  }
}
