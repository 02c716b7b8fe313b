package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {
  @ParameterizedTest
  @CsvSource({
    "PT0S, 0 seconds, 0 seconds",
    "PT0.25S, 250 milliseconds, 250 milliseconds",
    "PT1M48.979S, 1 minute 48 seconds 979 milliseconds, 1 minute 49 seconds",
    "PT721H, 30 days 1 hour, 30 days 1 hour"
  })
  void aDurationIsWrittenInWords(Duration duration, String exact, String rounded) {
    assertEquals(exact, DurationText.of(duration));
    assertEquals(rounded, DurationText.rounded(duration));
  }

  @Test
  void aPeriodOfOneUnitHasNoNumber() {
    assertEquals("per minute", DurationText.per(Duration.ofMinutes(1)));
    assertEquals("per 1 minute 30 seconds", DurationText.per(Duration.ofSeconds(90)));
  }

  @Test
  void onlyTheLimitsInAStoredTextAreChanged() {
    assertEquals(
        "older than misfire_max_age 2 minutes 30 seconds in queue PT1H",
        DurationText.inStored("older than misfire_max_age PT2M30S in queue PT1H"));
  }
}
