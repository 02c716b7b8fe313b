package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.StorageLimit;
import io.scheduleddb.server.data.DiskCapacity.Footprint;
import io.scheduleddb.storage.StoreContents;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCapacityTest {
  @Test
  void isShortOnceTheLimitIsReached(@TempDir Path directory) {
    InstantSource clock = InstantSource.system();
    assertNotNull(
        new DiskCapacity(
                directory,
                new StorageLimit(0, 1),
                clock,
                () -> Footprint.NONE,
                () -> StoreContents.UNKNOWN)
            .shortage());
    assertNull(
        new DiskCapacity(
                directory,
                new StorageLimit(0, Long.MAX_VALUE),
                clock,
                () -> Footprint.NONE,
                () -> StoreContents.UNKNOWN)
            .shortage());
  }

  @Test
  void measuresDiskUsage(@TempDir Path directory) throws IOException {
    DiskCapacity.Look look =
        new DiskCapacity(
                directory,
                new StorageLimit(80, 0),
                InstantSource.system(),
                () -> Footprint.NONE,
                () -> StoreContents.UNKNOWN)
            .look();
    FileStore disk = Files.getFileStore(directory);
    double used = 1 - (double) disk.getUsableSpace() / disk.getTotalSpace();
    assertEquals(used, look.used(), 0.05);
    assertEquals(0.8, look.limit());
  }

  /// Returns a view of the real disk whose limit is what is in use now, times `factor`.
  private static DiskCapacity limited(Path directory, double factor, Footprint footprint)
      throws IOException {
    StorageLimit limit = new StorageLimit(0, (long) (used(directory) * factor));
    return new DiskCapacity(
        directory, limit, InstantSource.system(), () -> footprint, () -> StoreContents.UNKNOWN);
  }

  private static long used(Path directory) throws IOException {
    FileStore disk = Files.getFileStore(directory);
    return disk.getTotalSpace() - disk.getUsableSpace();
  }

  @Test
  void freePagesOfTheStoreCountAsFreeSpace(@TempDir Path directory) throws IOException {
    assertNotNull(limited(directory, 0.8, Footprint.NONE).shortage());
    assertNull(limited(directory, 0.8, new Footprint(0, used(directory) / 2, 0)).shortage());
  }

  @Test
  void onlyLastingDataOfASignificantStoreCausesPressure(@TempDir Path directory)
      throws IOException {
    long half = used(directory) / 2;
    assertTrue(limited(directory, 1, new Footprint(half, 0, 0)).isUnderPressure());
    assertFalse(limited(directory, 1, new Footprint(half, 0, half)).isUnderPressure());
    assertFalse(limited(directory, 1, new Footprint(1_000, 0, 0)).isUnderPressure());
  }

  @Test
  void aShortageNamesWhatTakesTheSpaceAndHowToFreeIt(@TempDir Path directory) {
    StoreContents contents = new StoreContents(0, 1, 30 << 20, 40 << 20, 2);
    String shortage =
        new DiskCapacity(
                directory,
                new StorageLimit(0, 1),
                InstantSource.system(),
                () -> Footprint.NONE,
                () -> contents)
            .shortage();
    assertTrue(
        shortage.matches(
            "limit: .*idempotency keys, 40 MB .*audit records, 30 MB .shorten AUDIT_RETENTION.*"),
        shortage);
  }
}
