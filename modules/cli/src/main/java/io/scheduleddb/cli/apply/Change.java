package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The planned effect of applying one resource.
///
/// @param revision the stored job's revision, for `If-Match`
/// @param before the stored resource, or null if it doesn't exist
/// @param after the resource after the change
/// @param relinks whether a predecessor of the job is created, which changes the job in any case
/// @param halt why the stored resource doesn't run, such as `paused`; empty if it does
/// @param nextTime the result of [#nextTimeOf] for the dry run
record Change(
    Resource resource,
    String revision,
    @Nullable JsonObject before,
    JsonObject after,
    boolean relinks,
    String halt,
    String nextTime) {
  /// Returns a job's next time with its reason if the server states one, or else an empty string.
  static String nextTimeOf(JsonObject job) {
    return JsonFields.objects(job, "next").stream()
        .filter(time -> time.containsKey("reason"))
        .map(time ->
            "runs next at %s: %s"
                .formatted(JsonFields.text(time, "local_time"), JsonFields.text(time, "reason")))
        .findFirst()
        .orElse("");
  }

  /// Returns the state of a job or queue if it keeps it from running, or else an empty string.
  static String haltOf(JsonObject resource) {
    String status =
        JsonFields.isTrue(resource, "paused") ? "paused" : JsonFields.text(resource, "status");
    // A completed dependent runs again with its predecessors, whose own state is reported.
    boolean follows =
        status.equals("completed")
            && resource.get("after") instanceof JsonArray after
            && !after.isEmpty();
    return follows || List.of("pending", "in_progress").contains(status) ? "" : status;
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
