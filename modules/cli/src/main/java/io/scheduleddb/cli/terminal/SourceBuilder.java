package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Collects the members of an object or the items of a list for a [SourceValue].
final class SourceBuilder {
  private final String file;
  private final int line;
  private final Map<String, SourceValue> parts = new LinkedHashMap<>();

  /// @param depth the number of objects and lists that enclose this one
  SourceBuilder(String file, int line, int depth) {
    this.file = file;
    this.line = line;
    if (depth >= SourceValue.MAX_DEPTH) {
      throw CliException.badData(
          "%s: values are nested more than %d levels deep"
              .formatted(SourceValue.position(file, line), SourceValue.MAX_DEPTH));
    }
  }

  /// Adds a member, and rejects a key that the object already has.
  ///
  /// @param hint appended to the error message
  void put(String key, SourceValue member, String hint) {
    SourceValue first = parts.putIfAbsent(key, member);
    if (first != null) {
      throw member.error(
          "duplicate key \"%s\", first used on line %d%s".formatted(key, first.line(), hint));
    }
  }

  void putIfAbsent(String key, SourceValue member) {
    parts.putIfAbsent(key, member);
  }

  void add(SourceValue item) {
    parts.put(Integer.toString(parts.size()), item);
  }

  SourceValue object() {
    JsonObjectBuilder object = JsonDocuments.JSON.createObjectBuilder();
    parts.forEach((key, member) -> object.add(key, member.value()));
    return located(object.build());
  }

  SourceValue list() {
    JsonArrayBuilder array = JsonDocuments.JSON.createArrayBuilder();
    parts.values().forEach(item -> array.add(item.value()));
    return located(array.build());
  }

  /// Keeps no positions for a value that fits on one line, which saves memory for JSON Lines.
  private SourceValue located(JsonValue value) {
    boolean oneLine =
        parts.values().stream()
            .allMatch(part ->
                part.line() == line && part.contentLine() == line && part.parts().isEmpty());
    return new SourceValue(value, file, line, line, oneLine ? Map.of() : new HashMap<>(parts));
  }
}
