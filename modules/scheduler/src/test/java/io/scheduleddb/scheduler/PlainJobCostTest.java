package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import io.scheduleddb.storage.SqliteJobStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Bounds what every replica does for a worker job that uses no further feature. Each phase has its
/// own log entry. Raise a limit only for work that such a job needs.
class PlainJobCostTest {

  private static final int ROUNDS = 20;
  private static final int LOG_FRAME_BYTES = 4_096 + 24;
  private static final List<String> HANDLERS =
      ResumableHandlers.offered(List.of("a", "b", "run", "y", "z"));

  @TempDir Path directory;
  private SqliteJobStore store;
  private StateMachine stateMachine;
  private long index;

  @ParameterizedTest
  @CsvSource({"1, 41, 38, 54", "20, 12.5, 2.24, 22"})
  void aPlainJobStaysWithinItsCosts(
      int jobsPerEntry, double statements, double pages, int kilobytes) throws Exception {
    try (Simulation simulation = new Simulation(directory, 1)) {
      store = simulation.store();
      index = store.applied().index();
      stateMachine =
          SchedulerStateMachine.alone(
              Simulation.options("n1", new Simulation.Limits(Duration.ofSeconds(10), 1, 1, 1)),
              store);
      run(jobsPerEntry);
      long[] before = counters();
      for (int i = 0; i < ROUNDS; i++) {
        run(jobsPerEntry);
      }
      long[] after = counters();
      double jobs = (double) ROUNDS * jobsPerEntry;
      assertAll(
          () -> assertEquals(statements, (after[0] - before[0]) / jobs, 0.01, "statements"),
          () -> assertEquals(pages, (after[1] - before[1]) / jobs, 0.1, "changed pages"),
          // The JIT compiler can only remove allocations.
          () ->
              assertTrue(
                  (after[2] - before[2]) / jobs < kilobytes * 1_000,
                  (after[2] - before[2]) / jobs + " bytes"));
      assertEquals(JobStatus.COMPLETED, simulation.job("job-" + (index - 3) + "-0").status());
    }
  }

  /// Uses reflection, because this module doesn't read the JDK's management modules.
  private long[] counters() throws Exception {
    Object threads =
        Class.forName("java.lang.management.ManagementFactory")
            .getMethod("getThreadMXBean")
            .invoke(null);
    Object allocated =
        Class.forName("com.sun.management.ThreadMXBean")
            .getMethod("getCurrentThreadAllocatedBytes")
            .invoke(threads);
    try (Stream<Path> files = Files.list(directory)) {
      Path log = files.filter(file -> file.toString().endsWith("-wal")).findAny().orElseThrow();
      return new long[] {
        store.writerStatements(), Files.size(log) / LOG_FRAME_BYTES, (Long) allocated
      };
    }
  }

  private void run(int jobs) {
    var _ =
        apply(
            IntStream.range(0, jobs)
                .<Command>mapToObj(i ->
                    LeaseFixture.with(
                        LeaseFixture.worker("run"),
                        LeaseFixture.WORK,
                        JobSamples.once("job-" + index + "-" + i, Simulation.START)))
                .toList());
    Reply.LeasesTaken taken =
        (Reply.LeasesTaken)
            apply(
                List.of(
                    new LeaseCommand.TakeLeases(
                        new LeaseRequest("work", HANDLERS, "w", jobs, "r" + index), "n1")));
    var _ =
        apply(
            List.of(
                new LeaseCommand.ReportLeases(
                    taken.leases().stream()
                        .map(each ->
                            new LeaseCommand.Report(
                                each.lease().id(), new LeaseReport.Complete(null), null))
                        .toList())));
  }

  private Reply apply(List<Command> commands) {
    LogEntry entry =
        new LogEntry(new LogPosition(1, ++index), Simulation.START, commands, LogFormat.NEWEST);
    return stateMachine.apply(List.of(entry)).getFirst().getFirst();
  }
}
