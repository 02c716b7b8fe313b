package io.scheduleddb.cli.apply;

import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The planned effect of applying one resource.
///
/// @param revision the stored job's revision, for `If-Match`
/// @param before the stored resource, or null if it doesn't exist
/// @param after the resource after the change
record Change(Resource resource, String revision, @Nullable JsonObject before, JsonObject after) {

  List<String> differences() {
    return before == null ? List.of() : FieldDifferences.between(before, after);
  }

  /// Returns the word that reports this change.
  String verb() {
    if (before == null) {
      return "created";
    }
    return differences().isEmpty() ? "unchanged" : "changed";
  }

  boolean isNeeded() {
    return !verb().equals("unchanged");
  }
}
