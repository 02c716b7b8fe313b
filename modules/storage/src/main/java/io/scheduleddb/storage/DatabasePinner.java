package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.SharedLock;
import io.scheduleddb.storage.sqlite.WalCheckpointer;
import io.scheduleddb.storage.table.MetaTable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Begins the read transaction of a [PinnedImage] at a moment when the database file holds every
/// commit.
final class DatabasePinner {
  private DatabasePinner() {}

  /// Returns null if an older read keeps the write-ahead log from being checkpointed.
  ///
  /// @param writes taken alone for the last few pages of the checkpoint
  /// @param released called when the image is closed
  static @Nullable PinnedImage tryPin(OpenDatabase database, SharedLock writes, Runnable released) {
    LongReads.LongRead read = database.ownReader();
    PinnedImage image = null;
    try {
      read.use(session -> {
        session.moveGrownLog(WalCheckpointer.SHORT);
        return true;
      });
      AtomicBoolean begun = new AtomicBoolean();
      // The first query begins the transaction.
      writes.alone(() ->
          begun.set(
              read.use(session -> session.moveWholeLog() && MetaTable.position(session) != null)));
      image =
          begun.get() ? new PinnedImage(database.pages(), database.log(), read, released) : null;
      return image;
    } finally {
      if (image == null) {
        read.close();
      }
    }
  }
}
