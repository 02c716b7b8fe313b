package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.job.JobDocuments;
import io.scheduleddb.cli.terminal.CliException;
import jakarta.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Sorts jobs so that each comes after its predecessors, and otherwise keeps their order.
final class DependencyOrder {
  private DependencyOrder() {}

  /// Returns the IDs of `jobs` in that order.
  ///
  /// @throws CliException if the jobs form a cycle
  static List<String> of(Map<String, JsonObject> jobs) {
    Set<String> sorted = new LinkedHashSet<>();
    // The jobs that are being visited, each with its remaining predecessors.
    LinkedHashMap<String, Iterator<String>> path = new LinkedHashMap<>();
    for (String start : jobs.keySet()) {
      String next = start;
      do {
        JsonObject job = jobs.get(next);
        if (path.containsKey(next)) {
          throw cycle(path.keySet(), next);
        }
        if (job != null && !sorted.contains(next)) {
          path.put(next, JobDocuments.names(job, "after").iterator());
        }
        while (!path.isEmpty() && !path.lastEntry().getValue().hasNext()) {
          sorted.add(path.pollLastEntry().getKey());
        }
        next = path.isEmpty() ? start : path.lastEntry().getValue().next();
      } while (!path.isEmpty());
    }
    return List.copyOf(sorted);
  }

  /// Returns the resources with the jobs last, and in that order.
  static List<Resource> sorted(List<Resource> resources) {
    Map<String, JsonObject> jobs = new LinkedHashMap<>();
    resources.stream()
        .filter(each -> each.kind() == Resource.Kind.JOB)
        .forEach(job -> jobs.put(job.name(), job.body()));
    Map<String, Integer> positions = new HashMap<>();
    of(jobs).forEach(id -> positions.put(id, positions.size()));
    return resources.stream()
        .sorted(
            Comparator.comparingInt(each ->
                each.kind() == Resource.Kind.JOB ? positions.getOrDefault(each.name(), 0) : -1))
        .toList();
  }

  private static CliException cycle(Set<String> path, String first) {
    String jobs =
        path.stream().dropWhile(id -> !id.equals(first)).collect(Collectors.joining(" after "));
    return CliException.badData(
        "the dependencies form a cycle: " + jobs + " after " + first + "; nothing was changed");
  }
}
