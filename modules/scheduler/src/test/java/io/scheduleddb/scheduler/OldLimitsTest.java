package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.scheduler.replay.RecordedLog;
import io.scheduleddb.scheduler.replay.Replica;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The limits on resources in entries of release 1.0. A recorded log that reaches them would be too
/// large.
@Tag("extended")
class OldLimitsTest {
  private static final int LIMIT = 10_000;

  @TempDir Path directory;

  @Test
  void queuesAreLimitedPerCluster() {
    assertEquals(LIMIT, accepted(name -> new QueueCommand.PutQueue(Queue.unlimited(name), false)));
  }

  @Test
  void secretsAreLimitedPerCluster() {
    assertEquals(
        LIMIT,
        accepted(name -> new CredentialCommand.PutSecret(name, "sealed", Instant.EPOCH, null)));
  }

  @Test
  void apiKeysAreLimitedPerCluster() {
    assertEquals(LIMIT, accepted(name -> new CredentialCommand.CreateKey(key(name))));
  }

  @Test
  void calendarsAreUnlimited() {
    assertEquals(
        LIMIT + 1,
        accepted(name -> new CalendarCommand.PutCalendar(name, Exclusions.none("UTC"), null)));
  }

  private static ApiKey key(String id) {
    List<KeySecret> secrets = List.of(new KeySecret("salt", "hash", null));
    return new ApiKey(
        id, id, Set.of(Scope.READ), KeyBinding.NONE, secrets, Instant.EPOCH, null, null);
  }

  /// Creates one resource more than the limit, and returns how many were accepted.
  private long accepted(Function<String, Command> create) {
    List<Command> commands =
        IntStream.rangeClosed(0, LIMIT).mapToObj(i -> create.apply("r" + i)).toList();
    LogEntry entry =
        new LogEntry(new LogPosition(1, 1), Simulation.START, commands, LogFormat.VERSION_1_0);
    RecordedLog log =
        new RecordedLog("limits", Duration.ofSeconds(10), List.of(RecordedLog.Step.of(entry)));
    try (Replica replica = Replica.onSqlite(log, directory)) {
      return replica.apply(log.steps()).getFirst().stream()
          .filter(reply -> !reply.startsWith("refused"))
          .count();
    }
  }
}
