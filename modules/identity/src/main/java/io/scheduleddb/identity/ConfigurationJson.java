package io.scheduleddb.identity;

import io.scheduleddb.api.ByteOrderMark;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// Reads a JSON configuration file. A plain `JsonReader` would silently drop part of the file if a
/// key is repeated, or if a misplaced brace ends the object early.
final class ConfigurationJson {
  private ConfigurationJson() {}

  /// @param entry what each member of the object defines, such as `role`
  /// @throws IllegalArgumentException if the text is not exactly one object with unique keys
  static JsonObject read(String text, String entry) {
    String json = ByteOrderMark.strip(text);
    try (JsonParser parser = Json.createParser(new StringReader(json));
        JsonReader reader = Json.createReader(new StringReader(json))) {
      JsonObject object = reader.readObject();
      checkKeys(parser, entry);
      return object;
    } catch (JsonException | IllegalStateException e) {
      throw new IllegalArgumentException(
          "the " + entry + "s must be a JSON object: " + e.getMessage(), e);
    }
  }

  /// Reads to the end of the text, so the parser also rejects content after the object.
  private static void checkKeys(JsonParser parser, String entry) {
    Deque<Set<String>> objects = new ArrayDeque<>();
    String name = "";
    while (parser.hasNext()) {
      switch (parser.next()) {
        case START_OBJECT -> objects.push(new HashSet<>());
        case END_OBJECT -> objects.pop();
        case KEY_NAME -> {
          String key = parser.getString();
          boolean isEntry = objects.size() == 1;
          name = isEntry ? key : name;
          if (!objects.getFirst().add(key)) {
            String problem = isEntry ? "is defined twice" : "has the key \"" + key + "\" twice";
            throw new IllegalArgumentException(
                "the %s \"%s\" %s (line %d)"
                    .formatted(entry, name, problem, parser.getLocation().getLineNumber()));
          }
        }
        default -> {}
      }
    }
  }
}
