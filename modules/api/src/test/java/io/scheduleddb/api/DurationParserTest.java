package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationParserTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PT1H30M | PT1H30M",
        "pt1h30m | PT1H30M",
        "PT1.5H | PT1H30M",
        "P1W2D | PT216H",
        "P1DT1H | PT25H",
        "1h30m | PT1H30M",
        "1h 30m | PT1H30M",
        "1H30M | PT1H30M",
        "1.5h | PT1H30M",
        "90 minutes | PT1H30M",
        "90min | PT1H30M",
        "1 hour, 30 minutes | PT1H30M",
        "1 hour and 30 mins | PT1H30M",
        "2 weeks | PT336H",
        "250 ms | PT0.25S",
        "1m0.5s | PT1M0.5S",
        "01:30:00 | PT1H30M",
        "1.06:00:00 | PT30H",
        "1 day, 6:00:00 | PT30H"
      })
  void parsesUnambiguousDurations(String text, Duration duration) {
    assertEquals(duration, DurationParser.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "90", "5M", "10:30", "1 month", "P1M", "30m1h", "1h,", "-1h", "1,5h", "h", "P"
      })
  void rejectsAmbiguousOrInvalidDurations(String text) {
    assertNull(DurationParser.parse(text));
  }
}
