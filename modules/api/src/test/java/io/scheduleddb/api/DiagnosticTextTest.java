package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DiagnosticTextTest {
  @ParameterizedTest
  @CsvSource({
    "postgres://app:pw@db/shop, postgres://app:***@db/shop",
    "redis://:p@ss@cache:6379, redis://:***@cache:6379",
    "Authorization: Bearer secret, Authorization: Bearer ***",
    "sent bearer eyJ.a-b.c== twice, sent bearer *** twice",
    "a \033[1;31mBearer \033[0msk_1, a Bearer ***"
  })
  void credentialsAndColorsAreRemoved(String text, String clean) {
    assertEquals(clean, DiagnosticText.clean(text));
    assertEquals(clean, DiagnosticText.clean(clean));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://db:80/a@b",
        "ssh://git@host:22",
        "Bearer token expired",
        "no bearer token.",
        "Bearer realm=api"
      })
  void otherTextStays(String text) {
    assertEquals(text, DiagnosticText.clean(text));
  }

  @ParameterizedTest
  @Timeout(60)
  @ValueSource(strings = {"://a:", ":", "bearer ", " ", "\033[1\n"})
  @Tag("extended")
  void megabytesOfNearMatchesAreScanned(String part) {
    String text = "bearer\n://" + part.repeat(500_000);
    assertEquals(text, DiagnosticText.clean(text));
  }
}
