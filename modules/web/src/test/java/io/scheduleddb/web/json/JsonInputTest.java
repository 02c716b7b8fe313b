package io.scheduleddb.web.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.stream.JsonParser.Event;
import org.junit.jupiter.api.Test;

class JsonInputTest {
  /// Parsson's default limit on the input length.
  private static final int PARSSON_LIMIT = 15_000_000;

  @Test
  void readsWhateverLengthTheServerAllows() {
    try (JsonInput input = new JsonInput(" ".repeat(PARSSON_LIMIT) + "7")) {
      assertEquals(Event.VALUE_NUMBER, input.next());
    }
  }
}
