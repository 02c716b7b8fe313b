package io.scheduleddb.scheduler;

import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.store.StoreTemplate;
import java.nio.file.Path;

/// Opens the SQLite stores of tests.
final class TestStores {
  private static final StoreTemplate<SqliteJobStore> TEMPLATE =
      new StoreTemplate<>(TestStores::openAsItIs);

  private TestStores() {}

  static SqliteJobStore open(Path file) {
    return TEMPLATE.open(file);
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
