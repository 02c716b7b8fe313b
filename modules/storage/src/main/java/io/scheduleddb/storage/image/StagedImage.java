package io.scheduleddb.storage.image;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/// A copy of the store in a temporary file. Closing it deletes the file.
public record StagedImage(Path path, LogPosition position) implements StoreImage {
  @Override
  public long size() {
    return path.toFile().length();
  }

  @Override
  public <T> T query(Function<Session, T> queries) {
    try (Session session = Session.reader(path)) {
      return session.use(queries);
    }
  }

  @Override
  public void replace(int number, byte[] page) {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.seek((number - 1L) * page.length);
      file.write(page);
    } catch (IOException e) {
      throw SqliteStorageException.of("write", path, e);
    }
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    Files.copy(path, out);
  }

  @Override
  public void close() {
    path.toFile().delete();
  }
}
