package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.storage.SpaceReclaimer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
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
    return DiskWatch.start(directory, new SpaceReclaimer(store, directory.copies()), (_, _) -> {});
  }

  @Test
  void quarantinedDataCountsAsTemporary() throws IOException {
    int bytes = 1 << 20;
    Path kept = Files.createDirectories(path.resolve("quarantine/then"));
    Files.write(kept.resolve("db"), new byte[bytes]);
    try (DataDirectory directory = directory();
        SqliteJobStore store = store(directory);
        DiskWatch watch = watch(directory, store)) {
      assertEquals(bytes, watch.footprint().temporaryBytes());
    }
  }
}
