package io.scheduleddb.storage.image;

import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/// Reads pages of the live database file directly. Thread-safe.
///
/// Closing any descriptor of a file releases all POSIX locks that the process holds on it,
/// including SQLite's. This descriptor therefore stays open until the last session is closed. This
/// class doesn't use a `FileChannel`, because an interrupt would close the channel and its
/// descriptor.
public final class PageFile implements AutoCloseable {
  private final Path path;
  private final RandomAccessFile file;

  public PageFile(Path path) {
    this.path = path;
    try {
      file = new RandomAccessFile(path.toFile(), "r");
    } catch (IOException e) {
      throw SqliteStorageException.of("open", path, e);
    }
  }

  public Path path() {
    return path;
  }

  /// Fills `page`, whose length is the page size. Page numbers start at 1.
  synchronized void read(int number, byte[] page) throws IOException {
    file.seek((number - 1L) * page.length);
    file.readFully(page);
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw SqliteStorageException.of("close", path, e);
    }
  }
}
