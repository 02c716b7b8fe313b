package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JsonBufferTest {
  private static final String AWKWARD = "\"\\\n\u0001\u007f\u0085\u2028\ud800é";

  @Test
  void encodesEveryCharacterAsTheJdkDoes() {
    int[] all =
        IntStream.rangeClosed(' ', Character.MAX_CODE_POINT)
            .filter(c -> c != '"' && c != '\\' && Character.getType(c) != Character.SURROGATE)
            .toArray();
    String text = new String(all, 0, all.length);
    assertArrayEquals(
        ('"' + text + '"').getBytes(StandardCharsets.UTF_8), new JsonBuffer().text(text).toBytes());
  }

  @Test
  void escapesOnlyWhatJsonRequires() {
    String json = new JsonBuffer().text(AWKWARD).toString();
    assertEquals("\"\\\"\\\\\\u000a\\u0001\u007f\u0085\u2028\\ud800é\"", json);
    assertEquals(AWKWARD, LenientJsonScanner.unquote(json));
  }

  @Test
  void printableTextHasNoControlCharactersOrLineSeparators() {
    assertEquals(
        "\"\\\"\\\\\\n\\u0001\\u007f\\u0085\\u2028\ufffdé\"",
        JsonBuffer.printable().text(AWKWARD).toString());
  }
}
