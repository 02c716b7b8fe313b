package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/// Marks the output of an `import` that skipped entries, so that `apply --prune` doesn't delete
/// their jobs.
///
/// The marker is data, because converters drop comments and pipes drop exit codes. The document has
/// a field that lists what is missing, which also works when there are no jobs. Each job has a
/// label, which survives when a tool such as `jq` extracts the jobs. `apply` stores neither the
/// field nor the label.
public final class PartialImport {
  static final String FIELD = "partial_import";
  static final String LABEL = "partial-import";

  private PartialImport() {}

  /// Returns a document for `apply`, which is marked unless `skipped` is empty.
  public static JsonObject document(List<JsonObject> jobs, List<String> skipped) {
    JsonObjectBuilder document = JsonDocuments.JSON.createObjectBuilder();
    if (!skipped.isEmpty()) {
      document.add(FIELD, JsonDocuments.JSON.createArrayBuilder(skipped));
    }
    JsonArrayBuilder list = JsonDocuments.JSON.createArrayBuilder();
    jobs.forEach(job -> list.add(skipped.isEmpty() ? job : marked(job)));
    return document.add("jobs", list).build();
  }

  private static JsonObject marked(JsonObject job) {
    JsonObjectBuilder labels =
        JsonDocuments.JSON.createObjectBuilder(JsonFields.object(job, "labels"));
    return JsonDocuments.JSON
        .createObjectBuilder(job)
        .add("labels", labels.add(LABEL, "true"))
        .build();
  }

  /// Returns whether a document or a job has the marker.
  static boolean isMarked(JsonObject object) {
    return object.containsKey(FIELD) || JsonFields.object(object, "labels").containsKey(LABEL);
  }

  /// Returns a job without the label.
  static JsonObject unmarked(JsonObject job) {
    if (!JsonFields.object(job, "labels").containsKey(LABEL)) {
      return job;
    }
    JsonObject labels = JsonDocuments.without(JsonFields.object(job, "labels"), List.of(LABEL));
    JsonObjectBuilder copy = JsonDocuments.JSON.createObjectBuilder(job);
    return (labels.isEmpty() ? copy.remove("labels") : copy.add("labels", labels)).build();
  }

  static String refusal(String position) {
    return position
        + ": this is the output of an import that skipped entries, and --prune would delete their"
        + " jobs. Apply it without --prune, or fix or remove those entries and import again";
  }
}
