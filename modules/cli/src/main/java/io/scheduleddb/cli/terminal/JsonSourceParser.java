package io.scheduleddb.cli.terminal;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.NoSuchElementException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses JSON that a user wrote. It records line numbers and rejects duplicate keys.
final class JsonSourceParser {
  /// Matches the parser's message, in which the character code may contain the locale's grouping
  /// separator.
  private static final Pattern UNEXPECTED_CHARACTER =
      Pattern.compile("Unexpected char (\\d\\S*) at");

  private final JsonParser parser;
  private final String file;
  private final int firstLine;

  private JsonSourceParser(JsonParser parser, String file, int firstLine) {
    this.parser = parser;
    this.file = file;
    this.firstLine = firstLine;
  }

  /// Parses exactly one value.
  ///
  /// @param firstLine the line of the file on which `text` starts
  static SourceValue parse(String text, String file, int firstLine) {
    if (text.isBlank()) {
      throw CliException.badData(file + " is not valid JSON: it is empty");
    }
    try (JsonParser parser = JsonDocuments.PARSERS.createParser(new StringReader(text))) {
      return new JsonSourceParser(parser, file, firstLine).document();
    }
  }

  private SourceValue document() {
    SourceValue document;
    try {
      document = value(parser.next(), 0);
    } catch (JsonException | NoSuchElementException | IllegalStateException e) {
      throw invalid(reason(String.valueOf(e.getMessage())));
    }
    if (hasMoreContent()) {
      throw invalid("unexpected content after the JSON value");
    }
    return document;
  }

  /// Rewrites the parser's message, which names characters by number and tokens by constant.
  private static String reason(String message) {
    Matcher character = UNEXPECTED_CHARACTER.matcher(message);
    if (character.find()) {
      int code = Integer.parseInt(character.group(1).replaceAll("\\D", ""));
      return switch (code) {
        case '/', '#' -> "JSON doesn't allow comments";
        case '\'' -> "strings need double quotes";
        case '\n', '\r' -> "a string isn't closed, or contains a line break instead of \\n";
        default ->
            ControlCharacters.contains(code) || Character.isSpaceChar(code)
                ? "unexpected character U+%04X".formatted(code)
                : "unexpected character " + Character.toString(code);
      };
    }
    if (message.contains("token=EOF") || message.contains("char -1")) {
      return "the text ends before the value is complete";
    }
    if (message.matches("(?s).*token=(CURLY|SQUARE)CLOSE.*STRING.*")) {
      return "expected another key or value before the closing bracket. Remove a trailing comma";
    }
    // The parser's own position is wrong for JSON Lines.
    return message.replaceFirst(" at \\(line no=[^)]*\\)", "");
  }

  private boolean hasMoreContent() {
    try {
      return parser.hasNext();
    } catch (JsonException e) {
      return true;
    }
  }

  private SourceValue value(Event event, int depth) {
    if (event == Event.START_OBJECT) {
      SourceBuilder members = new SourceBuilder(file, line(), depth);
      while (parser.next() == Event.KEY_NAME) {
        String key = parser.getString();
        int line = line();
        members.put(key, value(parser.next(), depth + 1).onLine(line), "");
      }
      return members.object();
    }
    if (event == Event.START_ARRAY) {
      SourceBuilder items = new SourceBuilder(file, line(), depth);
      for (Event next = parser.next(); next != Event.END_ARRAY; next = parser.next()) {
        items.add(value(next, depth + 1));
      }
      return items.list();
    }
    return new SourceValue(JsonDocuments.value(parser, event), file, line());
  }

  private int line() {
    return firstLine - 1 + (int) parser.getLocation().getLineNumber();
  }

  private CliException invalid(String reason) {
    return CliException.badData(SourceValue.position(file, line()) + ": not valid JSON: " + reason);
  }
}
