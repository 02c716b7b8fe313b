package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Entries in an older log format keep their old effect, because one replica may apply them before
/// its upgrade and another after.
class OldEntriesTest {
  private static final JobId ID = new JobId("r");

  private static void apply(MemoryJobStore store, int format, List<Command> commands) {
    StateMachine machine =
        new Scheduler(
                Simulation.options("n1", new Simulation.Limits(Duration.ofSeconds(10), 17, 5)),
                store,
                Telemetry.Deliveries.NONE,
                () -> in(11),
                new Random(1),
                null)
            .stateMachine();
    List<LogEntry> entries = new ArrayList<>();
    for (Command command : commands) {
      LogPosition position = new LogPosition(1, entries.size() + 1L);
      entries.add(new LogEntry(position, in(1), List.of(command), format));
    }
    machine.apply(entries);
  }

  /// Returns the outcomes of a job that was paused and then cancelled during a call.
  private static List<@Nullable Outcome> outcomes(int format) {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    List<Instant> inFlight = List.of(in(10));
    List<Command> commands =
        List.of(
            JobSamples.every("r", Duration.ofSeconds(10), in(0)),
            new ExecutionCommand.AdvanceJob(1, in(10), in(20)),
            new PauseCommand.PauseJob(ID, null, inFlight),
            new JobCommand.CancelJob(ID, null, inFlight));
    apply(store, format, commands);
    return store.reader().executions(1, null, 9).reversed().stream()
        .<@Nullable Outcome>map(Execution::outcome)
        .toList();
  }

  /// Returns the execution count of a job that missed three executions and continues.
  private static long counted(int format) {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    apply(
        store,
        format,
        List.of(
            JobSamples.every("r", Duration.ofSeconds(10), in(0)),
            new ExecutionCommand.SkipExecutions(
                new SlotEntry(Simulation.START.getEpochSecond() / 10 + 1, in(10), 1, in(10), 1),
                0,
                List.of(in(20), in(30)),
                Outcome.MISSED,
                null,
                in(40))));
    return Objects.requireNonNull(store.reader().job(ID)).executions();
  }

  @Test
  void missedExecutionsAreNotCountedSinceRelease1() {
    assertEquals(4, counted(LogFormat.VERSION_0_1));
    assertEquals(1, counted(LogFormat.VERSION_1_0));
  }

  /// Returns the execution count of a job that missed an execution after advancing past it.
  private static long countedAfterAnAdvance(int format) {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    SlotEntry first =
        new SlotEntry(Simulation.START.getEpochSecond() / 10 + 1, in(10), 1, in(10), 1);
    apply(
        store,
        format,
        List.of(
            JobSamples.every("r", Duration.ofSeconds(10), in(0)),
            new ExecutionCommand.AdvanceJob(1, in(10), in(20)),
            new ExecutionCommand.SkipExecutions(
                first, 0, List.of(), Outcome.MISSED, null, in(20))));
    return Objects.requireNonNull(store.reader().job(ID)).executions();
  }

  @Test
  void executionsMissedAfterAnAdvanceAreNotCountedSinceRelease1() {
    assertEquals(2, countedAfterAnAdvance(LogFormat.VERSION_0_1));
    assertEquals(1, countedAfterAnAdvance(LogFormat.VERSION_1_0));
  }

  /// Returns the reason of an execution that a replacement of its job records as missed.
  private static @Nullable String reasonOfMissed(int format) {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    JobCommand.CreateJob slower = JobSamples.every("r", Duration.ofHours(1), in(0));
    apply(
        store,
        format,
        List.of(
            JobSamples.every("r", Duration.ofSeconds(10), in(0)),
            new JobCommand.ReplaceJob(slower, in(25), List.of(), List.of(), List.of(in(20)))));
    return store.reader().executions(1, null, 9).stream()
        .filter(execution -> execution.outcome() == Outcome.MISSED)
        .findFirst()
        .orElseThrow()
        .reason();
  }

  /// Returns the reason of a job that is paused by its first failure.
  private static @Nullable String reasonOfPause(int format) {
    MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
    Policies policies =
        new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE, null, 1);
    SlotEntry first =
        new SlotEntry(Simulation.START.getEpochSecond() / 10 + 1, in(10), 1, in(10), 1);
    Attempt.Result result =
        new Attempt.Result(in(10), in(10), 400, null, ErrorType.HTTP_ERROR, "failed", null);
    apply(
        store,
        format,
        List.of(
            JobSamples.every("r", Duration.ofSeconds(10), in(0), policies, Bounds.NONE),
            new SlotCommand.GrantSlot(first.slot(), 1, List.of("n1")),
            new ExecutionCommand.AdvanceJob(1, in(10), in(20)),
            new ExecutionCommand.RecordAttempt(
                first,
                new Attempt(1, "n1", 2, Duration.ZERO, result),
                new Verdict.Final(Outcome.FAILED, null),
                false)));
    return Objects.requireNonNull(store.reader().job(ID)).reason();
  }

  @Test
  void storedReasonsKeepTheirOldWordingInOldEntries() {
    assertEquals("left behind by an outage", reasonOfMissed(LogFormat.VERSION_1_0));
    assertEquals("it was due during an outage", reasonOfMissed(LogFormat.VERSION_1_1));
    assertEquals(
        "1 or more occurrences in a row have failed", reasonOfPause(LogFormat.VERSION_1_0));
    assertEquals("1 or more executions in a row have failed", reasonOfPause(LogFormat.VERSION_1_1));
  }

  @Test
  void cancellingAPausedJobRecordsItsNextExecutionAfterTheFirstFormat() {
    assertEquals(List.of(), outcomes(LogFormat.FIRST));
    assertEquals(List.of(Outcome.CANCELLED), outcomes(LogFormat.VERSION_0_1));
  }
}
