package io.scheduleddb.storage;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.namespace.CarrierTurns;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.image.PinnedImage;
import io.scheduleddb.storage.sqlite.PageUsage;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SharedLock;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Stores jobs in one SQLite database, with one writer session and a pool of reader sessions.
///
/// Commits go to the write-ahead log (`-wal`) without a sync. The replicated log is the durable
/// copy: commits that are lost in a power failure are replayed from it. After a [#checkpoint], the
/// entries of the replicated log up to the returned position are no longer needed.
public final class SqliteJobStore implements JobStore {
  private final StorageOptions options;
  private final OpenDatabase.Listeners listeners;
  private final Reader reader = new SqliteReader(this);
  private final SearchGate searches;
  private final SharedLock reads = new SharedLock();

  /// Held in shared mode while a copy or a digest is being made. It is separate from `reads`, so
  /// that ordinary reads continue while [#replaceWith] waits for a long read to end.
  private final SharedLock longReads = new SharedLock();

  /// Held in shared mode by the writer, and exclusively by maintenance. The lock order is
  /// `longReads`, `writes`, `reads`.
  private final SharedLock writes = new SharedLock();

  private volatile OpenDatabase database;

  /// The copy that has passed [#prepare] and isn't installed yet.
  private volatile @Nullable Path prepared;

  private SqliteJobStore(StorageOptions options, OpenDatabase.Listeners listeners) {
    this.options = options;
    this.listeners = listeners;
    this.searches = new SearchGate(options.readers());
    this.database = OpenDatabase.open(options, listeners);
  }

  /// Opens the store, creating it if necessary. Throws a `SqliteStorageException` and leaves the
  /// file unchanged if it is damaged, isn't a database, belongs to another application, or was
  /// written by a newer version.
  ///
  /// @param failStop notified when a read finds a disk failure or corruption; a write that finds
  ///   one throws an exception instead
  /// @param telemetry receives the durations of commits and checkpoints
  public static SqliteJobStore open(
      StorageOptions options, FailStop failStop, Telemetry.Store telemetry) {
    return open(options, failStop, telemetry, new MigrationProgress());
  }

  /// Opens the store, and reports its migration and those of received copies to `migration`.
  public static SqliteJobStore open(
      StorageOptions options,
      FailStop failStop,
      Telemetry.Store telemetry,
      MigrationProgress migration) {
    return new SqliteJobStore(options, new OpenDatabase.Listeners(failStop, telemetry, migration));
  }

  @Override
  public LogPosition applied() {
    return database.applied();
  }

  @Override
  public <R> R write(Function<Writer, R> work) {
    return writes.pass(() -> database.write(work));
  }

  @Override
  public Reader reader() {
    return reader;
  }

  /// Runs one bounded step of a search in a read transaction.
  ///
  /// @param namespace the namespace to search, or null for all
  <T> T search(@Nullable NamespaceName namespace, Function<Session, T> step) {
    CarrierTurns.await();
    return searches.step(namespace, () -> read(open -> open.readers().read(step)));
  }

  /// Runs a single statement in a session of the reader pool.
  <T extends @Nullable Object> T ask(Function<Session, T> statement) {
    CarrierTurns.await();
    return read(open -> open.readers().ask(statement));
  }

  /// Returns a cached setting, which `statement` reads on a miss.
  <T> @Nullable T setting(Class<T> type, String name, Function<Session, @Nullable T> statement) {
    return this.<@Nullable T>read(open -> open.setting(type, name, statement));
  }

  /// Returns how many statements the writer has run, so that tests can bound the cost of a job.
  public long writerStatements() {
    return database.writerStatements();
  }

  /// Runs statements in one read transaction of the reader pool.
  <T extends @Nullable Object> T query(Function<Session, T> statements) {
    CarrierTurns.await();
    return read(open -> open.readers().read(statements));
  }

  /// Runs `query` on the open database, which can't be replaced during the call.
  <T extends @Nullable Object> T read(Function<OpenDatabase, T> query) {
    return reads.pass(() -> query.apply(database));
  }

  /// Thread-safe. Blocks neither the writer nor readers.
  @Override
  public LogPosition checkpoint() {
    return read(OpenDatabase::checkpoint);
  }

  @Override
  public LogPosition copyTo(Path file) {
    return longReads.pass(() -> OnlineCopier.copy(database, file));
  }

  /// Like [#copyTo], but returns null if the disk became full.
  @Nullable LogPosition tryCopyTo(Path file) {
    return longReads.pass(() -> OnlineCopier.tryCopy(database, file));
  }

  /// Does the slow part of [#replaceWith] in advance, without affecting the store: verifies a copy,
  /// and migrates it if necessary. The caller must not change the file afterward.
  public void prepare(Path file) {
    prepared = null;
    DatabaseFiles.deleteJournals(file);
    if (DatabaseFiles.check(file) < Schema.CURRENT) {
      // Migrate the copy before replacing the store. A migration can take minutes or fail, and this
      // way the existing store remains usable in both cases.
      OpenDatabase.open(options.with(file), listeners).closeWhole();
    }
    prepared = file;
  }

  @Override
  public void replaceWith(Path file) {
    if (!file.equals(prepared)) {
      prepare(file);
    }
    prepared = null;
    longReads.alone(() -> reads.alone(() -> exchange(file)));
  }

  private void exchange(Path copy) {
    database.closeWhole();
    DatabaseFiles.moveInto(copy, database.file());
    database = OpenDatabase.open(options, listeners);
  }

  /// Returns the live database file as a consistent copy, or null while another read keeps the
  /// write-ahead log from being checkpointed.
  @Nullable PinnedImage tryPin() {
    longReads.enter();
    PinnedImage image = null;
    try {
      image = DatabasePinner.tryPin(database, writes, longReads::leave);
      return image;
    } finally {
      if (image == null) {
        longReads.leave();
      }
    }
  }

  PageUsage usage() {
    return read(open -> open.readers().read(PageUsage::of));
  }

  /// Shrinks the database file by up to `pages` free pages. Does nothing and returns false while a
  /// copy or a digest is being made, because moving pages would then only make the write-ahead log
  /// grow.
  boolean shrink(int pages) {
    return longReads.pass(() -> {
      if (database.longReadCount() > 0) {
        return false;
      }
      writes.alone(() -> database.shrink(pages));
      checkpoint();
      return true;
    });
  }

  /// Makes commits wait for a checkpoint once the write-ahead log exceeds `maxBytes`.
  void limitLog(long maxBytes) {
    var _ =
        read(open -> {
          open.limitLog(maxBytes);
          return true;
        });
  }

  /// Truncates a write-ahead log that grew during a copy or a digest, or beyond `affordableBytes`.
  void trimLog(long affordableBytes) {
    if (read(open -> open.hasOversizedLog(affordableBytes))) {
      longReads.aloneIfIdle(() -> {
        checkpoint();
        writes.alone(database::tryEmptyLog);
      });
    }
  }

  /// Replaces the database with a copy that has no free pages, using `temporary` as the file for
  /// that copy. Writes are blocked until it is done. Does nothing while another copy or a digest is
  /// being made, or if the disk has no room.
  void rewrite(Path temporary) {
    longReads.aloneIfIdle(() ->
        writes.alone(() -> {
          if (OnlineCopier.tryCopy(database, temporary) != null) {
            reads.alone(() -> exchange(temporary));
          }
        }));
  }

  @Override
  public FrozenState freeze() {
    longReads.enter();
    try {
      return new SqliteFrozenState(database.ownReader(), longReads::leave);
    } catch (RuntimeException | Error e) {
      longReads.leave();
      throw e;
    }
  }

  /// Waits for running reads and closes the store. The caller must have stopped all writes.
  @Override
  public void close() {
    database.close();
  }
}
