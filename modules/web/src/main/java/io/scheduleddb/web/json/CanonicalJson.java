package io.scheduleddb.web.json;

import io.scheduleddb.api.JsonBuffer;
import jakarta.json.stream.JsonParser.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the text that a [Fingerprint] hashes, from the events of one JSON value. Stored jobs have
/// fingerprints of this text, so it must never change.
final class CanonicalJson {
  private static final String PAYLOAD = "payload";

  private final StringBuilder out = new StringBuilder(256);
  private final Deque<Container> enclosing = new ArrayDeque<>(4);
  private Container current;

  /// An object or array that hasn't ended, or the top level.
  private static final class Container {
    /// Where its content starts in the output.
    final int start;

    final boolean keepsNulls;

    /// An object's finished members, which return to the output when it ends.
    final Map<String, String> members = new TreeMap<>();

    /// The name of the current member; null in an array.
    @Nullable String name;

    Container(int start, boolean keepsNulls) {
      this.start = start;
      this.keepsNulls = keepsNulls;
    }

    boolean keepsNullsInValue() {
      return keepsNulls || PAYLOAD.equals(name);
    }
  }

  /// @param keepsNulls whether null members count outside a payload too
  CanonicalJson(boolean keepsNulls) {
    current = new Container(0, keepsNulls);
  }

  /// Adds the input's current event.
  void add(JsonInput in) {
    Event event = in.event();
    if (current.name == null && event != Event.END_ARRAY && out.length() > current.start) {
      out.append(',');
    }
    switch (event) {
      case START_OBJECT, START_ARRAY -> {
        out.append(event == Event.START_OBJECT ? '{' : '[');
        enclosing.push(current);
        current = new Container(out.length(), current.keepsNullsInValue());
        return;
      }
      case KEY_NAME -> {
        current.name = in.text();
        quote(in.text()).append(':');
        return;
      }
      case END_OBJECT, END_ARRAY -> close(event == Event.END_OBJECT ? '}' : ']');
      case VALUE_STRING -> quote(in.text());
      case VALUE_NUMBER -> out.append(in.text());
      case VALUE_TRUE -> out.append("true");
      case VALUE_FALSE -> out.append("false");
      case VALUE_NULL -> out.append("null");
    }
    endValue(event == Event.VALUE_NULL);
  }

  private void close(char bracket) {
    for (String member : current.members.values()) {
      if (out.length() > current.start) {
        out.append(',');
      }
      out.append(member);
    }
    out.append(bracket);
    current = enclosing.pop();
  }

  private void endValue(boolean isNull) {
    String name = current.name;
    if (name != null) {
      if (!isNull || current.keepsNullsInValue()) {
        current.members.put(name, out.substring(current.start));
      }
      out.setLength(current.start);
    }
  }

  private StringBuilder quote(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        return out.append(new JsonBuffer(text.length() + 16).text(text));
      }
    }
    return out.append('"').append(text).append('"');
  }

  String text() {
    return out.toString();
  }
}
