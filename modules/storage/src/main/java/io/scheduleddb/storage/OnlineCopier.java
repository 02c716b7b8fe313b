package io.scheduleddb.storage;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.MetaTable;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies the database while the node goes on writing to it: for backups and for other nodes.
final class OnlineCopier {
  private OnlineCopier() {}

  /// Writes what `database` holds now to the new file `copy`, and syncs it; returns its position.
  ///
  /// SQLite does it in one read transaction (`VACUUM INTO`), beside the writer. The copy is dense,
  /// and has no log of its own.
  static LogPosition copy(OpenDatabase database, Path copy) {
    return DatabaseFiles.wholeOrGone(
        copy,
        () -> {
          try (LongReads.LongRead read = database.ownCopier()) {
            // A disk that the copy has filled has room again for what the end of the read writes.
            DatabaseFiles.wholeOrGone(copy, () -> read.use(session -> session.vacuumInto(copy)));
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
