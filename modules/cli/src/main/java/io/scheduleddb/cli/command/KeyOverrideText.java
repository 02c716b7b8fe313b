package io.scheduleddb.cli.command;

import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.TableColumn;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// Shows the keys of a queue that have their own limits.
final class KeyOverrideText {
  static final String FIELD = "key_overrides";

  static final Listing LISTING =
      new Listing(
          FIELD,
          "key",
          List.of(
              TableColumn.of("OVERRIDDEN-KEY", row -> quotedIfPadded(JsonFields.text(row, "key"))),
              TableColumn.field("CONCURRENCY", "concurrency"),
              TableColumn.of("RATE", row -> Limits.rate(row, "rate"))));

  private KeyOverrideText() {}

  /// Returns the key's own limits, or an empty object.
  static JsonObject of(JsonObject queue, String key) {
    return JsonFields.object(JsonFields.object(queue, FIELD), key);
  }

  /// Returns the overrides as the rows of [#LISTING].
  static JsonObject rows(JsonObject queue) {
    JsonArrayBuilder rows = JsonDocuments.JSON.createArrayBuilder();
    for (String key : JsonFields.object(queue, FIELD).keySet()) {
      rows.add(JsonDocuments.JSON.createObjectBuilder(of(queue, key)).add("key", key));
    }
    return JsonDocuments.JSON.createObjectBuilder().add(FIELD, rows).build();
  }

  /// Describes the limits of one key in a sentence.
  static String describe(JsonObject queue, String key) {
    JsonObject own = of(queue, key);
    List<String> limits = new ArrayList<>();
    if (own.containsKey("concurrency")) {
      limits.add("concurrency " + JsonFields.text(own, "concurrency"));
    }
    if (own.containsKey("rate")) {
      limits.add("rate " + Limits.rate(own, "rate"));
    }
    return "key %s has %s"
        .formatted(
            quotedIfPadded(key), limits.isEmpty() ? "no override" : String.join(" and ", limits));
  }

  static String quotedIfPadded(String key) {
    return key.equals(key.strip()) ? key : "\"" + key + "\"";
  }
}
