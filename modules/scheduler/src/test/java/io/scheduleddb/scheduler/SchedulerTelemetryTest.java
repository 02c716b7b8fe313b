package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scheduler's metrics for completed and pending work.
final class SchedulerTelemetryTest implements Telemetry.Deliveries {
  private static final Simulation.Limits LIMITS =
      new Simulation.Limits(Duration.ofSeconds(10), 17, 5);

  @TempDir private Path directory;
  private Instant now = Simulation.START;
  private SqliteJobStore store;
  private Scheduler scheduler;
  private JobService scheduling;
  private long index;
  private int granted;
  private int purged;

  @BeforeEach
  void open() {
    store = TestStores.open(directory.resolve("a.db"));
    scheduler =
        new Scheduler(
            Simulation.options("node-1", LIMITS), store, this, () -> now, new Random(1), null);
    SimulatedLog log =
        new SimulatedLog(_ -> new CompletableFuture<>(), _ -> store.applied().index(), () -> true);
    scheduling =
        scheduler
            .connect(
                log,
                new SimulatedCallSender(
                    new SimulatedCallSender.World(
                        () -> now, () -> now, () -> Duration.ZERO, _ -> null)),
                Capacity.UNLIMITED,
                Tracing.NONE)
            .services()
            .jobs();
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public void granted() {
    granted++;
  }

  @Override
  public void purged(int jobs) {
    purged += jobs;
  }

  private void apply(Command... commands) {
    LogPosition position = new LogPosition(1, ++index);
    scheduler.stateMachine().apply(List.of(new LogEntry(position, now, List.of(commands))));
  }

  @Test
  void reportsOnlyGrantsToThisNode() {
    apply(new SlotCommand.GrantSlot(5, 1, List.of("node-2")));
    assertEquals(0, granted);
    apply(new SlotCommand.GrantSlot(6, 1, List.of("node-1")));
    apply(new SlotCommand.GrantSlot(6, 1, List.of("node-1")));
    assertEquals(1, granted, "the second is stale");
    apply(new SlotCommand.GrantSlot(6, 2, List.of("node-1")));
    assertEquals(2, granted);
  }

  @Test
  void reportsPurgedJobs() {
    apply(JobSamples.once("a", now.plusSeconds(5)), JobSamples.once("b", now.plusSeconds(5)));
    apply(
        new JobCommand.CancelJob(
            JobSamples.once("a", now).spec().id(), null, List.of(), List.of()));
    now = now.plus(Duration.ofDays(40));
    apply(new HistoryCommand.PurgeHistory(now, now, 100, null));
    assertEquals(1, purged);
  }

  @Test
  void countsThePendingEntriesAroundNow() {
    apply(
        JobSamples.once("a", now.plusSeconds(1)),
        JobSamples.once("b", now.plusSeconds(2)),
        JobSamples.once("c", now.plusSeconds(11)),
        JobSamples.once("d", now.plusSeconds(31)));
    assertEquals(new Backlog(2, 1, 0, 0), scheduling.backlog());
    now = now.plusMillis(999);
    apply(JobSamples.once("e", now.plusSeconds(1)));
    assertEquals(new Backlog(2, 1, 0, 0), scheduling.backlog(), "counted a moment ago");
    now = now.plusMillis(1);
    assertEquals(new Backlog(3, 1, 0, 0), scheduling.backlog());
    now = now.plusSeconds(20);
    assertEquals(new Backlog(0, 1, 4, 0), scheduling.backlog());
  }

  @Test
  void reportsItsLimitFromTheStart() {
    assertEquals(17, scheduling.vitals().inFlightLimit());
  }
}
