package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Sorts the jobs of a batch so that each comes after those of its predecessors that are in it.
final class BatchOrder {
  private BatchOrder() {}

  /// Returns the keys of `specs` in that order.
  ///
  /// @throws ProblemException if the jobs form a cycle
  static List<Integer> of(Map<Integer, JobSpec> specs) {
    Map<String, Integer> byName = new HashMap<>();
    specs.forEach((index, spec) -> byName.putIfAbsent(spec.id().name(), index));
    Set<Integer> sorted = new LinkedHashSet<>();
    // The jobs that are being visited, each with its remaining predecessors.
    LinkedHashMap<Integer, Iterator<String>> path = new LinkedHashMap<>();
    for (int start : specs.keySet()) {
      if (!sorted.contains(start)) {
        path.put(start, predecessors(specs, start));
      }
      while (!path.isEmpty()) {
        Iterator<String> remaining = path.lastEntry().getValue();
        if (!remaining.hasNext()) {
          sorted.add(path.pollLastEntry().getKey());
          continue;
        }
        Integer next = byName.get(remaining.next());
        if (next != null && path.containsKey(next)) {
          throw cycle(specs, path.keySet(), next);
        }
        if (next != null && !sorted.contains(next)) {
          path.put(next, predecessors(specs, next));
        }
      }
    }
    return List.copyOf(sorted);
  }

  private static Iterator<String> predecessors(Map<Integer, JobSpec> specs, int index) {
    return Objects.requireNonNull(specs.get(index)).schedule().predecessors().iterator();
  }

  private static ProblemException cycle(Map<Integer, JobSpec> specs, Set<Integer> path, int first) {
    List<String> names =
        Stream.concat(path.stream().dropWhile(index -> index != first), Stream.of(first))
            .map(index -> Objects.requireNonNull(specs.get(index)).id().name())
            .toList();
    return new ProblemException(DependencyRules.cycle(names).problem().of(first));
  }
}
