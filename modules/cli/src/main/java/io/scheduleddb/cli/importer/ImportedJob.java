package io.scheduleddb.cli.importer;

import jakarta.json.JsonObject;
import java.util.List;

/// A job that was converted from an entry of another scheduler.
///
/// @param origin the entry's location, such as `line 4`
/// @param job the job's fields, in the format that `apply` accepts
/// @param expression the entry's original schedule
/// @param zone the time zone of that schedule
/// @param notes how the job behaves differently from the entry
record ImportedJob(
    String origin, JsonObject job, String expression, String zone, List<String> notes) {
  ImportedJob {
    notes = List.copyOf(notes);
  }

  String id() {
    return job.getString("id");
  }
}
