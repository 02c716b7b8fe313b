package io.scheduleddb.schedule.icalendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.schedule.ExcludedTimes;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares random calendars with a plain list of their instances.
@Tag("extended")
class RandomCalendarTest {
  private static final int FILES = 200;
  private static final int CORRUPTED = 1_000;

  @Test
  void excludesExactlyItsInstances() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int n = 0; n < FILES; n++) {
      GeneratedCalendar drawn = new GeneratedCalendar(random);
      ExcludedTimes times = Excluded.times(Excluded.read(drawn.file(), null), "Asia/Tokyo");
      for (int i = 0; i < 100; i++) {
        Instant at = drawn.instant();
        assertEquals(
            drawn.excludes(at),
            times.end(at) != null,
            () -> "seed %d: %s in%n%s".formatted(seed, at, drawn.text()));
      }
    }
  }

  /// A corrupted file is either parsed or rejected; it never causes another exception.
  @Test
  void parsesACorruptedFileOrRejectsItWithALineNumber() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int n = 0; n < CORRUPTED; n++) {
      StringBuilder text = new StringBuilder(new GeneratedCalendar(random).text());
      for (int i = random.nextInt(4); i >= 0; i--) {
        int from = random.nextInt(text.length());
        int to = Math.min(text.length(), from + random.nextInt(12));
        String other = text.substring(random.nextInt(text.length())).lines().findFirst().orElse("");
        text.replace(from, to, random.nextBoolean() ? other : "");
      }
      try {
        Excluded.read(text.toString()).exclusions();
      } catch (ProblemException refusal) {
        String detail = refusal.problem().errors().getFirst().detail();
        assertTrue(detail.startsWith("line "), () -> "seed " + seed + ": " + detail);
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ", of\n" + text, e);
      }
    }
  }
}
