package io.scheduleddb.server.integrity;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.DiskWatch;
import io.scheduleddb.storage.SpaceReclaimer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupDamageTest {
  /// The position of the number of free pages in SQLite's file header.
  private static final int FREE_PAGES_OFFSET = 36;

  @TempDir Path path;

  private DataDirectory directory() {
    Map<String, String> environment = Map.of("DATA_DIR", path.toString(), "NODE_ID", "n1");
    return DataDirectory.open(Configuration.of(new SettingSource(List.of(), environment)));
  }

  private static SqliteJobStore store(DataDirectory directory) {
    return SqliteJobStore.open(
        StorageOptions.of(directory.database()), (_, _) -> {}, Telemetry.Store.NONE);
  }

  private static DiskWatch watch(DataDirectory directory, SqliteJobStore store) {
    return DiskWatch.start(
        directory,
        new SpaceReclaimer(store, directory.copies()),
        new DamageRecorder(directory.quarantine(), (_, _) -> {}));
  }

  @Test
  void damageThatCompactionFindsAtStartupIsRecorded() throws IOException {
    try (DataDirectory directory = directory()) {
      store(directory).close();
      try (RandomAccessFile file = new RandomAccessFile(directory.database().toFile(), "rw")) {
        file.seek(FREE_PAGES_OFFSET);
        file.writeInt(1 << 16);
      }
      try (SqliteJobStore store = store(directory)) {
        assertThrows(StorageException.class, () -> watch(directory, store));
      }
      assertTrue(directory.quarantine().isDamaged());
    }
  }
}
