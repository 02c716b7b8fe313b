package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Reads the JSON or YAML input of an importer. It may consist of several YAML documents, or of
/// several JSON values in a row, as a shell loop prints them. A document with a syntax error is
/// skipped, and the others are read.
final class SourceDocuments {
  /// Limits the time spent on finding the line numbers of errors in invalid documents.
  private static final int MAX_ERRORS = 100;

  private SourceDocuments() {}

  /// Returns the top-level objects, and the elements of top-level lists.
  ///
  /// @param expected describes the format, for the error message
  /// @param recognized whether an object is in that format
  /// @throws CliException if none is
  static List<JsonValue> read(
      String text, String expected, Predicate<SourceFields> recognized, ImportResult result) {
    List<JsonValue> items = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    boolean json = text.stripLeading().matches("(?s)[\\[{]\\s*[\\[\\]{}\"].*");
    int offset = 0;
    for (String part : json ? splitJson(text) : List.of(text.split("(?m)(?=^---(\\s|$))", -1))) {
      try {
        parse(part, json).forEach(document -> items.addAll(DocumentFile.items(document)));
      } catch (CliException e) {
        errors.add(withLine(text.substring(0, offset), part, json, e));
        if (errors.size() > MAX_ERRORS) {
          throw wrongFormat(errors.getFirst(), expected);
        }
      }
      offset += part.length();
    }
    boolean emptyList = json && items.isEmpty() && errors.isEmpty();
    if (!emptyList && items.stream().map(SourceDocuments::view).noneMatch(recognized)) {
      throw wrongFormat(
          errors.isEmpty() ? "the input has the wrong format" : errors.getFirst(), expected);
    }
    errors.forEach(error -> result.skip("a document", error));
    return items;
  }

  static CliException wrongFormat(String problem, String expected) {
    return CliException.badData(problem + ". Expected " + expected);
  }

  /// Returns the fields of a value for inspection. Fields that are read through this view aren't
  /// marked as consumed for the importer.
  static SourceFields view(JsonValue value) {
    return new SourceFields(
        value instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT);
  }

  /// Returns how messages refer to an entry: by name, or else by its position.
  static String origin(String kind, String name, int index) {
    return kind + " " + (name.isBlank() ? "number " + (index + 1) : name);
  }

  private static List<JsonValue> parse(String part, boolean json) {
    return json
        ? List.of(JsonDocuments.read(withoutByteOrderMark(part), "the input"))
        : YamlDocuments.read(part, "the input");
  }

  /// Removes a byte order mark. PowerShell writes one at the start of each file, so concatenated
  /// files can contain several.
  private static String withoutByteOrderMark(String part) {
    return part.replaceFirst("^(\\s*+)\uFEFF", "$1");
  }

  /// Returns the error for a part, with line numbers that refer to the whole input.
  private static String withLine(String before, String part, boolean json, CliException error) {
    try {
      parse("\n".repeat((int) before.chars().filter(c -> c == '\n').count()) + part, json);
      return error.text();
    } catch (CliException e) {
      return e.text();
    }
  }

  private static List<String> splitJson(String text) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    boolean inString = false;
    boolean escaped = false;
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (inString) {
        inString = escaped || each != '"';
        escaped = !escaped && each == '\\';
      } else if (each == '"') {
        inString = true;
      } else if (each == '{' || each == '[') {
        depth++;
      } else if ((each == '}' || each == ']') && --depth == 0) {
        parts.add(text.substring(start, i + 1));
        start = i + 1;
      }
    }
    if (!text.substring(start).isBlank()) {
      parts.add(text.substring(start));
    }
    return parts;
  }
}
