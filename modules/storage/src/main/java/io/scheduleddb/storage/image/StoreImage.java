package io.scheduleddb.storage.image;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.Session;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Function;

/// A consistent copy of the store, as the bytes of a SQLite database file.
public sealed interface StoreImage extends AutoCloseable permits StagedImage, PinnedImage {
  LogPosition position();

  /// Returns the number of bytes that [#writeTo] writes.
  long size();

  /// Returns the file that the image is read from.
  Path path();

  /// Runs queries on exactly the content of this image. One thread at a time.
  <T> T query(Function<Session, T> queries);

  /// Replaces a page in the image, not in the store. Call it before the image is shared.
  void replace(int number, byte[] page);

  /// Writes the same bytes on every call. Several threads may call it concurrently.
  void writeTo(OutputStream out) throws IOException;

  @Override
  void close();
}
