package io.scheduleddb.storage;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.IntegrityCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/// Checks, syncs and moves database files that no session is writing to.
final class DatabaseFiles {
  private DatabaseFiles() {}

  /// Runs `work`, and deletes `file` if it fails.
  static <T> T deleteOnFailure(Path file, Supplier<T> work) {
    boolean succeeded = false;
    try {
      T result = work.get();
      succeeded = true;
      return result;
    } finally {
      if (!succeeded) {
        file.toFile().delete();
      }
    }
  }

  /// Deletes what an interrupted migration of an earlier file with this name left behind. SQLite
  /// would apply those pages to the new file.
  static void deleteJournals(Path file) {
    try {
      for (String suffix : List.of("-wal", "-shm", "-journal")) {
        Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
      }
    } catch (IOException e) {
      throw SqliteStorageException.of("delete the journal of", file, e);
    }
  }

  /// Verifies that the file is an intact store of this or an earlier version, without changing it.
  /// Returns its schema version.
  static int check(Path file) {
    return inside(
        file,
        session -> {
          new Schema(file, session).requireStore();
          requireSound(file, session);
          return Schema.version(session);
        });
  }

  /// Verifies every page and every row checksum of a copy. Damage causes an ordinary failure
  /// instead of a corruption error, because only the copy is damaged and this node's own store is
  /// intact.
  static void requireSound(Path file, Session session) {
    try {
      IntegrityCheck.verify(session);
    } catch (SqliteStorageException e) {
      throw e.isCorrupt() ? SqliteStorageException.refused("check", file, finding(file, e)) : e;
    }
  }

  private static String finding(Path file, SqliteStorageException e) {
    return String.valueOf(e.getMessage()).replace(file.toString(), "the file");
  }

  /// Runs `query` on the file in a read-only session.
  static <T> T inside(Path file, Function<Session, T> query) {
    if (!Files.isRegularFile(file)) {
      throw SqliteStorageException.unsuitable(file, "is not a file");
    }
    try (Session opened = Session.reader(file)) {
      return opened.use(session -> {
        session.run("PRAGMA query_only = ON");
        return query.apply(session);
      });
    }
  }

  /// Atomically replaces `file` with `copy`, which must already be synced.
  static void moveInto(Path copy, Path file) {
    try {
      sync(directory(file));
      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
      sync(directory(file));
    } catch (IOException e) {
      throw SqliteStorageException.of("replace", file, e);
    }
  }

  static Path directory(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  /// Syncs a file, or the entries of a directory.
  static void sync(Path written) {
    try {
      if (Files.isDirectory(written)) {
        PlatformFiles.syncDirectory(written);
      } else {
        PlatformFiles.syncFile(written);
      }
    } catch (IOException e) {
      throw SqliteStorageException.of("sync", written, e);
    }
  }
}
