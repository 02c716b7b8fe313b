package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests from when the marker of a final failure resets the retry budget.
class FinalFailureUpgradeTest {
  @TempDir Path directory;

  @Test
  void theMarkerIsNoProgressDuringARollingUpgrade() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_5;
      ParentFixture parents = new ParentFixture(simulation);
      parents.create("a", ParentFixture.job(null));
      GrantedLease lease = parents.take();
      for (int failures = 1; failures <= 2; failures++) {
        parents.workers().report(lease, new LeaseReport.SaveStep(failures + " (failed)", "null"));
        parents.workers().report(lease, new LeaseReport.Fail("failed", false, null, null, null));
        parents.workers().advance(60);
        lease = parents.take();
        assertEquals(failures, lease.failures());
      }
    }
  }
}
