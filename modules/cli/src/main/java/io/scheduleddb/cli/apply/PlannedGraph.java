package io.scheduleddb.cli.apply;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tracks the jobs whose place in a dependency graph an `apply` changes. The server can't check
/// their dependents in advance, because it would do so against the current graph.
final class PlannedGraph {
  private final Set<String> created = new HashSet<>();
  private final Set<String> moved = new HashSet<>();
  private final Set<String> left = new HashSet<>();

  /// Notes a planned job, which must come after its predecessors.
  void add(Change change) {
    JsonObject before = change.before();
    if (before == null) {
      created.add(change.resource().name());
    } else {
      List<String> kept = JobDocuments.names(change.after(), "after");
      JobDocuments.names(before, "after").stream()
          .filter(id -> !kept.contains(id))
          .forEach(left::add);
    }
    if (before == null
        || followsMoved(change.after())
        || Stream.of("type", "after")
            .anyMatch(field -> !Objects.equals(before.get(field), change.after().get(field)))) {
      moved.add(change.resource().name());
    }
  }

  boolean isCreated(String id) {
    return created.contains(id);
  }

  /// Returns whether an earlier change removes a dependent from this job.
  boolean losesDependent(String id) {
    return left.contains(id);
  }

  boolean followsMoved(JsonObject job) {
    return JobDocuments.names(job, "after").stream().anyMatch(moved::contains);
  }

  /// Returns whether a predecessor is created. An existing job that already names it still refers
  /// to a deleted job, and must be stored again.
  boolean followsCreated(JsonObject job) {
    return JobDocuments.names(job, "after").stream().anyMatch(created::contains);
  }

  /// Returns what the server would show for `job`, given its preview of [JobDocuments#standIn].
  static JsonObject withDependencies(
      JsonObject preview, JsonObject job, @Nullable JsonObject before) {
    JsonObjectBuilder shown = JsonDocuments.JSON.createObjectBuilder(preview).remove("manual");
    String outcome = JsonFields.text(job, "after_outcome");
    shown
        .add("after", job.get("after"))
        .add("after_outcome", outcome.isEmpty() ? "completed" : outcome);
    String text = JsonFields.text(job, "delay");
    Duration delay = text.isEmpty() ? Duration.ZERO : DurationParser.parse(text);
    if (delay == null || !delay.isZero()) {
      shown.add("delay", delay == null ? text : delay.toString());
    }
    if (before != null && JsonFields.text(before, "type").equals("one_time")) {
      shown.add("type", "one_time");
      if (JsonFields.text(preview, "overlap_policy").equals("skip")) {
        shown.remove("overlap_policy");
      }
    } else if (JsonFields.text(preview, "overlap_policy").equals("skip")) {
      shown.add("triggered_runs", job.getString("triggered_runs", "wait"));
    }
    return shown.build();
  }
}
