package io.scheduleddb.cli.importer.entry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Turns the parents of imported jobs into dependencies, once the jobs have their IDs.
final class ImportedParents {
  private ImportedParents() {}

  /// Rejects each job that doesn't lead back to an imported job with a schedule.
  static void link(ImportResult result) {
    Map<String, List<ImportedJob>> children = new LinkedHashMap<>();
    Deque<ImportedJob> linked = new ArrayDeque<>();
    for (ImportedJob job : result.jobs()) {
      if (job.schedule().parent().isEmpty()) {
        linked.add(job);
      } else {
        children.computeIfAbsent(job.schedule().parent(), _ -> new ArrayList<>()).add(job);
      }
    }
    while (!linked.isEmpty() && !children.isEmpty()) {
      ImportedJob parent = linked.remove();
      for (ImportedJob child :
          Objects.requireNonNullElse(
              children.remove(parent.names().getFirst()), List.<ImportedJob>of())) {
        child.schedule().setPredecessor(parent.id());
        linked.add(child);
      }
    }
    children.forEach((parent, orphans) ->
        orphans.forEach(
            job -> result.reject(job, "it runs after " + parent + ", which is not imported")));
  }
}
