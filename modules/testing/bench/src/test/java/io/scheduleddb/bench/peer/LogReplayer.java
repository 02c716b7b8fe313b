package io.scheduleddb.bench.peer;

import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/// Applies a node's log to a new store for `ReplayScenario`. The argument is the node's data
/// directory. It runs with the modules of an image, so it may use only what release 1.1 also has.
public final class LogReplayer {
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final StateMachine stateMachine;
  private final Iterator<LogEntry> entries;
  private final long commands;
  private long appliedCommands;

  private LogReplayer(Path data) throws IOException {
    List<LogEntry> log = RaftLogFiles.read(data);
    entries = log.iterator();
    commands = log.stream().mapToLong(entry -> entry.commands().size()).sum();
    Path file = Files.createTempDirectory(data, "replay").resolve("scheduled.db");
    SqliteJobStore store =
        SqliteJobStore.open(
            StorageOptions.of(file),
            (what, cause) -> {
              throw new IllegalStateException(what, cause);
            },
            Telemetry.Store.NONE);
    stateMachine =
        new Scheduler(
                options(),
                store,
                Telemetry.Deliveries.NONE,
                InstantSource.system(),
                new Random(0),
                null)
            .stateMachine();
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    CommandLoop.serve(new LogReplayer(Path.of(args[0]))::run);
  }

  /// Of these options, only the slot gap affects the state machine. The others differ between
  /// releases, so they are filled in by type.
  private static SchedulerOptions options() {
    Map<Class<?>, Object> samples =
        Map.of(
            String.class,
            "replay",
            Duration.class,
            Duration.ofSeconds(1),
            int.class,
            1,
            long.class,
            1L);
    Class<?>[] types =
        Stream.of(SchedulerOptions.class.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    Object[] values =
        Stream.of(SchedulerOptions.class.getRecordComponents())
            .map(it ->
                it.getName().equals("slotGap") ? Duration.ofSeconds(10) : samples.get(it.getType()))
            .toArray();
    try {
      return SchedulerOptions.class.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the options of this image are unsupported", e);
    }
  }

  private String run(String name, int[] numbers) {
    if (name.equals("apply")) {
      return String.valueOf(applyUpTo(commands * numbers[0] / numbers[1]));
    }
    try (FrozenState state = stateMachine.freeze()) {
      return name.equals("schema") ? String.valueOf(state.schema()) : state.hash();
    }
  }

  /// Applies each entry in its own transaction, and returns the CPU time in nanoseconds.
  private long applyUpTo(long command) {
    long start = threads.getCurrentThreadCpuTime();
    while (appliedCommands < command) {
      LogEntry entry = entries.next();
      stateMachine.apply(List.of(entry));
      appliedCommands += entry.commands().size();
    }
    return threads.getCurrentThreadCpuTime() - start;
  }
}
