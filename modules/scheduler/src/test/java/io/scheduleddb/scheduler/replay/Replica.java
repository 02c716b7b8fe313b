package io.scheduleddb.scheduler.replay;

import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.scheduler.replay.state.LogicalState;
import io.scheduleddb.scheduler.replay.state.ReplyText;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// A state machine on a new store, whose replies and state are returned as canonical text.
public final class Replica implements AutoCloseable {
  private final JobStore store;
  private final StateMachine stateMachine;
  private final LogicalState state = new LogicalState();

  private Replica(RecordedLog log, JobStore store) {
    this.store = store;
    SchedulerFactory.Limits limits =
        new SchedulerFactory.Limits("replica", log.slotGap(), 1, 1, 1, 1);
    stateMachine =
        new TestSchedulers()
            .create(limits, store, () -> Instant.EPOCH, new Random(0))
            .stateMachine();
  }

  public static Replica inMemory(RecordedLog log) {
    return new Replica(log, new MemoryJobStore(new MemoryJobStore.Files()));
  }

  /// Creates a replica in a new subdirectory of `directory`.
  public static Replica onSqlite(RecordedLog log, Path directory) {
    // Copying an empty database is much faster than creating its schema.
    Path empty = directory.resolve("empty.db");
    if (!Files.exists(empty)) {
      open(empty).close();
    }
    try {
      Path file = Files.createTempDirectory(directory, "replica").resolve("scheduled.db");
      return new Replica(log, open(Files.copy(empty, file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JobStore open(Path file) {
    return SqliteJobStore.open(
        StorageOptions.of(file),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        },
        Telemetry.Store.NONE);
  }

  /// Applies steps in one transaction, and returns the replies of each.
  public List<List<String>> apply(List<RecordedLog.Step> steps) {
    List<LogEntry> entries = steps.stream().map(RecordedLog.Step::entry).toList();
    entries.forEach(entry -> entry.commands().forEach(state::observe));
    return stateMachine.apply(entries).stream()
        .map(replies -> replies.stream().map(ReplyText::of).toList())
        .toList();
  }

  /// Returns the rows of the state. `last` is the step that was applied last.
  public Map<String, String> rows(RecordedLog.Step last) {
    return state.read(store, last.entry());
  }

  @Override
  public void close() {
    store.close();
  }
}
