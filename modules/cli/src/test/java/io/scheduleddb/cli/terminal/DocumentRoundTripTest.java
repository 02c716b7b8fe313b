package io.scheduleddb.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks properties of reading and writing on seeded random documents.
@Tag("extended")
class DocumentRoundTripTest {
  private static final int SEEDS = Integer.getInteger("seeds", 1_500);
  private static final Listing JOBS = new Listing("jobs", "id", List.of());
  private static final Pattern UNSAFE =
      Pattern.compile("[\\x00-\\x09\\x0b-\\x1f\\x7f-\\x9f\\u2028-\\u202e\\u2066-\\u2069]");

  /// Fragments that have a meaning in YAML or on a terminal, separated by the letter X.
  private static final String[] FRAGMENTS =
      ("X X  XyesXnullX~XtrueX1X0X007X1e3X.5X+X0x1fX0o17Xa: bX- aX#X #X'X\"X\\X\nX\n\nXa\nb\nX\r"
              + "X\tX\0X\u0007X\u001b[2JX\u007fX\u0085X\u009bX\u00a0X\u2028X\u202eX\u2066X\ufeff"
              + "X\uffffX\ud800X\udc00X\udb40\udc01XéX日本X\uD83D\uDE00X@dailyX*/5 * * * *X{a}X[X]X,X:"
              + "X%X&aX!xX|X>X=X<<X---X...X2026-12-24X12:30X.infX-X?X${a}XpayloadXword")
          .split("X");

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(60) == 0 ? 400 : random.nextInt(4); i >= 0; i--) {
      text.append(FRAGMENTS[random.nextInt(FRAGMENTS.length)]);
    }
    return text.toString();
  }

  private static String number(Random random) {
    String digits = Long.toUnsignedString(random.nextLong());
    String whole = random.nextInt(3) == 0 ? "0" : digits.substring(0, 1 + random.nextInt(12));
    String fraction = "." + "0".repeat(random.nextInt(9)) + digits + "0".repeat(random.nextInt(3));
    String exponent = List.of("e", "E", "e+", "E-0").get(random.nextInt(4)) + random.nextInt(9_999);
    return (random.nextBoolean() ? "-" : "")
        + whole
        + (random.nextBoolean() ? fraction : "")
        + (random.nextInt(3) == 0 ? exponent : "");
  }

  private static JsonValue value(Random random, int depth) {
    return switch (random.nextInt(depth < 3 ? 8 : 6)) {
      case 0 -> List.of(JsonValue.NULL, JsonValue.TRUE, JsonValue.FALSE).get(random.nextInt(3));
      case 1, 2 -> {
        String number = number(random);
        JsonValue value = JsonDocuments.read(number, "number");
        assertEquals(number, value.toString());
        yield value;
      }
      case 3, 4, 5 -> JsonDocuments.JSON.createValue(text(random));
      case 6 -> object(random, depth + 1);
      default -> {
        JsonArrayBuilder array = JsonDocuments.JSON.createArrayBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
          array.add(value(random, depth + 1));
        }
        yield array.build();
      }
    };
  }

  private static JsonObject object(Random random, int depth) {
    JsonObjectBuilder object = JsonDocuments.JSON.createObjectBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      object.add(text(random), value(random, depth));
    }
    return object.build();
  }

  private static String printed(OutputFormat format, JsonObject... items) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
    Terminal terminal =
        new Terminal(
            Map.of(),
            InputStream.nullInputStream(),
            out,
            out,
            ZoneOffset.UTC,
            InstantSource.system());
    try (ResultPrinter printer = new ResultPrinter(format, terminal, JOBS)) {
      List.of(items).forEach(printer::add);
    }
    String text = bytes.toString(StandardCharsets.UTF_8);
    assertFalse(UNSAFE.matcher(text).find(), text);
    return text;
  }

  @Test
  void printedDocumentsAreSafeForATerminalAndAreReadBackExactly() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      JsonObject first = object(random, 0);
      JsonObject second = object(random, 0);
      String expected = "{\"jobs\":[" + first + "," + second + "]}";
      String yaml = printed(OutputFormat.YAML, first, second);
      String where = "seed " + seed + ":\n" + yaml;
      assertEquals(expected, YamlDocuments.read(yaml, where).getFirst().toString(), where);
      String json = printed(OutputFormat.JSON, first, second);
      assertEquals(expected, JsonDocuments.read(json, where).toString(), where);
      String line = printed(OutputFormat.JSONL, first);
      assertEquals(first.toString(), JsonDocuments.read(line, where).toString(), where);
    }
  }

  @Test
  void damagedDocumentsAreReadOrRejectedWithALineNumber() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      boolean yaml = seed % 3 > 0;
      StringBuilder text =
          new StringBuilder(
              printed(yaml ? OutputFormat.YAML : OutputFormat.JSON, object(random, 0)));
      for (int i = random.nextInt(3); i >= 0; i--) {
        int at = random.nextInt(text.length());
        text.replace(at, at + random.nextInt(2), text(random));
      }
      // As in a file, which can't contain unpaired surrogates.
      String file =
          new String(text.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
      try {
        if (yaml) {
          YamlDocuments.read(file, "f");
        } else {
          JsonDocuments.read(file, "f");
        }
      } catch (CliException e) {
        assertTrue(e.text().matches("(?s)f, line [1-9]\\d*: .+"), "seed " + seed + ": " + e.text());
      }
    }
  }
}
