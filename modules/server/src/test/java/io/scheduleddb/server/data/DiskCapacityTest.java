package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.server.config.StorageLimit;
import io.scheduleddb.server.data.DiskCapacity.Footprint;
import io.scheduleddb.server.data.DiskCapacity.Look;
import io.scheduleddb.server.data.DiskCapacity.Space;
import io.scheduleddb.storage.StoreContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskCapacityTest {
  private static final long MB = 1 << 20;
  private static final long GB = 1 << 30;
  private static final StorageLimit EIGHTY_PERCENT = StorageLimit.parse("80%");

  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private boolean purgesAll;
  private Space space;
  private Footprint footprint;
  private StoreContents contents = StoreContents.UNKNOWN;

  @ParameterizedTest
  @CsvSource({
    // The disk, its free space and the store in MB; whether it is under pressure, and full.
    "20480, 3481, 0, false, false",
    "51200, 5120, 0, false, false",
    "1048576, 153600, 0, false, false",
    "1048576, 153600, 61440, false, false",
    "1048576, 4700, 2048, false, false",
    "1048576, 4500, 2048, true, false",
    "1048576, 3000, 2048, true, true",
    "1048576, 1100, 1, false, false",
    "1048576, 1000, 1, false, true",
    "1048576, 200, 1, false, true",
    "102400, 30000, 72000, true, false",
    "102400, 20000, 82000, true, true",
    "102400, 40000, 62000, false, false",
    "1024, 310, 600, false, false",
    "1024, 300, 600, true, false",
    "1024, 204, 700, true, true",
  })
  void theDefaultLimitNeedsBothAFullDiskAndLittleFreeSpace(
      long total, long free, long store, boolean pressure, boolean full) {
    Look look =
        look(StorageLimit.DEFAULT, total * MB, free * MB, new Footprint(store * MB, 0, 0, 0, 0));
    assertEquals(pressure, look.pressure());
    assertEquals(full, look.shortage() != null, look.shortage());
  }

  @Test
  void anExplicitLimitAppliesHoweverMuchSpaceIsFree() {
    Look look = look(EIGHTY_PERCENT, 1000 * GB, 150 * GB, Footprint.NONE);
    assertTrue(
        look.shortage().startsWith("limit: 80 % of the disk, current: 85 % (QUEUE_STORAGE_LIMIT"));
    assertEquals(0.8, look.limit());
    assertNotNull(look(StorageLimit.parse("20GB"), 1000 * GB, 980 * GB, Footprint.NONE).shortage());
    assertNull(look(StorageLimit.parse("21GB"), 1000 * GB, 980 * GB, Footprint.NONE).shortage());
  }

  @Test
  void onSmallVolumesTheDefaultIsEightyPercent() {
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      long total = random.nextLong(64 * MB, 5 * GB);
      long free = random.nextLong(total);
      long used = total - free;
      var own =
          new Footprint(
              random.nextLong(used), random.nextLong(used) / 4, random.nextLong(used) / 4, 0, 0);
      assertEquals(
          look(EIGHTY_PERCENT, total, free, own), look(StorageLimit.DEFAULT, total, free, own));
    }
  }

  @Test
  void theMetricsAgreeWithTheRefusals() {
    Random random = new Random(2);
    for (int i = 0; i < 1_000; i++) {
      long total = GB << random.nextInt(14);
      long free = 16 * MB + (random.nextLong(total / 2) >> random.nextInt(12));
      long store = random.nextLong(total - free) >> random.nextInt(20);
      Look look = look(StorageLimit.DEFAULT, total, free, new Footprint(store, 0, 0, 0, 0));
      assertEquals(look.shortage() != null, look.used() >= look.limit(), look.toString());
      assertEquals(look.shortage() != null, look.limitUsage() >= 1, look.toString());
    }
  }

  @Test
  void aRefusalOnALargeDiskStatesTheFreeSpaceThatIsRequired() {
    String shortage =
        look(StorageLimit.DEFAULT, 100 * GB, 900 * MB, new Footprint(6 * MB, 0, 0, 0, 0))
            .shortage();
    assertTrue(
        shortage.contains("at least 1030 MB free on the disk, current: 900 MB free"), shortage);
  }

  @Test
  void aBackupMayUseTheSpaceThatIsKeptForACopy() {
    Look look =
        look(StorageLimit.DEFAULT, 1000 * GB, 7 * GB, new Footprint(10 * GB, 0, 10 * GB, 0, 0));
    assertNull(look.shortage());
    assertFalse(look.pressure());
  }

  @Test
  void pressureEndsOnlyWithSomeMoreFreeSpaceThanItBeganWith() {
    DiskCapacity capacity = capacity(StorageLimit.DEFAULT);
    footprint = new Footprint(9 * GB, 0, 0, 0, 0);
    assertFalse(isUnderPressure(capacity, 15_500 * MB));
    assertTrue(isUnderPressure(capacity, 15_000 * MB));
    assertTrue(isUnderPressure(capacity, 16_000 * MB));
    assertFalse(isUnderPressure(capacity, 16_500 * MB));
  }

  @Test
  void freePagesOfTheStoreCountAsFreeSpace() {
    assertNotNull(look(StorageLimit.DEFAULT, GB, 150 * MB, Footprint.NONE).shortage());
    assertNull(
        look(StorageLimit.DEFAULT, GB, 150 * MB, new Footprint(0, 100 * MB, 0, 0, 0)).shortage());
  }

  @Test
  void onlyLastingDataOfASignificantStoreCausesPressure() {
    assertTrue(look(EIGHTY_PERCENT, 10 * GB, GB, new Footprint(4 * GB, 0, 0, 0, 0)).pressure());
    assertFalse(
        look(EIGHTY_PERCENT, 10 * GB, GB, new Footprint(4 * GB, 0, 4 * GB, 0, 0)).pressure());
    assertFalse(look(EIGHTY_PERCENT, 10 * GB, GB, new Footprint(1_000, 0, 0, 0, 0)).pressure());
  }

  @ParameterizedTest
  @CsvSource({
    // The disk, its free space and the reserve in MB; what is given up.
    "1024, 160, 51, nothing",
    "1024, 150, 51, new jobs",
    "1024, 120, 51, output",
    "1024, 80, 51, starts",
    "1024, 50, 51, steps",
    "1024, 25, 51, everything",
    "128, 4, 21, new jobs",
    "102400, 2000, 64, new jobs",
    "102400, 400, 64, starts",
  })
  void workIsGivenUpInStagesAsTheHeadroomShrinks(long total, long free, long reserve, String lost) {
    Look look =
        look(EIGHTY_PERCENT, total * MB, free * MB, new Footprint(0, 0, 0, reserve * MB, 0));
    Headroom left = look.headroom();
    List<Boolean> stages =
        List.of(
            left.isInUse(),
            left.isLow(),
            left.isInUse() && left.bytesForStarts() <= 0,
            String.valueOf(look.shortage()).contains(Capacity.FULL),
            left.isSpent());
    assertEquals(
        lost,
        List.of("nothing", "new jobs", "output", "starts", "steps", "everything")
            .get(stages.lastIndexOf(true) + 1));
  }

  @ParameterizedTest
  @CsvSource({
    // Of 1,024 MB: free, the store, its audit records and unfinished jobs; whether purging helps.
    "250, 1, 0, 0, false",
    "100, 1, 0, 0, false",
    "20, 60, 0, 0, false",
    "100, 60, 0, 0, true",
    "290, 60, 0, 0, true",
    "208, 5, 0, 0, true",
    "202, 5, 0, 0, true",
    "260, 700, 699, 0, false",
    "180, 700, 699, 0, false",
    "50, 700, 699, 0, false",
    "180, 700, 0, 699, false",
    "180, 700, 0, 600, true",
    "50, 700, 0, 699, true",
  })
  void aNearlyFullDiskIsUnderPressureOnlyIfPurgingCanRelieveIt(
      long free, long store, long audit, long unfinished, boolean helps) {
    contents = new StoreContents(unfinished * MB, 0, 0, 0, audit * MB, 0, 0);

    Look look = look(StorageLimit.DEFAULT, GB, free * MB, new Footprint(store * MB, 0, 0, 0, 0));

    assertTrue(look.nearlyFull());
    assertEquals(helps, look.pressure());
  }

  @Test
  void theLogsNeitherMoveTheStagesNorCountAsOtherFiles() {
    Look before = look(EIGHTY_PERCENT, GB, 100 * MB, new Footprint(MB, 0, 0, 0, 0));
    Look after = look(EIGHTY_PERCENT, GB, 85 * MB, new Footprint(MB, 0, 0, 0, 15 * MB));
    assertEquals(before.headroom(), after.headroom());
    assertTrue(after.shortage().contains("files of other programs, 923 MB"), after.shortage());
    Look bloated = look(EIGHTY_PERCENT, GB, 5 * MB, new Footprint(MB, 0, 0, 0, 95 * MB));
    assertTrue(bloated.headroom().isSpent());
  }

  @Test
  void aFileSystemThatReportsNoSizeHasRoom() {
    assertNull(look(StorageLimit.DEFAULT, 0, 0, Footprint.NONE).shortage());
  }

  @Test
  void aShortageNamesWhatTakesTheSpaceAndHowToFreeIt() {
    contents = new StoreContents(0, 0, 0, 1, 30 << 20, 40 << 20, 2);
    String shortage = look(StorageLimit.DEFAULT, GB, 100 * MB, Footprint.NONE).shortage();
    assertTrue(
        shortage.matches(
            "limit: .*idempotency keys, 40 MB .*audit records, 30 MB .shorten AUDIT_RETENTION.*"),
        shortage);
  }

  @Test
  void theAdviceForUnfinishedWorkIsNotToPurgeHistory() {
    contents = new StoreContents(300 << 20, 0, 500 << 20, 0, 0, 0, 0);
    String shortage =
        look(StorageLimit.DEFAULT, GB, 200 * MB, new Footprint(800 * MB, 0, 0, 0, 0)).shortage();
    assertTrue(
        shortage.matches(".*: steps of unfinished .*, 500 MB .*unfinished jobs, 300 MB .*"),
        shortage);
    assertFalse(shortage.contains("HISTORY"), shortage);
  }

  @Test
  void earlyPurgingIsAdvisedOnlyIfItWouldRemoveMore() {
    contents = new StoreContents(0, 1, 0, 1, 0, 0, 0);
    assertTrue(
        look(StorageLimit.DEFAULT, GB, 100 * MB, Footprint.NONE).shortage().contains("EARLY_"));
    purgesAll = true;
    assertFalse(
        look(StorageLimit.DEFAULT, GB, 100 * MB, Footprint.NONE).shortage().contains("EARLY_"));
  }

  @Test
  void measuresTheDiskOfTheDirectory(@TempDir Path directory) throws IOException {
    var capacity =
        new DiskCapacity(
            directory,
            EIGHTY_PERCENT,
            InstantSource.system(),
            () -> Footprint.NONE,
            () -> contents,
            () -> purgesAll);
    assertEquals(
        Files.getFileStore(directory).getTotalSpace() * 0.8, (double) capacity.limitBytes(), GB);
  }

  private boolean isUnderPressure(DiskCapacity capacity, long free) {
    now = now.plusSeconds(1);
    space = new Space(1000 * GB, free);
    return capacity.isUnderPressure();
  }

  private Look look(StorageLimit limit, long total, long free, Footprint own) {
    space = new Space(total, free);
    footprint = own;
    return capacity(limit).look();
  }

  private DiskCapacity capacity(StorageLimit limit) {
    return new DiskCapacity(
        () -> space, limit, () -> now, () -> footprint, () -> contents, () -> purgesAll);
  }
}
