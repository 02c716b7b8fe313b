package io.scheduleddb.storage;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore.Size;
import io.scheduleddb.api.store.JobStore.Writer;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.ReaderPool;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.sqlite.Stopwatch;
import io.scheduleddb.storage.sqlite.WalCheckpointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The database as it is open: one session that writes, a few that read beside it. It ends when the
/// store is closed, or another content takes its place.
final class OpenDatabase {
  private final Path file;
  private final SessionFactory opening;
  private final Stopwatch checkpoints;
  private final Session session;
  private final SqliteWriter writer;
  private final ReaderPool readers;
  private final LongReads longReads;
  private final WalCheckpointer mover;
  private final long maxLogBytes;
  private volatile LogPosition applied;
  private @Nullable PageFile pages;

  private OpenDatabase(StorageOptions options, SessionFactory opening, Session session, Told told) {
    this.file = real(options.file());
    this.opening = opening;
    this.session = session;
    maxLogBytes = options.walPages() * 4096L;
    checkpoints = new Stopwatch(told.telemetry::checkpointed);
    readers = new ReaderPool(options.readers(), opening::reader, told.failStop);
    longReads = new LongReads(options.walPages(), told.failStop, checkpoints);
    mover = new WalCheckpointer(options.walPages(), opening.reader(), told.failStop, checkpoints);
    writer = session.use(it -> new SqliteWriter(it, new Stopwatch(told.telemetry::committed)));
    applied = session.use(_ -> writer.commit());
  }

  /// Who is told how it goes.
  record Told(FailStop failStop, Telemetry.Store telemetry) {}

  static OpenDatabase open(StorageOptions options, Told told) {
    SessionFactory opening = new SessionFactory(options);
    Session session = opening.writer();
    try {
      OpenDatabase database = new OpenDatabase(options, opening, session, told);
      database.checkpoint();
      return database;
    } catch (RuntimeException e) {
      session.close();
      throw e;
    }
  }

  /// SQLite keeps its log beside the file that a symbolic link leads to.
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
      applied = writer.commit();
      if (!longReads.running()) {
        mover.committed(session);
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

  ReaderPool readers() {
    return readers;
  }

  Map<JobStatus, Long> counts() {
    readers.requireOpen();
    return writer.counts();
  }

  /// The same of the namespace that has this number.
  Map<JobStatus, Long> counts(long namespace) {
    readers.requireOpen();
    return writer.counts(namespace);
  }

  /// Commits go to the write-ahead log before `applied` says so. So syncing that file makes them
  /// durable, whether or not readers let the log be moved into the database: SQLite syncs the
  /// database itself before it reuses a log that it moved.
  LogPosition checkpoint() {
    LogPosition reached = applied;
    checkpoints.time(this::makeDurable);
    return reached;
  }

  private void makeDurable() {
    DatabaseFiles.sync(log());
    readers.lend(idle -> {
      if (!longReads.running()) {
        idle.moveLog();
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

  /// A session of its own, for work that takes as long as the store is large: the pool's few are
  /// for those who wait.
  LongReads.LongRead ownReader() {
    return longReads.begin(opening::reader);
  }

  /// The same, for writing a copy.
  LongReads.LongRead ownCopier() {
    return longReads.begin(opening::copier);
  }

  /// Returns how many copies and digests are being made.
  int longReadCount() {
    return longReads.count();
  }

  /// Returns up to `count` free pages to the file system at the next checkpoint. The caller keeps
  /// the writer out meanwhile.
  void shrink(int count) {
    write(_ -> {
      session.run("PRAGMA incremental_vacuum(" + count + ")");
      return true;
    });
  }

  /// Returns whether the write-ahead log is larger than it needs to be in normal operation.
  boolean hasOversizedLog() {
    return excessLogBytes() > maxLogBytes;
  }

  long excessLogBytes() {
    return Math.max(0, size().log() - maxLogBytes);
  }

  /// Truncates the write-ahead log unless a read is using it. The caller keeps the writer out.
  void tryEmptyLog() {
    session.enter();
    try {
      session.tryEmptyLog();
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

  /// The file itself.
  Path file() {
    return file;
  }

  /// Waits for the reads that run. The caller has seen to it that nobody writes.
  void close() {
    mover.close();
    readers.close();
    session.close();
    closePages();
  }

  /// As [#close], and leaves the whole content in the one file: a log that stayed behind would be
  /// taken for that of whatever takes the file's place. The caller sees to it that no session of
  /// [#ownReader] is left.
  void closeWhole() {
    mover.close();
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
