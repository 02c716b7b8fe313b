package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Checks the first 100 bytes of a SQLite database (sqlite.org/fileformat.html, 1.3). This runs
/// before SQLite opens an external file, to produce a clear error message.
final class FileHeader {
  private static final byte[] MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
  private static final int BYTES = 100;
  private static final int PAGE_SIZE = 16;
  private static final int PAGES = 28;

  private FileHeader() {}

  /// Rejects a file that isn't a database, or whose length differs from the one in its header.
  static void require(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      ByteBuffer header = ByteBuffer.wrap(in.readNBytes(BYTES));
      if (header.limit() < BYTES || !header.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))) {
        throw SqliteStorageException.unsuitable(file, "isn't a SQLite database");
      }
      int size = Short.toUnsignedInt(header.getShort(PAGE_SIZE));
      // A page size of 65536 doesn't fit in the field and is stored as 1.
      long expected = Integer.toUnsignedLong(header.getInt(PAGES)) * (size == 1 ? 65_536 : size);
      long actual = Files.size(file);
      if (expected != actual) {
        throw SqliteStorageException.unsuitable(
            file, "has the wrong size: %d bytes, expected %d".formatted(actual, expected));
      }
    } catch (NoSuchFileException e) {
      throw SqliteStorageException.unsuitable(file, "doesn't exist");
    } catch (IOException e) {
      throw SqliteStorageException.of("open", file, e);
    }
  }
}
