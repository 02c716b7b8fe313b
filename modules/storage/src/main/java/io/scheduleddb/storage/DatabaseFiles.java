package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.IntegrityCheck;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/// What is done with whole files of a database that nobody writes to: checks, and taking the place
/// of others.
final class DatabaseFiles {
  private DatabaseFiles() {}

  /// Does what makes `file` usable; the file is removed when that fails.
  static <T> T wholeOrGone(Path file, Supplier<T> work) {
    boolean whole = false;
    try {
      T result = work.get();
      whole = true;
      return result;
    } finally {
      if (!whole) {
        file.toFile().delete();
      }
    }
  }

  /// Refuses what isn't a sound store of this version or an earlier one; changes nothing. Returns
  /// the version of its schema.
  static int check(Path file) {
    return inside(
        file,
        session -> {
          new Schema(file, session).requireStore();
          requireSound(file, session);
          return Schema.version(session);
        });
  }

  /// Verifies every page and every row checksum of a copy. A finding is reported as an unsuitable
  /// file, not as corruption: it says nothing about the store of the node that received the copy.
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

  /// What `look` finds in a file that nothing is to be changed in.
  static <T> T inside(Path file, Function<Session, T> look) {
    if (!Files.isRegularFile(file)) {
      throw SqliteStorageException.unsuitable(file, "is no file");
    }
    try (Session opened = Session.reader(file)) {
      return opened.use(session -> {
        session.run("PRAGMA query_only = ON");
        return look.apply(session);
      });
    }
  }

  /// Puts `copy`, which is on the disk, in the place of `file`: after a crash it is the one or the
  /// other.
  static void moveInto(Path copy, Path file) {
    try {
      sync(directory(file));
      Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
      sync(directory(file));
    } catch (IOException e) {
      throw SqliteStorageException.of("take the place of", file, e);
    }
  }

  static Path directory(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  /// Makes a file, or what is in a directory, durable.
  static void sync(Path written) {
    boolean directory = Files.isDirectory(written);
    try (FileChannel channel =
        FileChannel.open(written, directory ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
      channel.force(true);
    } catch (IOException e) {
      throw SqliteStorageException.of("sync", written, e);
    }
  }
}
