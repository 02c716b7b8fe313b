package io.scheduleddb.scheduler;

import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Opens the SQLite stores of tests. A new store starts as a copy of the first one, because running
/// the schema's scripts takes longer than most tests.
final class TestStores {
  private static volatile byte @Nullable [] emptyStore;

  private TestStores() {}

  static SqliteJobStore open(Path file) {
    if (Files.notExists(file)) {
      create(file);
    }
    return openAsItIs(file);
  }

  private static void create(Path file) {
    try {
      byte[] empty = emptyStore;
      if (empty == null) {
        openAsItIs(file).close();
        emptyStore = Files.readAllBytes(file);
      } else {
        Files.createDirectories(file.getParent());
        Files.write(file, empty);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SqliteJobStore openAsItIs(Path file) {
    return SqliteJobStore.open(
        StorageOptions.of(file),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        },
        Telemetry.Store.NONE);
  }
}
