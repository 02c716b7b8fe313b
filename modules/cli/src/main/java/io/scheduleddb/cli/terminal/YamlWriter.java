package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.regex.Pattern;

/// Writes a JSON value as block-style YAML that [YamlSourceParser] reads back exactly.
///
/// SnakeYAML's emitter isn't used, because it leaves bidirectional overrides unescaped and corrupts
/// strings that contain an unpaired surrogate.
final class YamlWriter {
  private static final String INDENT = "  ";

  /// YAML requires the explicit `? key` syntax for keys of more than 1,024 characters.
  private static final int MAX_SIMPLE_KEY_LENGTH = 1_000;

  /// Finds what YAML would interpret in an unquoted string.
  private static final Pattern SYNTAX =
      Pattern.compile("^[ ,\\[\\]{}#&*!|>'\"%@`]|^[-?:]( |$)|^(---|\\.\\.\\.|<<$)|: | #|[: ]$");

  private final StringBuilder out = new StringBuilder();

  private YamlWriter() {}

  static String write(JsonValue value) {
    YamlWriter writer = new YamlWriter();
    writer.value(value, "");
    return writer.out.toString();
  }

  /// Writes a value at the current position, and ends its last line.
  ///
  /// @param indent the indentation of every line after the first
  private void value(JsonValue value, String indent) {
    switch (value) {
      case JsonObject object when !object.isEmpty() -> object(object, indent);
      case JsonArray array when !array.isEmpty() -> {
        for (int i = 0; i < array.size(); i++) {
          out.append(i == 0 ? "" : indent).append("- ");
          value(array.get(i), indent + INDENT);
        }
      }
      case JsonString text when isBlock(text.getString()) -> block(text.getString(), indent);
      case JsonString text -> out.append(string(text.getString())).append('\n');
      default -> out.append(value).append('\n');
    }
  }

  private void object(JsonObject object, String indent) {
    String before = "";
    for (var member : object.entrySet()) {
      String key = string(member.getKey());
      out.append(before)
          .append(key.length() > MAX_SIMPLE_KEY_LENGTH ? "? " + key + "\n" + indent : key);
      out.append(':');
      JsonValue value = member.getValue();
      boolean isList = value instanceof JsonArray array && !array.isEmpty();
      boolean isObject = value instanceof JsonObject inner && !inner.isEmpty();
      String inner = isList ? indent : indent + INDENT;
      out.append(isList || isObject ? "\n" + inner : " ");
      value(value, inner);
      before = indent;
    }
  }

  /// Returns whether a text has several lines and needs neither escapes nor indentation indicators.
  private static boolean isBlock(String text) {
    return text.contains("\n")
        && !Character.isWhitespace(text.charAt(0))
        && !text.endsWith("\n\n")
        && !needsEscapes(text.replace('\n', ' '));
  }

  private void block(String text, String indent) {
    out.append(text.endsWith("\n") ? "|\n" : "|-\n");
    String margin = indent.isEmpty() ? INDENT : indent;
    text.lines()
        .forEach(line -> out.append(line.isEmpty() ? "" : margin).append(line).append('\n'));
  }

  private static String string(String text) {
    if (needsEscapes(text)) {
      // A JSON string is a valid double-quoted YAML string.
      return ControlCharacters.escape(
          JsonDocuments.JSON.createValue(text).toString(),
          each -> (Character.isBmpCodePoint(each) ? "\\u%04x" : "\\U%08x").formatted(each));
    }
    boolean plain =
        YamlScalars.value(text) instanceof JsonString
            && !YamlScalars.isNonJsonNumber(text)
            && !SYNTAX.matcher(text).find();
    return plain ? text : "'" + text.replace("'", "''") + "'";
  }

  private static boolean needsEscapes(String text) {
    return text.codePoints().anyMatch(ControlCharacters::contains);
  }
}
