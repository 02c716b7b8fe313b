package io.scheduleddb.server.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.InvalidSettingException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreArgumentsTest {
  private static final Instant NOW = Instant.parse("2030-03-05T14:29:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2030-03-05T14:29Z",
        "2030-03-05 15:29:00 +01:00",
        "2030-03-05 14:29:00.000 UTC",
        "now"
      })
  void acceptsTheUsualFormsOfATime(String text) {
    assertEquals(NOW, RestoreArguments.of(List.of("a.db", "--ran-until", text), NOW).ranUntil());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2030-03-05T14:29", "2030-03-05", "1h", "", "2030-03-05T14:30Z"})
  void rejectsAnAmbiguousOrFutureTime(String text) {
    assertTrue(refusal(".", "--until", text).startsWith("--until: \"" + text + "\" must"));
  }

  @Test
  void onlyAnArchiveCanBeRestoredToATime() {
    assertTrue(refusal("a.db", "--until", "2030-03-05T14:29Z").contains("isn't a directory"));
  }

  private static String refusal(String... words) {
    return assertThrows(
            InvalidSettingException.class, () -> RestoreArguments.of(List.of(words), NOW))
        .getMessage();
  }
}
