package io.scheduleddb.server.data;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Creates short-lived stores as copies of the first one, because running the schema's scripts
/// takes longer than most tests and simulations. Thread-safe.
public final class EmptyStores {
  private static volatile byte @Nullable [] content;

  private EmptyStores() {}

  /// Opens an empty store, whose file must not exist yet.
  public static SqliteJobStore open(
      StorageOptions options, FailStop failStop, Telemetry.Store telemetry) {
    Path file = options.file();
    byte[] known = content;
    try {
      if (known == null) {
        SqliteJobStore.open(options, failStop, Telemetry.Store.NONE).close();
        content = Files.readAllBytes(file);
      } else {
        Files.createDirectories(file.getParent());
        Files.write(file, known);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(file + " can't be created", e);
    }
    return SqliteJobStore.open(options, failStop, telemetry);
  }
}
