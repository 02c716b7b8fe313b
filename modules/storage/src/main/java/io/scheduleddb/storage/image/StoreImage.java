package io.scheduleddb.storage.image;

import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.OutputStream;

/// A consistent copy of the store, as the bytes of a SQLite database file.
public sealed interface StoreImage extends AutoCloseable permits StagedImage, PinnedImage {
  LogPosition position();

  /// Returns the number of bytes that [#writeTo] writes.
  long size();

  /// Writes the same bytes on every call. Several threads may call it concurrently.
  void writeTo(OutputStream out) throws IOException;

  @Override
  void close();
}
