package io.scheduleddb.web.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the time formats that libraries in other languages produce.
class TimeParserTest {
  private static final Instant TEN = Instant.parse("2027-01-01T10:00:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-01T10:00Z",
        "2027-01-01T11:00+01:00",
        "2027-01-01T11:00:00+0100",
        "2027-01-01T11:00:00.000+01",
        "2027-01-01T10:00:00,000Z",
        "2027-01-01T10:00:00.0000000Z",
        "2027-01-01 10:00:00+00:00",
        "2027-01-01 10:00:00 +0000",
        "2027-01-01 10:00:00 +0000 UTC",
        "2027-01-01 10:00:00 UTC",
        "2027/01/01 10:00:00Z",
        "2027-01-01T10:00Z[UTC]",
        "2027-01-01T11:00+01:00[Europe/Berlin]",
        "2027-01-01T11:00[Europe/Berlin]",
        "20270101T100000Z",
        " 2027-01-01t10:00:00z\n",
        "Fri, 01 Jan 2027 10:00:00 GMT",
        "Fri Jan 01 2027 11:00:00 GMT+0100 (Central European Standard Time)",
        "/Date(1798797600000)/",
        "/Date(1798797600000+0100)/",
        "1798797600",
        "1798797600.000"
      })
  void areInstants(String text) {
    assertEquals(TEN, TimeParser.instant(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-01-01T11:00", "2027-01-01 11:00:00.000", "20270101T110000"})
  void areLocalWithoutAnOffset(String text) {
    assertEquals(TEN, TimeParser.time(text).in(ZoneId.of("Europe/Berlin")));
    assertThrows(InvalidFieldException.class, () -> TimeParser.instant(text));
  }

  /// An abbreviation after an offset is ignored. On its own it is rejected, because the time would
  /// be read in the wrong zone.
  @Test
  void zoneAbbreviationsAreNotOffsets() {
    assertThrows(InvalidFieldException.class, () -> TimeParser.time("2027-01-01 10:00 PST"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2027-02-30T10:00Z | valid date and time: Invalid date 'FEBRUARY 30'",
        "2027-01-01T24:00Z | valid date and time: Invalid value for HourOfDay (valid values 0 - 23): 24",
        "2027-01-01T11:00+02:00[Europe/Berlin] | offset +02:00",
        "2027-01-01T11:00[CST] | abbreviations are ambiguous",
        "01/02/2027 10:00 | RFC 3339",
        "2027-1-1T10:00Z | RFC 3339",
        "1798797600000 | milliseconds since 1970; in seconds, it is 1798797600",
        "1798797600123456 | microseconds since 1970; in seconds, it is 1798797600.123456",
        "20270101 | could be a date",
        "0001-01-01T00:00:00Z | 1970 to 9999"
      })
  void areRefusedWithTheReason(String text, String reason) {
    InvalidFieldException bad =
        assertThrows(InvalidFieldException.class, () -> TimeParser.instant(text));
    assertTrue(String.valueOf(bad.getMessage()).contains(reason), bad.getMessage());
  }
}
