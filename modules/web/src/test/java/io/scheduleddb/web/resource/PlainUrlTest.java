package io.scheduleddb.web.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.web.json.InvalidFieldException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The fast path for plain URLs gives the same results as `java.net.URI`.
@Tag("extended")
class PlainUrlTest {
  private static final long SEED = 20_261_224;

  private static final List<String> PIECES =
      List.of(
          "http://",
          "https://",
          "HTTP://",
          "http:",
          "//",
          "h",
          "api.example.com",
          "a..b",
          "-a",
          "127.0.0.1",
          "127.1",
          "256.1.1.1",
          "0x7f",
          "my_service",
          ":",
          ":8080",
          ":99999999999",
          ":0",
          "/",
          "/hooks/1",
          "?",
          "?a=b&c=d+e",
          "@",
          "user@",
          "#",
          "#top",
          "%",
          "%20",
          "[::1]",
          "]",
          "~",
          ",",
          ";",
          "{secret:x}",
          "{",
          " ",
          "ü",
          "!",
          "*",
          "'",
          "\\",
          "|",
          "^",
          "$",
          "(",
          "\"");

  @Test
  void agreesWithTheGeneralParser() {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int i = 0; i < 50_000; i++) {
      StringBuilder text = new StringBuilder(random.nextInt(10) == 0 ? "" : "http://");
      for (int pieces = random.nextInt(6); pieces > 0; pieces--) {
        text.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      String url = text.toString();
      assertEquals(outcome(UrlField::parsed, url), outcome(UrlField::address, url), url);
    }
  }

  private static String outcome(UnaryOperator<String> reader, String url) {
    try {
      return reader.apply(url);
    } catch (InvalidFieldException e) {
      return "refused: " + e.inside();
    }
  }
}
