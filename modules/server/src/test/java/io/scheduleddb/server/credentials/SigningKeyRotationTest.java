package io.scheduleddb.server.credentials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SigningKeyRotationTest {
  private static final Instant START = Instant.parse("2026-05-04T08:00:00Z");

  private final SigningKeyRotation rotation = new SigningKeyRotation(START);

  private String signerAt(int hour, String... ids) {
    List<String> ordered = rotation.order(List.of(ids), START.plus(Duration.ofHours(hour)));
    assertEquals(ids.length, ordered.size());
    return ordered.getFirst();
  }

  @Test
  void aNewKeySignsTokensADayAfterItWasPublished() {
    assertEquals("old", signerAt(100, "old"));
    assertEquals("old", signerAt(101, "new", "old"));
    assertEquals("old", signerAt(124, "new", "old"));
    assertEquals("new", signerAt(125, "new", "old"));
  }

  @Test
  void anAppendedKeyDoesNotTakeOver() {
    assertEquals("old", signerAt(0, "old"));
    assertEquals("old", signerAt(1, "old", "new"));
    assertEquals("old", signerAt(100, "old", "new"));
  }

  @Test
  void aRestartDuringTheRotationKeepsTheOldKey() {
    assertEquals("old", signerAt(1, "new", "old"));
    assertEquals("new", signerAt(24, "new", "old"));
  }

  @Test
  void removingTheOldKeySwitchesAtOnce() {
    assertEquals("old", signerAt(100, "old"));
    assertEquals("new", signerAt(101, "new"));
  }
}
