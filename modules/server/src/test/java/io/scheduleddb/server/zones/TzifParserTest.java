package io.scheduleddb.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// TZif files and their rules for future years.
class TzifParserTest {
  private static final Instant CHANGE = Instant.parse("2030-01-15T00:00:00Z");

  private static ZoneRules rules(int hours, String footer) throws IOException {
    return TzifParser.parse(ZoneFiles.tzif(0, CHANGE, hours, footer));
  }

  private static List<ZoneOffsetTransition> changes(ZoneRules rules, Instant from, int count) {
    return Stream.iterate(
            rules.nextTransition(from), each -> rules.nextTransition(each.getInstant()))
        .limit(count)
        .toList();
  }

  @Test
  @Tag("extended")
  void readsTheZonesOfThisMachineAsTheJdkHasThem() throws IOException {
    Path system = Path.of("/usr/share/zoneinfo");
    assumeTrue(Files.exists(system.resolve("tzdata.zi")), "tzdata is not installed");
    ZoneDatabase database = ZoneinfoDirectory.read(system);
    // These changes are in the past, so the two versions of the data agree on them.
    Instant from = Instant.parse("2008-01-01T00:00:00Z");
    for (String name :
        List.of("Europe/Dublin", "Australia/Lord_Howe", "US/Eastern", "Chile/Continental")) {
      assertEquals(
          changes(ZoneId.of(name).getRules(), from, 25), changes(database.rules(name), from, 25));
    }
  }

  @Test
  void readsTheUnusualRulesOfRealZones() throws IOException {
    Map<String, String> firstChangeIn2040 =
        Map.of(
            "IST-1GMT0,M10.5.0,M3.5.0/1", "2040-03-25T01:00:00Z",
            "<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "2040-03-25T01:00:00Z",
            "IST-2IDT,M3.4.4/26,M10.5.0", "2040-03-23T00:00:00Z",
            "<+1245>-12:45<+1345>,M9.5.0/2:45,M4.1.0/3:45", "2040-03-31T14:00:00Z",
            "<+0330>-3:30<+0430>,J79/24,J263/24", "2040-03-20T20:30:00Z");
    for (Map.Entry<String, String> each : firstChangeIn2040.entrySet()) {
      assertEquals(
          Instant.parse(each.getValue()),
          rules(0, each.getKey())
              .nextTransition(Instant.parse("2040-01-01T00:00:00Z"))
              .getInstant(),
          each.getKey());
    }
  }

  @Test
  void permanentOffsetsHaveNoLaterChange() throws IOException {
    for (String footer : List.of("", "<-04>4", "EST5EDT,0/0,J365/25")) {
      assertNull(rules(-4, footer).nextTransition(CHANGE), footer);
    }
  }

  @Test
  void theYearlyRulesStartAfterAChangeThatKeepsTheOffset() throws IOException {
    assertEquals(
        Instant.parse("2030-03-31T01:00:00Z"),
        rules(0, "GMT0BST,M3.5.0/1,M10.5.0").nextTransition(Instant.EPOCH).getInstant());
  }

  @Test
  void randomRulesMatchTheirDefinition() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      int month = random.nextInt(2, 7);
      int week = random.nextInt(1, 6);
      int weekday = random.nextInt(7);
      // Rules that cross the end of February are rejected.
      int hours = random.nextInt(month == 3 && week == 1 ? 0 : -100, month == 2 ? 24 : 100);
      String footer = "AAA0BBB,M%d.%d.%d/%d,M10.1.0".formatted(month, week, weekday, hours);
      LocalDate first = LocalDate.of(random.nextInt(2031, 2500), month, 1);
      LocalDate day =
          first.with(
              TemporalAdjusters.dayOfWeekInMonth(
                  week == 5 ? -1 : week, DayOfWeek.SUNDAY.plus(weekday)));
      Instant newYear = first.withMonth(1).atStartOfDay().toInstant(ZoneOffset.UTC);
      assertEquals(
          day.atStartOfDay().plusHours(hours).toInstant(ZoneOffset.UTC),
          rules(0, footer).nextTransition(newYear).getInstant(),
          footer);
    }
  }

  @Test
  void aDamagedFileCausesOnlyAnIoException() throws IOException {
    byte[] whole = ZoneFiles.tzif(0, CHANGE, 1, "CET-1CEST,M3.5.0,M10.5.0/3");
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThrows(IOException.class, () -> TzifParser.parse(part));
    }
    Random random = new Random(1);
    int rejected = 0;
    for (int i = 0; i < 5_000; i++) {
      byte[] damaged = whole.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try {
        var _ = TzifParser.parse(damaged);
      } catch (IOException e) {
        rejected++;
      }
    }
    assertTrue(rejected > 1_000, rejected + " were rejected");
  }
}
