package io.scheduleddb.web.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.LenientJsonScanner;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Compares the scanner with a JSON library on random input.
final class LenientJsonScannerTest {
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final String ALPHABET = "{}[]:,\"'\\/*\n\t\0 u0aé";

  private final Random random = new Random(1);

  @Test
  void findsExactlyTheTopLevelMembersOfValidJson() {
    for (int i = 0; i < 2_000; i++) {
      JsonObject object = object(3);
      Map<String, String> expected = new HashMap<>();
      object.forEach((name, value) ->
          expected.put(name, value instanceof JsonString text ? text.getString() : ""));
      assertEquals(expected, members(object.toString()), object::toString);
    }
  }

  @Test
  void keepsTheMembersBeforeAnyMalformedText() {
    for (int i = 0; i < 20_000; i++) {
      String json = "{\"first\":\"x\"," + text(20);
      assertTrue(members(json).containsKey("first"), json);
    }
  }

  private static Map<String, String> members(String json) {
    Map<String, String> members = new HashMap<>();
    LenientJsonScanner.scan(json, members::put);
    return members;
  }

  private JsonObject object(int depth) {
    JsonObjectBuilder object = JSON.createObjectBuilder();
    for (int left = random.nextInt(5); left > 0; left--) {
      object.add(text(6), value(depth - 1));
    }
    return object.build();
  }

  private JsonValue value(int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 5)) {
      case 0 -> JsonValue.NULL;
      case 1 -> JSON.createValue(random.nextGaussian());
      case 2 -> JSON.createValue(text(6));
      case 3 -> object(depth);
      default -> JSON.createArrayBuilder().add(value(depth - 1)).add(value(depth - 1)).build();
    };
  }

  private String text(int maxLength) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(maxLength); left > 0; left--) {
      text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }
}
