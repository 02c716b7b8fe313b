package io.scheduleddb.web.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Rfc3339ParserTest {
  private static final long SEED = 20_261_224;
  private static final String CHARACTERS = "0123456789-+:.TZtz ,/";

  @Test
  void parsesTheCommonFormat() {
    Instant ten = Instant.parse("2026-12-31T10:00:00Z");
    assertEquals(ten, Rfc3339Parser.parse("2026-12-31T10:00:00Z"));
    assertEquals(ten, Rfc3339Parser.parse("2026-12-31T11:30:00.000+01:30"));
    assertEquals(ten.plusNanos(120_000_000), Rfc3339Parser.parse("2026-12-31T05:00:00.12-05:00"));
    assertEquals(ten.plusNanos(123_456_789), Rfc3339Parser.parse("2026-12-31T10:00:00.123456789Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-12-31",
        "2026-12-31T10:00Z",
        "2026-12-31T10:00:00",
        "2026-12-31T10:00:00.Z",
        "2026-12-31T10:00:00.1234567891Z",
        "2026-12-31T10:00:00+0100",
        "2026-02-29T10:00:00Z",
        "2026-12-31T24:00:00Z",
        "1969-12-31T23:59:59Z"
      })
  void leavesOtherFormatsToTheGeneralParser(String text) {
    assertNull(Rfc3339Parser.parse(text));
  }

  /// Uses valid date-times, most of them with a few random mutations.
  @Test
  @Tag("extended")
  void agreesWithTheGeneralParser() {
    SplittableRandom random = new SplittableRandom(SEED);
    int read = 0;
    for (int i = 0; i < 100_000; i++) {
      String text = text(random);
      Instant instant = Rfc3339Parser.parse(text);
      if (instant != null) {
        read++;
        assertEquals(new TimeValue.Exact(instant), DateTimeParser.parse(text), text);
      }
    }
    assertTrue(read > 30_000, "only " + read + " were read");
  }

  private static String text(SplittableRandom random) {
    Instant instant =
        Instant.ofEpochSecond(random.nextLong(253_402_300_800L), random.nextInt(1_000_000_000));
    String seconds = instant.toString().substring(0, 19);
    int digits = random.nextInt(10);
    String fraction =
        digits == 0 ? "" : "." + "%09d".formatted(instant.getNano()).substring(9 - digits);
    String offset =
        "%s%02d:%02d"
            .formatted(random.nextBoolean() ? "+" : "-", random.nextInt(20), random.nextInt(61));
    StringBuilder text =
        new StringBuilder(seconds + fraction + (random.nextBoolean() ? "Z" : offset));
    for (int changes = random.nextInt(3); changes > 0; changes--) {
      char other = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
      text.setCharAt(random.nextInt(text.length()), other);
    }
    return text.toString();
  }
}
