package io.scheduleddb.scheduler.coordination;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.JsonBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonSyntaxTest {
  @Test
  void rejectsWhatOnlyLenientParsersAccept() {
    for (String text :
        List.of(
            "",
            "OK",
            "01",
            "1.",
            "+1",
            "NaN",
            "1 2",
            "[1,]",
            "{a:1}",
            "{\"a\"}",
            "'a'",
            "\"\\x\"",
            "\"\n\"",
            "\"\\u12\"",
            "1},\"x\":{",
            "[".repeat(33) + "]".repeat(33))) {
      assertFalse(JsonSyntax.isValid(text), text);
    }
  }

  @Test
  void acceptsRandomValuesButNotTheirPrefixes() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      String json = "[" + value(random, 4) + "]";
      assertTrue(JsonSyntax.isValid(" " + json + "\r\n"), json);
      String cut = json.substring(0, random.nextInt(json.length()));
      assertFalse(JsonSyntax.isValid(cut), cut);
    }
  }

  private static String value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 5)) {
      case 0 -> List.of("true", "false", "null", "0", "[]", "{ }").get(random.nextInt(6));
      case 1 -> Double.toString(random.nextGaussian() * Math.pow(10, random.nextInt(20)));
      case 2 -> text(random);
      case 3 -> "[" + value(random, depth - 1) + " , " + value(random, depth - 1) + "]";
      default -> "{" + text(random) + ": " + value(random, depth - 1) + "}";
    };
  }

  private static String text(Random random) {
    return new JsonBuffer().text(new String(random.ints(4, 0, 200).toArray(), 0, 4)).toString();
  }

  @Test
  void rejectsDuplicateNamesInOneObjectHoweverTheyAreEscaped() {
    assertFalse(JsonSyntax.isValid("[{\"a\":1,\"b\":2, \"a\":3}]"));
    assertFalse(JsonSyntax.isValid("{\"a/\\n\":1,\"\\u0061\\/\\u000A\":2}"));
    assertTrue(JsonSyntax.isValid("[{\"a\":{\"a\":1},\"n\":1,\"\\n\":2},{\"a\":2}]"));
  }
}
