package io.scheduleddb.system.effects;

import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;

/// Holds the JSON provider, because the static methods of `Json` look it up for every value.
final class Jsons {
  static final JsonProvider JSON = JsonProvider.provider();

  private Jsons() {}

  /// Parses a JSON object or array, and returns any other text as a string.
  static JsonValue parse(String text) {
    if (!text.startsWith("{") && !text.startsWith("[")) {
      return JSON.createValue(text);
    }
    try (JsonReader reader = JSON.createReader(new StringReader(text))) {
      return reader.readValue();
    }
  }
}
