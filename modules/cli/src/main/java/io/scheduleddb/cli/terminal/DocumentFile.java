package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/// Reads JSON, JSON Lines and YAML files.
public final class DocumentFile {
  private DocumentFile() {}

  /// Returns all documents in a file.
  ///
  /// @throws CliException if the file cannot be read or parsed
  public static List<JsonValue> read(String file, Terminal terminal) {
    return parse(file, terminal).stream().map(SourceValue::value).toList();
  }

  /// Like [#read], but keeps the line numbers.
  public static List<SourceValue> parse(String file, Terminal terminal) {
    String text = TextFile.read(file, terminal);
    if (file.endsWith(".jsonl") || file.endsWith(".ndjson")) {
      return lines(text, file);
    }
    if (file.endsWith(".json")) {
      return List.of(JsonSourceParser.parse(text, file, 1));
    }
    if (!startsLikeJson(text)) {
      return YamlDocuments.parse(text, file);
    }
    // YAML forbids some of what JSON allows, such as long keys and indenting with tabs.
    try {
      return List.of(JsonSourceParser.parse(text, file, 1));
    } catch (CliException e) {
      return isLines(text, file) ? lines(text, file) : YamlDocuments.parse(text, file);
    }
  }

  /// Returns the only document in a file, which must be an object.
  ///
  /// @param noun what the document describes, such as `job`
  public static SourceValue single(List<SourceValue> documents, String file, String noun) {
    if (documents.size() != 1) {
      throw CliException.badData(file + " must contain exactly one " + noun);
    }
    documents.getFirst().object("a " + noun);
    return documents.getFirst();
  }

  private static boolean startsLikeJson(String text) {
    String start = text.stripLeading();
    return start.startsWith("{") || start.startsWith("[");
  }

  /// Returns whether the first line is a complete JSON value, and another one follows.
  private static boolean isLines(String text, String file) {
    List<String> first = text.lines().filter(line -> !line.isBlank()).limit(2).toList();
    try {
      JsonSourceParser.parse(first.getFirst(), file, 1);
      return first.size() == 2 && startsLikeJson(first.getLast());
    } catch (CliException e) {
      return false;
    }
  }

  private static List<SourceValue> lines(String text, String file) {
    List<SourceValue> documents = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank()) {
        documents.add(JsonSourceParser.parse(lines.get(i), file, i + 1));
      }
    }
    return documents;
  }

  /// Returns the elements of an array, or otherwise the document itself.
  public static List<JsonValue> items(JsonValue document) {
    return document instanceof JsonArray array ? array : List.of(document);
  }
}
