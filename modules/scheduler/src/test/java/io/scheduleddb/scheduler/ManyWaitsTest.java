package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the work that an execution with many open waits causes.
@Tag("extended")
class ManyWaitsTest {
  @TempDir Path directory;

  @Test
  void aBatchThatReadsManyWaitsIsSpreadOverLogEntries() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      ParentFixture parents = new ParentFixture(simulation);
      parents.create("a", ParentFixture.job(null));
      GrantedLease lease = parents.take();
      parents
          .workers()
          .report(lease, new LeaseReport.BeginWaits(ParentFixture.sleeps(StepLimits.MAX_STEPS)));
      LeaseReport check = new LeaseReport(lease.token(), new LeaseReport.BeginWaits(List.of()));
      long before = simulation.store().applied().index();

      simulation.askServices(it -> it.leases().report(Collections.nCopies(11, check)));

      assertTrue(simulation.store().applied().index() - before >= 3);
    }
  }
}
