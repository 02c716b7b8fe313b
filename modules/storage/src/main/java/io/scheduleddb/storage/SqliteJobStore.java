package io.scheduleddb.storage;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SharedLock;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Keeps jobs in one SQLite database: one session writes, a few read beside it.
///
/// Commits go to the write-ahead log (`-wal`) without a sync; the replicated log is the durable
/// copy and replays what a power cut takes back. [#checkpoint] is the moment from which the
/// replicated log isn't needed any more.
public final class SqliteJobStore implements JobStore {
  private final StorageOptions options;
  private final OpenDatabase.Told told;
  private final Reader reader = new SqliteReader(this);
  private final SearchGate searches;
  private final SharedLock reads = new SharedLock();

  /// Apart, so that ordinary reads go on while a replacement waits for one that takes long.
  private final SharedLock longReads = new SharedLock();

  /// The writer passes it; maintenance takes it alone, always after `longReads` and before `reads`.
  private final SharedLock writes = new SharedLock();

  private volatile OpenDatabase database;

  private SqliteJobStore(StorageOptions options, OpenDatabase.Told told) {
    this.options = options;
    this.told = told;
    this.searches = new SearchGate(options.readers());
    this.database = OpenDatabase.open(options, told);
  }

  /// Opens the store, making it when it isn't there. Throws a `SqliteStorageException` when the
  /// file is damaged, isn't a database, isn't ours, or was written by a newer version; the file is
  /// then as it was.
  ///
  /// @param failStop told when a read finds the medium failing or the file damaged; what a write
  ///   finds, its caller gets
  /// @param telemetry told how long commits and checkpoints take
  public static SqliteJobStore open(
      StorageOptions options, FailStop failStop, Telemetry.Store telemetry) {
    return new SqliteJobStore(options, new OpenDatabase.Told(failStop, telemetry));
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
  /// @param namespace null: the search covers all namespaces
  <T> T search(@Nullable NamespaceName namespace, Function<Session, T> step) {
    return searches.step(namespace, () -> read(open -> open.readers().read(step)));
  }

  /// Asks the database that is open, which isn't replaced meanwhile.
  <T extends @Nullable Object> T read(Function<OpenDatabase, T> question) {
    return reads.pass(() -> question.apply(database));
  }

  /// Any thread, beside a writer and readers; delays neither.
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

  @Override
  public void replaceWith(Path file) {
    if (DatabaseFiles.check(file) < Schema.CURRENT) {
      // That may take minutes, and fail: the store stays as it is meanwhile.
      OpenDatabase.open(options.with(file), told).closeWhole();
    }
    longReads.alone(() -> reads.alone(() -> exchange(file)));
  }

  private void exchange(Path copy) {
    database.closeWhole();
    DatabaseFiles.moveInto(copy, database.file());
    database = OpenDatabase.open(options, told);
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

  /// Returns up to `pages` free pages to the file system. Does nothing and returns false during a
  /// copy or a digest, when the write-ahead log would grow instead.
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

  /// Truncates a write-ahead log that grew during a copy or a digest.
  void trimLog() {
    if (read(OpenDatabase::hasOversizedLog)) {
      longReads.aloneIfIdle(() -> {
        checkpoint();
        writes.alone(database::tryEmptyLog);
      });
    }
  }

  /// Replaces the database by a copy without free pages, made in `temporary`. Writes wait
  /// meanwhile. Does nothing during a copy or a digest, or if the disk has no room.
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

  /// Waits for the reads that run. The caller has seen to it that nobody writes.
  @Override
  public void close() {
    database.close();
  }
}
