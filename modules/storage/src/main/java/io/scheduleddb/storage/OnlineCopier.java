package io.scheduleddb.storage;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.MetaTable;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies the database for backups and for other nodes, while the node keeps writing to it.
final class OnlineCopier {
  private OnlineCopier() {}

  /// Writes the current content of `database` to the new file `copy`, syncs it, and returns its log
  /// position.
  ///
  /// `VACUUM INTO` runs in one read transaction, concurrently with the writer. The copy has no free
  /// pages and no write-ahead log.
  static LogPosition copy(OpenDatabase database, Path copy) {
    return DatabaseFiles.deleteOnFailure(
        copy,
        () -> {
          try (LongReads.LongRead read = database.ownCopier()) {
            // If the copy fills the disk, delete it before the read ends. Ending the read runs a
            // checkpoint, which needs disk space.
            DatabaseFiles.deleteOnFailure(
                copy, () -> read.use(session -> session.vacuumInto(copy)));
          }
          DatabaseFiles.sync(copy);
          DatabaseFiles.sync(DatabaseFiles.directory(copy));
          return position(copy);
        });
  }

  /// Like [#copy], but returns null if the disk became full.
  static @Nullable LogPosition tryCopy(OpenDatabase database, Path copy) {
    try {
      return copy(database, copy);
    } catch (SqliteStorageException e) {
      if (e.isFull()) {
        return null;
      }
      throw e;
    }
  }

  private static LogPosition position(Path copy) {
    return DatabaseFiles.inside(
        copy, session -> Objects.requireNonNull(MetaTable.position(session)));
  }
}
