package io.scheduleddb.web.json;

import io.scheduleddb.api.JsonBuffer;
import jakarta.json.stream.JsonParser.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Copies one JSON value as compact text, without whitespace and with minimal escapes. Numbers keep
/// their exact digits, so `1.0`, `1e400` and integers of any length are preserved. A duplicate
/// member name causes an [InvalidFieldException], because receivers interpret duplicates
/// differently.
public final class CompactJson {
  private final JsonInput in;
  private final JsonBuffer out = new JsonBuffer(32);
  private final List<String> path = new ArrayList<>();

  private CompactJson(JsonInput in) {
    this.in = in;
  }

  /// Copies the input's current value, including nested values.
  public static String copy(JsonInput in) {
    CompactJson copy = new CompactJson(in);
    copy.value();
    return copy.out.toString();
  }

  private void value() {
    switch (in.event()) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> out.text(in.text());
      case VALUE_NUMBER -> out.raw(in.text());
      case VALUE_TRUE -> out.bool(true);
      case VALUE_FALSE -> out.bool(false);
      case VALUE_NULL -> out.raw("null");
      case KEY_NAME, END_OBJECT, END_ARRAY -> throw new IllegalStateException("not a value");
    }
  }

  private void object() {
    Set<String> seen = HashSet.newHashSet(8);
    out.open('{');
    while (in.next() == Event.KEY_NAME) {
      String name = in.text();
      path.add(name);
      if (!seen.add(name)) {
        throw new InvalidFieldException(pointer(), "appears twice");
      }
      out.escapedName(name);
      in.next();
      value();
      path.removeLast();
    }
    out.close('}');
  }

  private void array() {
    out.open('[');
    int index = 0;
    while (in.next() != Event.END_ARRAY) {
      path.add(Integer.toString(index++));
      value();
      path.removeLast();
    }
    out.close(']');
  }

  private String pointer() {
    String pointer = "";
    for (String name : path) {
      pointer = FieldErrors.pointer(pointer, name);
    }
    return pointer;
  }
}
