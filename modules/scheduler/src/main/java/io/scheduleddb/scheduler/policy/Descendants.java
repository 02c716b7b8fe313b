package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.DependencyStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The jobs that depend on a job, directly or indirectly. They are read on demand.
public final class Descendants {
  /// The maximum number of edges that one request reads.
  private static final int MAX_EDGES = 10_000;

  /// The maximum number of edges of a repeated run, which one transaction resets.
  private static final int MAX_REPEATED_EDGES = 2_500;

  private final DependencyStore.Reader store;
  private final Job job;

  /// For each descendant, the edge through which it was reached.
  private final Map<Long, Dependency> reached = new LinkedHashMap<>();

  private final List<Dependency> downstream = new ArrayList<>();
  private boolean isRead;
  private int edges;

  public Descendants(DependencyStore.Reader store, Job job) {
    this.store = store;
    this.job = job;
  }

  /// Returns the edges that lead away from the job or from one of its descendants.
  ///
  /// @throws ProblemException if there are too many to repeat
  public List<Dependency> edges() {
    read();
    if (downstream.size() > MAX_REPEATED_EDGES) {
      throw conflict(
          "has %d dependencies downstream, and include_dependents allows %d"
              .formatted(downstream.size(), MAX_REPEATED_EDGES));
    }
    return List.copyOf(downstream);
  }

  /// Throws if one of the job's new predecessors depends on the job.
  void rejectCycle(Map<String, GraphNode> predecessors) {
    read();
    predecessors.forEach((name, node) -> {
      if (reached.containsKey(node.job())) {
        List<String> path = new ArrayList<>(List.of(job.id().name(), name));
        for (Dependency edge = reached.get(node.job());
            edge != null;
            edge = reached.get(edge.predecessor())) {
          path.add(edge.name());
        }
        throw DependencyRules.cycle(path);
      }
    });
  }

  /// Throws if an unfinished job depends on the job, because its type follows that of the job.
  void rejectChangeOfType() {
    for (Dependency edge : dependents(job.number())) {
      if (!node(edge.job()).status().isFinal()) {
        throw conflict(
            "can't change between one-time and recurring while other jobs depend on it; change or delete those first");
      }
    }
  }

  /// Returns the positions that the descendants have once the job has this root and depth. A job
  /// takes the root of its first predecessor: while the branches of a graph move to another
  /// schedule one by one, its predecessors may have different ones.
  List<GraphNode> moved(long root, int depth) {
    read();
    Map<Long, GraphNode> moved = new LinkedHashMap<>();
    moved.put(job.number(), at(node(job.number()), root, depth));
    edges = 0;
    // The old depths are a topological order.
    for (GraphNode node :
        reached.keySet().stream()
            .map(this::node)
            .sorted(Comparator.comparingInt(GraphNode::depth))
            .toList()) {
      List<GraphNode> predecessors = new ArrayList<>();
      for (Dependency edge : counted(store.predecessors(node.job()))) {
        GraphNode predecessor =
            moved.containsKey(edge.predecessor())
                ? moved.get(edge.predecessor())
                : store.node(edge.predecessor());
        if (predecessor != null) {
          predecessors.add(predecessor);
        }
      }
      int below = predecessors.stream().mapToInt(GraphNode::depth).max().orElseThrow() + 1;
      moved.put(
          node.job(),
          at(node, node.recurring() ? predecessors.getFirst().root() : node.job(), below));
    }
    moved.remove(job.number());
    return List.copyOf(moved.values());
  }

  private static GraphNode at(GraphNode node, long root, int depth) {
    return new GraphNode(node.job(), node.recurring(), node.status(), root, depth, node.version());
  }

  private void read() {
    Deque<Long> unread = new ArrayDeque<>(isRead ? List.of() : List.of(job.number()));
    isRead = true;
    while (!unread.isEmpty()) {
      for (Dependency edge : counted(dependents(unread.remove()))) {
        downstream.add(edge);
        // Outside of a transaction, concurrent changes can make the job appear as its own
        // descendant.
        if (edge.job() != job.number() && reached.putIfAbsent(edge.job(), edge) == null) {
          unread.add(edge.job());
        }
      }
    }
  }

  private List<Dependency> dependents(long predecessor) {
    return store.dependents(predecessor, 0, MAX_EDGES + 1);
  }

  private List<Dependency> counted(List<Dependency> more) {
    edges += more.size();
    if (edges > MAX_EDGES) {
      throw conflict(
          "can't be changed, because more than %d dependencies are downstream of the job"
              .formatted(MAX_EDGES));
    }
    return more;
  }

  private GraphNode node(long number) {
    GraphNode node = store.node(number);
    if (node == null) {
      throw conflict("has a dependent job that was deleted concurrently; retry the request");
    }
    return node;
  }

  private ProblemException conflict(String detail) {
    return new ProblemException(Problem.Kind.CONFLICT, "job \"" + job.id() + "\" " + detail);
  }
}
