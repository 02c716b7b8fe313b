package io.scheduleddb.cli.job;

import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;

/// Converts a job as the server returns it to the form that users write.
public final class JobDocuments {
  private JobDocuments() {}

  /// Removes a job's read-only fields. Unknown fields are kept, because a newer server may use
  /// them.
  public static JsonObject editable(JsonObject job) {
    return JsonDocuments.without(job, JobSchema.SHOWN);
  }
}
