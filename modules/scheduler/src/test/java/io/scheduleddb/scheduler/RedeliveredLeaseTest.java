package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.LeaseFixture.COMPLETE;
import static io.scheduleddb.scheduler.LeaseFixture.FAIL;
import static io.scheduleddb.scheduler.LeaseFixture.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.ManualRunCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reports that a worker repeats after their execution was redelivered.
@Tag("extended")
class RedeliveredLeaseTest {
  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private GrantedLease first;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.create(JobSamples.every("a", Duration.ofHours(1), simulation.now()));
    workers.advance(3_601);
    first = workers.take();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void aRedeliveryDoesNotReviveTheFailureOfASupersededLease() {
    workers.report(first, FAIL);
    workers.advance(11);
    releaseNextLeaseAndCancel();
    redeliver();
    assertEquals(new ReportResult.Ended(null), workers.report(first, FAIL));
  }

  @Test
  void aRedeliveryDoesNotReviveTheCompletionOfASupersededLease() {
    workers.report(first, COMPLETE);
    redeliver();
    releaseNextLeaseAndCancel();
    redeliver();
    assertEquals(new ReportResult.Ended(null), workers.report(first, COMPLETE));
  }

  @Test
  void theHolderOfARedeliveryCanRepeatItsFailure() {
    workers.report(first, COMPLETE);
    redeliver();
    GrantedLease second = workers.take();
    workers.report(second, FAIL);
    ReportResult repeated = workers.report(second, FAIL);
    assertFalse(assertInstanceOf(ReportResult.Accepted.class, repeated).applied());
  }

  private void releaseNextLeaseAndCancel() {
    workers.report(workers.take(), RELEASE);
    simulation.apply(
        new ManualRunCommand.CancelExecution(first.job(), first.due(), "enough", List.of()));
  }

  private void redeliver() {
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(
            first.job(), first.due(), RedeliveryOptions.because(null), null));
    workers.advance(1);
  }
}
