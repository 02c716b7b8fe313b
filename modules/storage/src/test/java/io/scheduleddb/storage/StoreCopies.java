package io.scheduleddb.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.store.Snapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Downloads copies of a store in tests.
final class StoreCopies {
  private StoreCopies() {}

  static byte[] bytes(Snapshots.Copy copy) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    copy.writeTo(out);
    assertEquals(copy.size(), out.size());
    return out.toByteArray();
  }

  static Path save(Snapshots.Copy copy, Path file) throws IOException {
    return Files.write(file, bytes(copy));
  }
}
