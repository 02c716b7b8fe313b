package io.scheduleddb.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageLimitTest {
  @Test
  void isAPartOfTheDiskOrASize() {
    assertEquals(new StorageLimit(1, 0, false), StorageLimit.parse("1%"));
    assertEquals(new StorageLimit(99, 0, false), StorageLimit.parse("99 %"));
    assertEquals(new StorageLimit(0, 3L << 20, false), StorageLimit.parse("3MB"));
    assertEquals(new StorageLimit(0, 20L << 30, false), StorageLimit.parse("20 GB"));
    assertEquals(new StorageLimit(0, 8_388_607L << 40, false), StorageLimit.parse("8388607TB"));
  }

  /// The last values overflow a `long` byte count.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0%",
        "100%",
        "-1%",
        "5",
        "5KB",
        "0GB",
        "8388608TB",
        "16777217TB",
        "999999999TB"
      })
  void rejectsInvalidValues(String text) {
    assertNull(StorageLimit.parse(text));
  }

  @Test
  void isExceededOnceItIsReached() {
    String setting = " (QUEUE_STORAGE_LIMIT, which also counts the files of other programs)";
    StorageLimit part = new StorageLimit(80, 0, false);
    assertNull(part.usage(10_000, 7_999, 0).excess());
    assertEquals(
        "limit: 80 % of the disk, current: 80 %" + setting, part.usage(10_000, 8_000, 0).excess());
    StorageLimit size = new StorageLimit(0, 2 << 20, false);
    assertNull(size.usage(10 << 20, (2 << 20) - 1, 0).excess());
    assertEquals(
        "limit: 2 MB on the disk, current: 3 MB" + setting,
        size.usage(10 << 20, 3 << 20, 0).excess());
  }

  @Test
  void isAtMostTheSizeOfTheDisk() {
    assertEquals(8_000, new StorageLimit(80, 0, false).usage(10_000, 0, 0).limitBytes());
    assertEquals(1 << 20, new StorageLimit(0, 1 << 20, false).usage(4 << 20, 0, 0).limitBytes());
    assertEquals(
        4 << 20,
        new StorageLimit(0, 8 << 20, false).usage(4 << 20, 0, 0).limitBytes(),
        "never reached");
  }

  @Test
  void theErrorListsTheAllowedValues() {
    SettingSource settings =
        new SettingSource(List.of(), Map.of("QUEUE_STORAGE_LIMIT", "16777217TB"));
    InvalidSettingException refused =
        assertThrows(InvalidSettingException.class, () -> Configuration.of(settings));
    assertTrue(String.valueOf(refused.getMessage()).contains("at most 8388607TB"));
  }
}
