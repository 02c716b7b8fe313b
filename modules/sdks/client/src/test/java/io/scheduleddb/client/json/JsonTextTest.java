package io.scheduleddb.client.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {
  private static final int VALUES = 3000;
  private static final String SPECIAL = "{}[]\",:\\-.e01n \u0001";

  /** A round trip preserves every digit, regardless of whitespace. */
  @Test
  void readsWhatItWrites() {
    long seed = Long.getLong("seed", 20260601);
    Random random = new Random(seed);
    for (int i = 0; i < VALUES; i++) {
      Object value = value(random, 4);
      String text = JsonWriter.write(value);
      assertEquals(value, JsonReader.read(text), () -> "-Dseed=" + seed + ": " + text);
      assertEquals(value, JsonReader.read(" \n" + text + "\t\r"), () -> "-Dseed=" + seed);
    }
  }

  /** Text with one changed character either parses or is rejected with a position. */
  @Test
  void parsesOrReportsThePosition() {
    long seed = Long.getLong("seed", 20260602);
    Random random = new Random(seed);
    int refused = 0;
    for (int i = 0; i < VALUES; i++) {
      StringBuilder text = new StringBuilder(JsonWriter.write(value(random, 4)));
      text.setCharAt(
          random.nextInt(text.length()), SPECIAL.charAt(random.nextInt(SPECIAL.length())));
      try {
        JsonReader.read(text.toString());
      } catch (IllegalArgumentException e) {
        refused++;
        assertTrue(
            e.getMessage().startsWith("invalid JSON at character "),
            () -> "-Dseed=" + seed + ": " + e);
      }
    }
    assertTrue(refused > VALUES / 4, "refused: " + refused);
  }

  private static Object value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 7 : 9)) {
      case 0 -> null;
      case 1 -> random.nextBoolean();
      case 2 -> random.nextLong();
      case 3 -> (long) random.nextInt(20) - 10;
      case 4 -> new BigDecimal(new BigInteger(80, random), random.nextInt(30) + 1);
      case 5 -> BigInteger.ONE.shiftLeft(64 + random.nextInt(200)).negate();
      case 6 -> string(random);
      case 7 -> {
        List<Object> items = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          items.add(value(random, depth - 1));
        }
        yield items;
      }
      default -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
          fields.put(string(random), value(random, depth - 1));
        }
        yield fields;
      }
    };
  }

  /** Generates a string with control characters, quotes and unpaired surrogates. */
  private static String string(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(8); i > 0; i--) {
      text.append((char) (random.nextBoolean() ? random.nextInt(128) : random.nextInt(0x10000)));
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "[1",
        "[1,]",
        "{\"a\":1,}",
        "{a:1}",
        "{\"a\" 1}",
        "{\"a\":1 \"b\":2}",
        "01",
        "-",
        "1.",
        ".5",
        "+1",
        "1e",
        "0x1",
        "NaN",
        "tru",
        "nulls",
        "'a'",
        "\"a",
        "\"\\x\"",
        "\"\\u12g4\"",
        "\"\t\"",
        "1 2",
        "// a\n1",
        "{\"a\":1,\"a\":2}",
        "\uFEFF1"
      })
  void rejectsInvalidJson(String text) {
    assertThrows(IllegalArgumentException.class, () -> JsonReader.read(text));
  }

  @Test
  void readsEscapes() {
    assertEquals(
        "\"\\/\b\f\n\r\tä😀",
        JsonReader.read("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00E4\\ud83d\\uDE00\""));
  }

  @Test
  void refusesWhatIsTooDeep() {
    int most = JsonReader.MAX_DEPTH;
    assertTrue(JsonReader.read("[".repeat(most) + "]".repeat(most)) instanceof List);
    String deep = "[".repeat(100_000);
    assertThrows(IllegalArgumentException.class, () -> JsonReader.read(deep));
  }

  /** The server stores such numbers, and one of them must not make a whole response unreadable. */
  @Test
  void keepsOversizedNumbersAsTextWithoutConvertingThem() {
    String digits = "9".repeat(JsonReader.MAX_NUMBER);
    assertEquals(new BigInteger(digits), JsonReader.read(digits));
    for (String text : List.of(digits + "9", "1e99999999999")) {
      Number number = (Number) JsonReader.read(text);
      assertEquals(text, JsonWriter.write(number));
      assertEquals(JsonReader.read(text), number);
      assertEquals(Double.POSITIVE_INFINITY, number.doubleValue());
      assertThrows(IllegalArgumentException.class, number::longValue);
    }
  }

  @Test
  void writesNumbersOfEveryKind() {
    assertEquals(
        "[1,2,3,4,1.5,0.1,7]",
        JsonWriter.write(List.of(1, 2L, (short) 3, (byte) 4, 1.5f, 0.1, new AtomicInteger(7))));
    assertThrows(IllegalArgumentException.class, () -> JsonWriter.write(Double.NaN));
  }

  @Test
  void reportsUnsupportedValues() {
    assertThrows(IllegalArgumentException.class, () -> JsonWriter.write(new Object()));
    assertThrows(IllegalArgumentException.class, () -> JsonWriter.write(Map.of(true, 2)));
    assertThrows(IllegalArgumentException.class, () -> JsonWriter.write(Map.of(1, 2, "1", 3)));
    List<Object> itself = new ArrayList<>(Arrays.asList(1, null));
    itself.add(itself);
    assertThrows(IllegalArgumentException.class, () -> JsonWriter.write(itself));
  }

  /** Stored checksums depend on the text. */
  @Test
  void writesControlCharactersInHexadecimal() {
    assertEquals("{\"\\u0009\":\"\\u000a/\\u001f\"}", JsonWriter.write(Map.of("\t", "\n/\u001f")));
  }

  @Test
  void readsEveryNameThatTheServerStores() {
    assertEquals(Map.of("\\ud800\udc00", 1L), JsonReader.read("{\"\\\\ud800\\uDC00\":1}"));
    String name = "a".repeat(100_000);
    assertEquals(Map.of(name, 1L), JsonReader.read("{\"" + name + "\":1}"));
  }

  /** UTF-8 cannot encode unpaired surrogates, but escapes preserve them. */
  @Test
  void escapesUnpairedSurrogates() {
    String half = "😀".substring(0, 1);
    assertEquals("\"a\\ud83db\"", JsonWriter.write("a" + half + "b"));
    assertEquals("\"\\ud83d\"", JsonWriter.write(half));
    assertEquals("\"\\ude00\"", JsonWriter.write("😀".substring(1)));
    assertEquals("\"😀\"", JsonWriter.write("😀"));
  }
}
