package io.scheduleddb.cli.apply;

import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The planned effect of applying one resource.
///
/// @param revision the stored job's revision, for `If-Match`
/// @param before the stored resource, or null if it doesn't exist
/// @param after the resource after the change
/// @param relinks whether a predecessor of the job is created, which changes the job in any case
record Change(
    Resource resource,
    String revision,
    @Nullable JsonObject before,
    JsonObject after,
    boolean relinks) {
  Change(Resource resource, String revision, @Nullable JsonObject before, JsonObject after) {
    this(resource, revision, before, after, false);
  }

  List<String> differences() {
    return before == null ? List.of() : FieldDifferences.between(before, after);
  }

  /// Returns the word that reports this change.
  String verb() {
    if (before == null) {
      return "created";
    }
    return differences().isEmpty() && !relinks ? "unchanged" : "changed";
  }

  boolean isNeeded() {
    return !verb().equals("unchanged");
  }
}
