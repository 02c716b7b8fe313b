package io.scheduleddb.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeyTokenTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static ApiKey key(KeyToken token, Random random) {
    return new ApiKey(
        token.id(),
        "billing",
        Set.of(Scope.READ),
        KeyBinding.NONE,
        List.of(KeySecret.of(token, random)),
        NOW,
        null,
        null);
  }

  @Test
  void roundTripsAndDetectsAChangedCharacter() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < 2_000; i++) {
      KeyToken token = KeyToken.draw(random);
      String text = token.text();
      assertEquals(token, KeyToken.parse(text), "seed " + seed);
      int at = random.nextInt(text.length());
      char other = text.charAt(at) == 'x' ? 'y' : 'x';
      String mistyped = text.substring(0, at) + other + text.substring(at + 1);
      assertNull(KeyToken.parse(mistyped), () -> "seed " + seed + ": " + mistyped);
    }
  }

  @Test
  void showsNoSecret() {
    KeyToken token = KeyToken.draw(new Random(1));
    assertFalse(token.toString().contains(token.secret()));
    assertFalse(key(token, new Random(1)).toString().contains(token.secret()));
  }

  @Test
  void aKeyAcceptsItsOwnTokenUntilItExpires() {
    Random random = new Random(2);
    KeyToken token = KeyToken.draw(random);
    ApiKey key = key(token, random);
    assertTrue(key.accepts(token, NOW));
    assertFalse(key.accepts(KeyToken.draw(token.id(), random), NOW));
    ApiKey brief =
        new ApiKey(
            key.id(),
            key.name(),
            key.scopes(),
            key.binding(),
            key.secrets(),
            NOW,
            NOW.plusSeconds(9),
            null);
    assertTrue(brief.accepts(token, NOW.plusSeconds(8)));
    assertFalse(brief.accepts(token, NOW.plusSeconds(9)));
  }

  @Test
  void aRotationInAnOldLogFormatKeepsOnlyThePreviousToken() {
    Random random = new Random(3);
    KeyToken first = KeyToken.draw(random);
    KeyToken second = KeyToken.draw(first.id(), random);
    KeyToken third = KeyToken.draw(first.id(), random);
    ApiKey once =
        key(first, random).rotatedKeepingOne(KeySecret.of(second, random), NOW.plusSeconds(60));
    assertTrue(once.accepts(first, NOW.plusSeconds(59)) && once.accepts(second, NOW));
    assertFalse(once.accepts(first, NOW.plusSeconds(60)));
    ApiKey twice = once.rotatedKeepingOne(KeySecret.of(third, random), NOW.plusSeconds(60));
    assertFalse(twice.accepts(first, NOW));
    assertTrue(twice.accepts(second, NOW) && twice.accepts(third, NOW));
  }
}
