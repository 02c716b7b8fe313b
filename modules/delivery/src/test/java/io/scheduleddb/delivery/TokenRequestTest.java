package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.JsonText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TokenRequestTest {
  private static final String CHARACTERS = "ab\"\\/{}[]:, \n\u0001é";

  private final Random random = new Random(1);

  private String text() {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(8), 0, CHARACTERS.length())
        .forEach(i -> text.append(CHARACTERS.charAt(i)));
    return text.toString();
  }

  @Test
  void readsTheTopLevelOfRandomObjectsAndNothingFromTruncatedOnes() {
    for (int round = 0; round < 1_000; round++) {
      Map<String, String> expected = new HashMap<>();
      JsonText json = new JsonText();
      for (int i = random.nextInt(5); i > 0; i--) {
        String name = i + text();
        Object value = random.nextBoolean() ? text() : random.nextInt();
        expected.put(name, value.toString());
        json = json.with(name, value).with("nested" + i, new JsonText().with(name, text()));
      }
      String whole = json.toString();
      assertEquals(expected, TokenRequest.members(whole), whole);
      assertEquals(
          Map.of(), TokenRequest.members(whole.substring(0, random.nextInt(whole.length()))));
    }
  }

  @Test
  void readsNothingFromABodyThatIsNoObjectOrExceedsTheParsersLimits() {
    for (String body :
        List.of("", "<html>", "[1]", "1", "{\"a\":" + "[".repeat(30_000), "{\"a\":1e9999999999}")) {
      assertEquals(Map.of(), TokenRequest.members(body));
    }
  }

  @Test
  void readsALongStringOfEscapes() {
    String json = "{\"list\":[1,\"x\"],\"none\":null,\"a\":\"" + "\\/a".repeat(10_000) + "\"}";
    assertEquals(Map.of("a", "/a".repeat(10_000)), TokenRequest.members(json));
  }

  @Test
  void toleratesATrailingComma() {
    assertEquals(
        Map.of("access_token", "a", "expires_in", "60"),
        TokenRequest.members("{\"access_token\":\"a\",\"expires_in\":60,}"));
  }
}
