package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.step.ResumableHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the history of an execution whose progress keeps renewing its retry budget.
class ProgressHistoryTest {
  @Test
  void aStepRenewsTheBudgetForAFailureInTheSameBatch(@TempDir Path directory) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      ParentFixture parents = new ParentFixture(simulation);
      LeaseFixture workers = parents.workers();
      workers.enqueue("a");
      for (int attempt = 1; attempt < 3; attempt++) {
        failIn("step", parents.take(), simulation);
        workers.advance(10);
      }
      String token = parents.take().token();
      List<LeaseReport> batch =
          List.of(
              new LeaseReport(token, new LeaseReport.SaveStep("step", "1")),
              new LeaseReport(token, LeaseFixture.FAIL));

      var _ = simulation.askServices(services -> services.leases().report(batch));

      workers.advance(10);
      assertEquals(4, parents.take().attempt());
    }
  }

  @Test
  @Tag("extended")
  void itKeepsTheFirstAttemptAndAHundredBeforeTheLastProgress(@TempDir Path directory) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      LeaseFixture workers = new LeaseFixture(simulation);
      LeaseRequest poll =
          new LeaseRequest("work", ResumableHandlers.offered(List.of("run")), "w1", 1, null);
      workers.enqueue("a");
      for (int attempt = 1; attempt <= 105; attempt++) {
        GrantedLease lease = workers.poll(poll).getFirst();
        workers.report(lease, new LeaseReport.SaveStep("step " + attempt, "1"));
        if (attempt == 105) {
          workers.report(lease, LeaseFixture.COMPLETE);
        } else {
          failIn("step " + (attempt + 1), lease, simulation);
        }
        workers.advance(11);
      }

      assertEquals(
          IntStream.concat(IntStream.of(1), IntStream.rangeClosed(5, 105)).boxed().toList(),
          workers.attempts("a").stream().map(Attempt::number).toList());
    }
  }

  private static void failIn(String step, GrantedLease lease, Simulation simulation) {
    LeaseReport report =
        new LeaseReport(
            lease.token(), LeaseFixture.FAIL, AttemptOutput.NONE, null, step, List.of());
    var _ = simulation.askServices(services -> services.leases().report(List.of(report)));
  }
}
