package io.scheduleddb.cli.apply;

import io.scheduleddb.api.job.Target;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Compares two versions of a resource field by field.
final class FieldDifferences {
  private static final int MAX_VALUE_LENGTH = 100;
  private static final String PAYLOAD = "payload";
  private static final Pattern CREDENTIAL =
      Pattern.compile("webhook_headers\\..*|on_(failure|success)\\.(headers\\..*|routing_key)");

  private FieldDifferences() {}

  /// Returns one line per changed field, such as `~ retry.max_attempts: 5 -> 3`.
  static List<String> between(JsonObject before, JsonObject after) {
    Map<String, JsonValue> old = flat(before);
    Map<String, JsonValue> now = flat(after);
    TreeSet<String> names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    List<String> lines = new ArrayList<>();
    for (String name : names) {
      JsonValue from = old.get(name);
      JsonValue to = now.get(name);
      if (from == null && to != null) {
        lines.add("+ " + name + ": " + format(name, to));
      } else if (from != null && to == null) {
        lines.add("- " + name + ": " + format(name, from));
      } else if (from != null && to != null && !from.toString().equals(to.toString())) {
        lines.add("~ " + name + ": " + format(name, from) + " -> " + format(name, to));
      }
    }
    // Comparing field by field ignores null members and the order of keys. In a payload both
    // matter, because they change the body that the receiver gets.
    boolean reported = lines.stream().anyMatch(line -> line.matches("(?s). payload[.:].*"));
    JsonValue from = before.getOrDefault(PAYLOAD, JsonValue.NULL);
    JsonValue to = after.getOrDefault(PAYLOAD, JsonValue.NULL);
    if (!reported && !from.toString().equals(to.toString())) {
      lines.add("~ payload: " + format(PAYLOAD, from) + " -> " + format(PAYLOAD, to));
    }
    return lines;
  }

  private static Map<String, JsonValue> flat(JsonObject object) {
    Map<String, JsonValue> all = new TreeMap<>();
    flatten("", object, all);
    return all;
  }

  private static void flatten(String prefix, JsonObject object, Map<String, JsonValue> all) {
    object.forEach((name, value) -> {
      if (value instanceof JsonObject inner && !inner.isEmpty()) {
        flatten(prefix + name + ".", inner, all);
      } else if (!JsonFields.isNull(value)) {
        all.put(prefix + name, value);
      }
    });
  }

  /// Formats a value. Confidential headers are masked, because the output ends up in CI logs.
  private static String format(String field, JsonValue value) {
    String text = CellText.clean(JsonFields.text(value));
    if (CREDENTIAL.matcher(field).matches()
        && new Target.Header(CellText.clean(field), text).isConfidential()) {
      return Target.Header.MASK;
    }
    return text.length() > MAX_VALUE_LENGTH ? text.substring(0, MAX_VALUE_LENGTH - 1) + "…" : text;
  }
}
