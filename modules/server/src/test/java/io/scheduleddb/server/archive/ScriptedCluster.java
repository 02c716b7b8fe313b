package io.scheduleddb.server.archive;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.consensus.ArchivedEntries;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A real store and state machine behind a log that a test can compact. Each write sets the reason
/// of the delivery pause, so a state shows which write was its last.
final class ScriptedCluster implements ArchiveSource, AutoCloseable {
  static final SchedulerOptions OPTIONS =
      new ModuleOptionsFactory(
              Configuration.of(new SettingSource(List.of("--node-id=n1"), Map.of())), "1")
          .scheduler();

  final UUID id;
  int downloads;
  boolean restorable;
  Runnable duringCopy = () -> {};

  /// Runs after a node has copied its store, and before the archiver has received the copy.
  Runnable duringTransfer = () -> {};

  private final NavigableMap<Long, LogChunk.Entry> log = new TreeMap<>();
  private final Path folder;
  private final InstantSource clock;
  private final SqliteJobStore store;
  private long index;

  /// The time of the last entry, which never decreases.
  private Instant newest = Instant.EPOCH;

  ScriptedCluster(Path folder, UUID id, long index, InstantSource clock) {
    this.folder = folder;
    this.id = id;
    this.index = index;
    this.clock = clock;
    store = open(folder.resolve("store.db"));
    write("initial");
  }

  static SqliteJobStore open(Path file) {
    return SqliteJobStore.open(
        StorageOptions.of(file),
        (what, cause) -> {
          throw new IllegalStateException(what, cause);
        },
        Telemetry.Store.NONE);
  }

  void write(String value) {
    write(value, 1);
  }

  /// The log's term is 1, so an entry that was proposed in another is void.
  void write(String value, long proposedIn) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, LogFormat.NEWEST);
    newest = Collections.max(List.of(newest, clock.instant()));
    out.time(2, newest);
    out.message(3, new PauseCommand.ResumeDeliveries(), CommandCodec::write);
    out.message(3, new PauseCommand.PauseDeliveries(value, null), CommandCodec::write);
    out.number(4, proposedIn);
    LogChunk.Entry entry = new LogChunk.Entry(1, out.toBytes());
    log.put(++index, entry);
    BackupRestorer.stateMachine(OPTIONS, store)
        .apply(List.of(ArchivedEntries.decode(index, entry)));
  }

  void compact() {
    log.clear();
  }

  @Override
  public LogChunk entries(@Nullable LogChunk last, boolean restorable) {
    long after = last == null ? index : last.last().index();
    if ((last != null && !last.cluster().equals(id))
        || (after != index && !log.containsKey(after + 1))) {
      throw new ProblemException(Problem.Kind.CONFLICT, "compacted");
    }
    this.restorable = restorable;
    return new LogChunk(
        id,
        new LogPosition(1, after),
        after == index ? clock.instant() : Collections.max(List.of(newest, clock.instant())),
        List.copyOf(log.tailMap(after, false).values()));
  }

  @Override
  public void download(WritableByteChannel out) {
    Path file = folder.resolve("backup-" + ++downloads);
    BackupLabel label = new BackupLabel(id, "test", OPTIONS.slotGap(), "n1", clock.instant());
    duringCopy.run();
    try {
      BackupFormat.write(store, file, label);
      duringTransfer.run();
      Files.copy(file, Channels.newOutputStream(out));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
