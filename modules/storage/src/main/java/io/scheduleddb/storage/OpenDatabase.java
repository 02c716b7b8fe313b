package io.scheduleddb.storage;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.JobStore.Size;
import io.scheduleddb.api.store.JobStore.Writer;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.image.PageFile;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.ReaderPool;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SettingsCache;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.sqlite.Stopwatch;
import io.scheduleddb.storage.sqlite.WalCheckpointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An open database: one writer session and a pool of reader sessions. It lasts until the store is
/// closed or its content is replaced.
final class OpenDatabase {
  private final Path file;
  private final SessionFactory sessions;
  private final Stopwatch checkpoints;
  private final Session session;
  private final SqliteWriter writer;
  private final ReaderPool readers;
  private final SettingsCache settings = new SettingsCache();
  private final LongReads longReads;
  private final WalCheckpointer checkpointer;
  private final long maxLogBytes;
  private volatile LogPosition applied;
  private @Nullable PageFile pages;

  private OpenDatabase(
      StorageOptions options, SessionFactory sessions, Session session, Listeners listeners) {
    this.file = real(options.file());
    this.sessions = sessions;
    this.session = session;
    maxLogBytes = options.walPages() * 4096L;
    checkpoints = new Stopwatch(listeners.telemetry::checkpointed);
    readers = new ReaderPool(options.readers(), sessions::reader, listeners.failStop);
    longReads = new LongReads(options.walPages(), listeners.failStop, checkpoints);
    checkpointer =
        new WalCheckpointer(
            options.walPages(),
            () -> DatabaseFiles.sync(log()),
            sessions.reader(),
            listeners.failStop,
            checkpoints);
    writer = session.use(it -> new SqliteWriter(it, new Stopwatch(listeners.telemetry::committed)));
    applied = session.use(_ -> writer.commit());
    session.cacheSettingsIn(settings);
  }

  /// The listeners for failures, timings and migrations.
  record Listeners(FailStop failStop, Telemetry.Store telemetry, MigrationProgress migration) {}

  static OpenDatabase open(StorageOptions options, Listeners listeners) {
    SessionFactory sessions = new SessionFactory(options);
    Session session = sessions.writer(listeners.migration);
    try {
      OpenDatabase database = new OpenDatabase(options, sessions, session, listeners);
      database.checkpoint();
      return database;
    } catch (RuntimeException e) {
      session.close();
      throw e;
    }
  }

  /// Resolves symbolic links, because SQLite keeps its write-ahead log next to the real file.
  private static Path real(Path file) {
    try {
      return file.toRealPath();
    } catch (IOException e) {
      throw SqliteStorageException.of("open", file, e);
    }
  }

  LogPosition applied() {
    return applied;
  }

  <R> R write(Function<Writer, R> work) {
    session.enter();
    try {
      R result = work.apply(writer);
      applied =
          session.hasChangedSettings() ? settings.replacedBy(writer::commit) : writer.commit();
      if (!longReads.running()) {
        checkpointer.committed(session);
      }
      return result;
    } catch (RuntimeException | Error e) {
      rollback(e);
      throw e;
    } finally {
      session.leave();
    }
  }

  private void rollback(Throwable cause) {
    try {
      writer.rollback();
    } catch (SqliteStorageException e) {
      cause.addSuppressed(e);
    }
  }

  /// Returns the committed write budget.
  WriteBudget writeBudget() {
    readers.requireOpen();
    return writer.committedBudget();
  }

  /// Returns how many statements the writer has run. Only its thread may call this.
  long writerStatements() {
    return session.statementCount();
  }

  ReaderPool readers() {
    return readers;
  }

  /// Returns a setting, which `query` reads outside a transaction.
  <T> @Nullable T setting(Class<T> type, String name, Function<Session, @Nullable T> query) {
    readers.requireOpen();
    return settings.get(type, name, () -> readers.<@Nullable T>ask(query));
  }

  Map<JobStatus, Long> counts() {
    readers.requireOpen();
    return writer.counts();
  }

  /// Returns the job counts of the namespace with this number.
  Map<JobStatus, Long> counts(long namespace) {
    readers.requireOpen();
    return writer.counts(namespace);
  }

  /// Makes all applied commits durable and returns their position. A commit reaches the write-ahead
  /// log before `applied` advances, so syncing that file is enough, even if readers prevent a
  /// checkpoint. Before SQLite overwrites a checkpointed log, it syncs the database file on its
  /// own.
  LogPosition checkpoint() {
    LogPosition reached = applied;
    checkpoints.time(this::makeDurable);
    return reached;
  }

  private void makeDurable() {
    DatabaseFiles.sync(log());
    readers.withSession(idle -> {
      if (!longReads.running()) {
        idle.checkpoint();
      }
      return idle;
    });
  }

  Path log() {
    return Path.of(file + "-wal");
  }

  Size size() {
    try {
      return new Size(Files.size(file), Files.size(log()));
    } catch (IOException e) {
      throw SqliteStorageException.of("size", file, e);
    }
  }

  /// Opens a dedicated session for work that reads the whole store, which keeps the pool free for
  /// short reads.
  LongReads.LongRead ownReader() {
    return longReads.begin(sessions::reader);
  }

  /// Like [#ownReader], for writing a copy.
  LongReads.LongRead ownCopier() {
    return longReads.begin(sessions::copier);
  }

  /// Returns how many copies and digests are being made.
  int longReadCount() {
    return longReads.count();
  }

  /// Releases up to `count` free pages. The file shrinks at the next checkpoint. The caller must
  /// block the writer.
  void shrink(int count) {
    write(_ -> {
      session.run("PRAGMA incremental_vacuum(" + count + ")");
      return true;
    });
  }

  /// Returns whether the write-ahead log exceeds `affordableBytes`, or is larger than it needs to
  /// be in normal operation.
  boolean hasOversizedLog(long affordableBytes) {
    return size().log() > Math.min(affordableBytes, 2 * maxLogBytes);
  }

  /// See [WalCheckpointer#limit].
  void limitLog(long maxBytes) {
    checkpointer.limit(maxBytes);
  }

  long excessLogBytes() {
    return Math.max(0, size().log() - maxLogBytes);
  }

  /// Truncates the write-ahead log unless a read is using it. The caller must block the writer.
  void tryEmptyLog() {
    session.enter();
    try {
      session.tryEmptyLog(Duration.ZERO);
    } finally {
      session.leave();
    }
  }

  synchronized PageFile pages() {
    if (pages == null) {
      pages = new PageFile(file);
    }
    return pages;
  }

  private synchronized void closePages() {
    if (pages != null) {
      pages.close();
    }
  }

  /// Returns the real path of the database file.
  Path file() {
    return file;
  }

  /// Waits for running reads and closes the database. The caller must have stopped all writes.
  void close() {
    checkpointer.close();
    readers.close();
    session.close();
    closePages();
  }

  /// Like [#close], but also empties and deletes the write-ahead log. Otherwise SQLite would apply
  /// the old log to the database file that replaces this one. The caller must have closed all
  /// sessions from [#ownReader].
  void closeWhole() {
    checkpointer.close();
    readers.close();
    session.enter();
    try (session) {
      session.emptyLog();
    }
    closePages();
    try {
      Files.deleteIfExists(log());
      Files.deleteIfExists(Path.of(file + "-shm"));
    } catch (IOException e) {
      throw SqliteStorageException.of("remove the log of", file, e);
    }
  }
}
