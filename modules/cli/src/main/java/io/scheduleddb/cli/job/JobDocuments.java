package io.scheduleddb.cli.job;

import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.List;

/// Converts a job as the server returns it to the form that users write.
public final class JobDocuments {
  private JobDocuments() {}

  /// Returns the elements of a list of names, such as `after`.
  public static List<String> names(JsonObject job, String field) {
    return job.get(field) instanceof JsonArray names
        ? names.stream().map(JsonFields::text).toList()
        : List.of();
  }

  /// Returns a job that the server can check in place of a dependent job whose predecessors don't
  /// exist yet.
  public static JsonObject standIn(JsonObject dependent) {
    JsonObject rest =
        JsonDocuments.without(dependent, List.of("after", "after_outcome", "delay", "type"));
    return JsonDocuments.JSON
        .createObjectBuilder()
        .add("misfire_policy", "fire_all")
        .addAll(JsonDocuments.JSON.createObjectBuilder(rest))
        .add("manual", true)
        .build();
  }

  /// Removes a job's read-only fields. Unknown fields are kept, because a newer server may use
  /// them.
  public static JsonObject editable(JsonObject job) {
    return JsonDocuments.without(job, JobSchema.SHOWN);
  }

  /// Removes a cron job's `dst_overlap` if it follows from the expression, so that another
  /// expression doesn't inherit it. The canonical form of a periodic hour field begins with `*`.
  static JsonObject withoutDefaultDstOverlap(JsonObject job) {
    String[] fields = JsonFields.text(job, "cron_normalized").split(" ", -1);
    if (fields.length < 5) {
      return job;
    }
    String standard = fields[fields.length == 5 ? 1 : 2].startsWith("*") ? "twice" : "once";
    return JsonFields.text(job, "dst_overlap").equals(standard)
        ? JsonDocuments.without(job, List.of("dst_overlap"))
        : job;
  }

  /// Warns if the definition of a job that will run describes it as paused.
  public static void warnIfPaused(JsonObject job, Terminal terminal) {
    boolean hasFlag = JsonFields.isTrue(job, "paused");
    if (hasFlag || JsonFields.text(job, "status").equals("paused")) {
      String id = JsonFields.text(job, "id");
      terminal.say(
          "Warning: %s was not applied to %s; run jobs pause to keep it from running, or create jobs with apply --paused"
              .formatted(
                  hasFlag ? "paused: true" : "status: paused",
                  id.isEmpty() ? "the job" : "job/" + id));
    }
  }
}
