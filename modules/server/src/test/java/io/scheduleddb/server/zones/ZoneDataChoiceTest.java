package io.scheduleddb.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ZoneData;
import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `TIME_ZONE_DATA`.
class ZoneDataChoiceTest {
  @TempDir private Path folder;

  private static ZoneDatabase chosen(Path path) {
    return ZoneDataChoice.of(List.of(), Map.of("TIME_ZONE_DATA", path.toString())).replacement();
  }

  private static void assertRejected(Path path, String reason) {
    String message = assertThrows(InvalidSettingException.class, () -> chosen(path)).getMessage();
    assertTrue(message.startsWith("TIME_ZONE_DATA (--time-zone-data): \"" + path), message);
    assertTrue(message.contains(reason), message);
  }

  @Test
  void newerDataReplacesZonesAndTheirAliasesAndKeepsTheRest() throws IOException {
    ZoneDatabase database = chosen(ZoneFiles.zoneinfo(folder, "2999a-dirty"));
    assertEquals("2999a", database.version());
    for (String name : List.of("America/New_York", "US/Eastern", "US/Michigan")) {
      assertEquals(
          ZoneOffset.ofHours(-4),
          database.rules(name).getOffset(Instant.parse("2031-01-01T00:00:00Z")));
    }
    assertEquals(ZoneId.of("EST5EDT").getRules(), database.rules("EST5EDT"));
    assertEquals(ZoneId.getAvailableZoneIds(), database.names());
  }

  @Test
  void olderDataIsNotUsed() throws IOException {
    assertNull(chosen(ZoneFiles.zoneinfo(folder, "2019c")));
  }

  @Test
  void theLastFlagOverridesTheVariable() throws IOException {
    String path = ZoneFiles.zoneinfo(folder, "2999a").toString();
    List<String> flags = List.of("--time-zone-data=/missing", "--time-zone-data", path);
    assertEquals(
        "2999a",
        ZoneDataChoice.of(flags, Map.of("TIME_ZONE_DATA", "/missing")).replacement().version());
  }

  @Test
  void aRewrittenTzdbFileHasTheRulesOfTheJdk() throws IOException {
    Path copy = folder.resolve("tzdb.dat");
    ZoneDatabase written = new ZoneDatabase(ZoneData.VERSION);
    for (String name : ZoneId.getAvailableZoneIds()) {
      written.put(name, ZoneId.of(name).getRules());
    }
    TzdbFile.write(written, copy);
    ZoneDatabase read = chosen(copy);
    for (String name : ZoneId.getAvailableZoneIds()) {
      assertEquals(ZoneId.of(name).getRules(), read.rules(name), name);
    }
  }

  @Test
  void unusableDataIsRejectedWithTheReason() throws IOException {
    assertRejected(folder.resolve("missing"), "it does not exist");
    assertRejected(folder, "it has no tzdata.zi");
    assertRejected(ZoneFiles.zoneinfo(folder, "unknown"), "\"unknown\" is not an IANA release");
    assertRejected(folder.resolve("tzdata.zi"), "it is not a tzdb.dat file");
    Path zone = ZoneFiles.zoneinfo(folder, "2999a").resolve("America/New_York");
    Files.write(zone, Arrays.copyOf(Files.readAllBytes(zone), 60));
    assertRejected(folder, "America/New_York can't be used: it is truncated");
    Files.delete(zone);
    assertRejected(folder, "the file America/New_York is missing");
  }

  @Test
  void aTruncatedTzdbFileIsRejected() throws IOException {
    byte[] whole = Files.readAllBytes(TzdbFile.ofRuntime());
    Random random = new Random(1);
    for (int i = 0; i < 30; i++) {
      byte[] part = Arrays.copyOf(whole, random.nextInt(whole.length * 9 / 10));
      assertRejected(Files.write(folder.resolve("tzdb.dat"), part), "but it is");
    }
  }
}
