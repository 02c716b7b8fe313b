package io.scheduleddb.cli.terminal;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A value from a JSON or YAML file, with its position for error messages.
///
/// @param line the line on which the value starts, counted from 1; for a member, the line of its
///   key
/// @param contentLine the line of all members or items, if they are on one line and `parts` is
///   empty
/// @param parts the members by key, or the items by index; empty if all are on one line
public record SourceValue(
    JsonValue value, String file, int line, int contentLine, Map<String, SourceValue> parts) {
  /// The deepest nesting that a file may have. It bounds the recursion of the parsers.
  static final int MAX_DEPTH = 100;

  SourceValue(JsonValue value, String file, int line) {
    this(value, file, line, line, Map.of());
  }

  SourceValue onLine(int other) {
    return new SourceValue(value, file, other, contentLine, parts);
  }

  /// Returns a member of this object. Its value is JSON `null` if it is missing.
  public SourceValue member(String key) {
    JsonValue member = value instanceof JsonObject object ? object.get(key) : null;
    return part(key, member == null ? JsonValue.NULL : member);
  }

  private SourceValue part(String key, JsonValue inner) {
    SourceValue part = parts.get(key);
    return part == null ? new SourceValue(inner, file, contentLine) : part;
  }

  /// Returns the items of a list, or otherwise this value alone.
  public List<SourceValue> items() {
    return value instanceof JsonArray array
        ? IntStream.range(0, array.size())
            .mapToObj(index -> part(Integer.toString(index), array.get(index)))
            .toList()
        : List.of(this);
  }

  /// Returns the position of the value at a JSON pointer, or of its closest ancestor if it is
  /// missing.
  public String positionOf(String pointer) {
    SourceValue found = this;
    for (String token : pointer.replaceFirst("^/", "").split("/", -1)) {
      String key = token.replace("~1", "/").replace("~0", "~");
      if (found.value instanceof JsonObject object && object.containsKey(key)) {
        found = found.member(key);
      } else if (found.value instanceof JsonArray && key.matches("\\d+")) {
        found = found.part(key, JsonValue.NULL);
      } else {
        break;
      }
    }
    return found.position();
  }

  public boolean isNull() {
    return JsonFields.isNull(value);
  }

  /// Returns the position, such as `jobs.yaml, line 7`.
  public String position() {
    return position(file, line);
  }

  static String position(String file, long line) {
    return (file.equals("-") ? "standard input" : file) + ", line " + line;
  }

  /// Returns an exception whose message starts with this value's position.
  public CliException error(String message) {
    return CliException.badData(position() + ": " + message);
  }

  /// Returns an exception for a value of the wrong type. It omits the value, which may be a secret.
  public CliException mustBe(String name, String expected) {
    String found =
        switch (value.getValueType()) {
          case OBJECT -> "a mapping";
          case ARRAY -> "a list";
          case STRING -> "a string";
          case NUMBER -> "a number";
          case TRUE, FALSE -> "a boolean";
          case NULL -> "empty";
        };
    return error(name + " must be " + expected + ", but is " + found);
  }

  /// Returns this value as an object.
  ///
  /// @param name describes the value in the error message
  public JsonObject object(String name) {
    if (value instanceof JsonObject object) {
      return object;
    }
    throw mustBe(name, "a mapping of keys to values");
  }

  /// Returns a single value as text, or an empty string for `null`.
  public String text(String name) {
    if (value instanceof JsonObject || value instanceof JsonArray) {
      throw mustBe(name, "a string");
    }
    return JsonFields.text(value);
  }

  /// Checks that this value is an object that has only the given keys.
  public void requireKeys(String name, List<String> known) {
    if (!(value instanceof JsonObject object)) {
      throw mustBe(name, "a mapping with " + alternatives(known));
    }
    for (String key : object.keySet()) {
      if (!known.contains(key)) {
        throw member(key)
            .error(
                "unknown field \"%s\" in %s; expected %s"
                    .formatted(key, name, alternatives(known)));
      }
    }
  }

  private static String alternatives(List<String> words) {
    List<String> first = new ArrayList<>(words);
    String last = first.removeLast();
    return first.isEmpty() ? last : String.join(", ", first) + " or " + last;
  }
}
