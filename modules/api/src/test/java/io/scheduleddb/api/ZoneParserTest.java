package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneParserTest {
  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, Europe/Berlin",
    "europe/berlin, Europe/Berlin",
    "America/New York, America/New_York",
    "US/Eastern, US/Eastern",
    "EST, -05:00",
    "MST, -07:00",
    "HST, -10:00",
    "ROC, Asia/Taipei",
    "CET, CET",
    "Z, Z",
    "utc, UTC",
    "GMT+2, GMT+02:00",
    "utc+2, UTC+02:00",
    "GMT+5:30, GMT+05:30",
    "+0200, +02:00"
  })
  void findsTheZoneUnderAnIdThatCanBeStored(String text, String id) {
    ZoneId zone = ZoneParser.parse(text);
    assertNotNull(zone);
    assertEquals(id, zone.getId());
    assertEquals(zone, ZoneId.of(id));
    assertEquals(zone.getRules(), ZoneId.of(ZoneParser.name(text, zone)).getRules());
  }

  @ParameterizedTest
  @CsvSource({
    "Mars/Olympus, such as Europe/Berlin",
    "PST, abbreviations are ambiguous",
    "W. Europe Standard Time, Windows"
  })
  void explainsWhyAZoneIsRejected(String text, String why) {
    assertNull(ZoneParser.parse(text));
    assertTrue(ZoneParser.rejectionReason(text).contains(why));
  }
}
