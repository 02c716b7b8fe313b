package io.scheduleddb.storage;

import io.scheduleddb.storage.image.PinnedImage;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.SharedLock;
import io.scheduleddb.storage.sqlite.WalCheckpointer;
import io.scheduleddb.storage.table.MetaTable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Begins the read transaction of a [PinnedImage] at a moment when every commit has been
/// checkpointed into the database file.
final class DatabasePinner {
  private DatabasePinner() {}

  /// Returns the image, or null if an older read keeps the write-ahead log from being checkpointed.
  ///
  /// @param writes the write lock, which is held exclusively while the last few pages are
  ///   checkpointed
  /// @param onClose called when the image is closed
  static @Nullable PinnedImage tryPin(OpenDatabase database, SharedLock writes, Runnable onClose) {
    LongReads.LongRead read = database.ownReader();
    PinnedImage image = null;
    try {
      read.use(session -> {
        session.checkpointUntilBelow(WalCheckpointer.SHORT);
        return true;
      });
      AtomicBoolean begun = new AtomicBoolean();
      // The first query begins the transaction.
      writes.alone(() ->
          begun.set(
              read.use(
                  session -> session.tryCheckpointAll() && MetaTable.position(session) != null)));
      image = begun.get() ? new PinnedImage(database.pages(), database.log(), read, onClose) : null;
      return image;
    } finally {
      if (image == null) {
        read.close();
      }
    }
  }
}
