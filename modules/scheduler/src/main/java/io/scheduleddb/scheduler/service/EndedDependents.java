package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.JobStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the recurring jobs that a deletion leaves without a predecessor that they need. The result
/// is for warnings, so it may be incomplete in a large graph. An instance serves one search.
final class EndedDependents {
  private static final int MAX_FOUND_JOBS = 10;
  private static final int MAX_READ_EDGES = 10_000;

  private final JobStore.Reader reader;
  private final DependencyStore.Reader graph;

  /// Maps the number of each job that ends to the deleted job that causes this.
  private final Map<Long, JobId> ending = new LinkedHashMap<>();

  private int edgesLeft = MAX_READ_EDGES;

  EndedDependents(JobStore.Reader reader) {
    this.reader = reader;
    this.graph = reader.dependencies();
  }

  /// Implements [io.scheduleddb.api.service.JobService#endedByDeleting].
  Map<JobId, JobId> find(List<JobId> deleted, Predicate<Job> isLeftOut) {
    for (JobId id : deleted) {
      GraphNode node = graph.node(id);
      if (node != null && keepsRunning(node)) {
        ending.put(node.job(), id);
      }
    }
    Map<JobId, JobId> found = new LinkedHashMap<>();
    Deque<Long> unvisited = new ArrayDeque<>(ending.keySet());
    while (!unvisited.isEmpty() && edgesLeft > 0) {
      long predecessor = unvisited.remove();
      JobId cause = Objects.requireNonNull(ending.get(predecessor));
      for (Dependency edge : graph.dependents(predecessor, 0, edgesLeft)) {
        if (edgesLeft-- <= 0 || found.size() == MAX_FOUND_JOBS) {
          return found;
        }
        Job job = ends(edge.job()) ? reader.job(edge.job()) : null;
        if (job != null) {
          ending.put(job.number(), cause);
          unvisited.add(job.number());
          if (!isLeftOut.test(job)) {
            found.put(job.id(), cause);
          }
        }
      }
    }
    return found;
  }

  private boolean ends(long job) {
    if (!keepsRunning(graph.node(job))) {
      return false;
    }
    Job dependent = reader.job(job);
    if (dependent != null
        && dependent.spec().schedule() instanceof Schedule.After after
        && after.outcome() == AfterOutcome.COMPLETED) {
      return true;
    }
    List<Dependency> edges = graph.predecessors(job);
    edgesLeft -= edges.size();
    return edges.stream().noneMatch(edge -> keepsRunning(graph.node(edge.predecessor())));
  }

  private boolean keepsRunning(@Nullable GraphNode node) {
    return node != null
        && node.recurring()
        && !node.status().isFinal()
        && !ending.containsKey(node.job());
  }
}
