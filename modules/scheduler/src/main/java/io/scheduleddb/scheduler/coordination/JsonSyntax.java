package io.scheduleddb.scheduler.coordination;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/// Checks whether a text is one JSON value according to RFC 8259, without duplicate names in an
/// object. Parsers disagree on what duplicates mean, and strict ones reject the whole document.
final class JsonSyntax {
  /// Deeper values are rejected, because common parsers reject them too.
  private static final int MAX_DEPTH = 32;

  private static final JsonParserFactory PARSERS = Json.createParserFactory(Map.of());

  private JsonSyntax() {}

  static boolean isValid(String text) {
    // The member names of each open object. An open array has an empty set.
    Deque<Set<String>> open = new ArrayDeque<>();
    try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
      do {
        JsonParser.Event event = parser.next();
        switch (event) {
          case START_ARRAY, START_OBJECT -> open.push(new HashSet<>());
          case END_ARRAY, END_OBJECT -> open.pop();
          default -> {}
        }
        boolean duplicate =
            event == JsonParser.Event.KEY_NAME && !open.element().add(parser.getString());
        if (duplicate || open.size() > MAX_DEPTH) {
          return false;
        }
      } while (!open.isEmpty());
      return !parser.hasNext();
    } catch (JsonException | NoSuchElementException _) {
      return false;
    }
  }
}
