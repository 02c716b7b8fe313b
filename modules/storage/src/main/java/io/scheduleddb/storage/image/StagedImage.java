package io.scheduleddb.storage.image;

import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A copy of the store in a temporary file. Closing it deletes the file.
public record StagedImage(Path file, LogPosition position) implements StoreImage {
  @Override
  public long size() {
    return file.toFile().length();
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    Files.copy(file, out);
  }

  @Override
  public void close() {
    file.toFile().delete();
  }
}
