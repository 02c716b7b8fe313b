package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.step.ResumableHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the rules for leases and steps that begin when the last node of release 1.3 is upgraded.
@Tag("extended")
class Format21UpgradeTest {
  private static final LeaseRequest POLL =
      new LeaseRequest("work", ResumableHandlers.offered(List.of("run")), "w1", 1, "r1");

  @TempDir Path directory;

  @Test
  void anyStepResetsTheBudgetInFormat20() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_3;
      LeaseFixture workers = new LeaseFixture(simulation);
      workers.enqueue("a");
      for (int i = 0; i < 3; i++) {
        GrantedLease lease = workers.poll(POLL).getFirst();
        assertEquals(Math.min(i, 1), lease.failures());
        workers.report(lease, new LeaseReport.SaveStep("s" + i, "1"));
        workers.report(lease, new LeaseReport.Fail("failed", false, null, null, null));
        workers.advance(60);
      }
    }
  }

  @Test
  void aLeaseFromBeforeTheUpgradeIsNeverTakenBack() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_3;
      LeaseFixture workers = new LeaseFixture(simulation);
      workers.enqueue("a");
      GrantedLease lease = workers.poll(POLL).getFirst();
      assertEquals(lease.token(), workers.poll(POLL).getFirst().token());
      assertNull(
          simulation
              .store()
              .reader()
              .notes()
              .note(simulation.job("a").number(), lease.due(), ExecutionNote.REPEATED_POLLS));
      workers.report(lease, LeaseReport.Release.UNDELIVERED);

      simulation.format = LogFormat.NEWEST;
      workers.enqueue("b");
      workers.report(lease, LeaseReport.Release.UNDELIVERED);
      assertEquals(lease.token(), workers.poll(POLL).getFirst().token());
    }
  }
}
