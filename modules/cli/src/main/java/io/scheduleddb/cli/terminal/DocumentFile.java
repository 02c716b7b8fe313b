package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonValue;
import java.util.List;

/// Reads JSON, JSON Lines and YAML files.
public final class DocumentFile {
  private DocumentFile() {}

  /// Returns all documents in a file.
  ///
  /// @throws CliException if the file cannot be read or parsed
  public static List<JsonValue> read(String file, Terminal terminal) {
    String text = TextFile.read(file, terminal);
    if (file.endsWith(".jsonl") || file.endsWith(".ndjson")) {
      return lines(text, file);
    }
    boolean json = text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[");
    if (file.endsWith(".json")) {
      return List.of(JsonDocuments.read(text, file));
    }
    if (json) {
      // JSON is also valid YAML, but the JSON parser preserves its numbers exactly.
      try {
        return List.of(JsonDocuments.read(text, file));
      } catch (CliException e) {
        return isLines(text, file) ? lines(text, file) : YamlDocuments.read(text, file);
      }
    }
    return YamlDocuments.read(text, file);
  }

  private static boolean isLines(String text, String file) {
    try {
      return lines(text, file).size() > 1;
    } catch (CliException e) {
      return false;
    }
  }

  private static List<JsonValue> lines(String text, String file) {
    return text.lines()
        .filter(line -> !line.isBlank())
        .map(line -> JsonDocuments.read(line, file))
        .toList();
  }

  /// Returns the elements of an array, or otherwise the document itself.
  public static List<JsonValue> items(JsonValue document) {
    return document instanceof JsonArray array ? array : List.of(document);
  }
}
