package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the predecessors of a job and determines its position in the graph. The state machine
/// decides with these rules, and previews apply them to the local store.
///
/// Every method throws a [ProblemException] if a job is rejected.
public final class DependencyRules {
  /// The maximum number of predecessors that the jobs of one atomic batch name in total.
  private static final int MAX_EDGES_PER_BATCH = 10_000;

  private final DependencyStore.Reader store;

  /// The jobs of a batch that aren't stored yet. Their numbers are negative.
  private final Map<JobId, GraphNode> planned = new HashMap<>();

  public DependencyRules(DependencyStore.Reader store) {
    this.store = store;
  }

  /// A valid set of predecessors.
  ///
  /// @param spec the spec with a resolved schedule
  /// @param predecessors the existing ones by name, in the order of the spec
  /// @param root as in [GraphNode], or null if the job is its own root
  /// @param moved the new positions of the job's descendants
  public record Links(
      JobSpec spec,
      Map<String, GraphNode> predecessors,
      @Nullable Long root,
      int depth,
      List<GraphNode> moved) {}

  /// Resolves the spec of a new job, or the replacement of `stored`. A replacement may keep naming
  /// a predecessor that has been deleted or purged.
  public Links resolve(JobSpec spec, @Nullable Job stored) {
    Map<String, GraphNode> predecessors = predecessors(spec, stored);
    int depth = predecessors.values().stream().mapToInt(each -> each.depth() + 1).max().orElse(0);
    GraphNode self = stored == null ? null : store.node(stored.number());
    if (self == null || stored == null) {
      return links(spec, predecessors, depth, null);
    }
    Descendants descendants = new Descendants(store, stored);
    if (depth > self.depth()) {
      descendants.rejectCycle(predecessors);
    }
    Links links = links(spec, predecessors, depth, stored);
    if (links.spec.schedule().recurring() != self.recurring()) {
      descendants.rejectChangeOfType();
    }
    long root = Objects.requireNonNullElse(links.root, self.job());
    return depth <= self.depth() && root == self.root()
        ? links
        : new Links(links.spec, predecessors, links.root, depth, descendants.moved(root, depth));
  }

  /// Resolves the new jobs of an atomic batch, which may name each other in any order.
  ///
  /// @param specs by position in the batch
  /// @return the resolved specs by position, with each job after its predecessors
  public Map<Integer, JobSpec> resolveAll(Map<Integer, JobSpec> specs) {
    int edges =
        specs.values().stream().mapToInt(each -> each.schedule().predecessors().size()).sum();
    if (edges > MAX_EDGES_PER_BATCH) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE,
          "the atomic batch names %d predecessors in total, and the limit is %d; split it"
              .formatted(edges, MAX_EDGES_PER_BATCH));
    }
    Map<Integer, JobSpec> resolved = new LinkedHashMap<>();
    for (int index : BatchOrder.of(specs)) {
      try {
        resolved.put(index, plan(Objects.requireNonNull(specs.get(index))));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(index));
      }
    }
    return resolved;
  }

  /// Resolves a new job, and lets later jobs name it although it isn't stored.
  public JobSpec plan(JobSpec spec) {
    Links links = resolve(spec, null);
    long number = -1L - planned.size();
    long root = Objects.requireNonNullElse(links.root, number);
    planned.putIfAbsent(
        spec.id(),
        new GraphNode(
            number, links.spec.schedule().recurring(), JobStatus.PENDING, root, links.depth, 0));
    return links.spec;
  }

  private Map<String, GraphNode> predecessors(JobSpec spec, @Nullable Job stored) {
    Set<String> before =
        stored == null ? Set.of() : Set.copyOf(stored.spec().schedule().predecessors());
    Map<String, GraphNode> found = new LinkedHashMap<>();
    for (String name : spec.schedule().predecessors()) {
      JobId id = spec.id().sibling(name);
      if (id.equals(spec.id())) {
        throw cycle(List.of(name, name));
      }
      // The history of a notification may contain credentials.
      GraphNode node =
          id.isNotification() ? null : planned.containsKey(id) ? planned.get(id) : store.node(id);
      if (node != null) {
        found.put(name, node);
      } else if (!before.contains(name)) {
        throw unknown(spec, name);
      }
    }
    return found;
  }

  private Links links(
      JobSpec spec, Map<String, GraphNode> predecessors, int depth, @Nullable Job stored) {
    if (!(spec.schedule() instanceof Schedule.After after)) {
      return new Links(spec, predecessors, null, depth, List.of());
    }
    GraphNode first =
        Objects.requireNonNull(
            predecessors.isEmpty()
                ? store.node(Objects.requireNonNull(stored).number())
                : predecessors.values().iterator().next());
    boolean recurring = first.recurring();
    if (stored != null && recurring != stored.spec().schedule().recurring()) {
      after.predecessors().stream()
          .filter(name -> !predecessors.containsKey(name))
          .findFirst()
          .ifPresent(name -> {
            throw unknown(spec, name);
          });
    }
    predecessors.forEach(
        (name, node) -> requireSameSchedule(spec, name, node, first, predecessors));
    requireType(spec, after, recurring);
    return new Links(
        spec.copy(it -> it.schedule = after.resolved(recurring)),
        predecessors,
        recurring ? first.root() : null,
        depth,
        List.of());
  }

  private static void requireSameSchedule(
      JobSpec spec, String name, GraphNode node, GraphNode first, Map<String, GraphNode> all) {
    String other = all.keySet().iterator().next();
    if (node.recurring() != first.recurring()) {
      throw bad(
          spec,
          name,
          "\"%s\" is %s, but \"%s\" is %s; all predecessors must have the same type"
              .formatted(name, type(node.recurring()), other, type(first.recurring())));
    }
    if (node.recurring() && node.root() != first.root()) {
      throw bad(
          spec,
          name,
          "\"%s\" and \"%s\" follow different schedules; recurring predecessors must all lead back to one job"
              .formatted(name, other));
    }
  }

  private static void requireType(JobSpec spec, Schedule.After after, boolean recurring) {
    Boolean requested = after.repeats();
    if (requested != null && requested != recurring) {
      throw new ProblemException(
          Problem.field(
              "/type",
              "is %s, but the predecessors are %s".formatted(type(requested), type(recurring))));
    }
    if (!recurring && spec.policies().pauseAfterFailures() > 0) {
      throw new ProblemException(
          Problem.field("/pause_after_failures", "is allowed only for recurring jobs"));
    }
  }

  private static String type(boolean recurring) {
    return recurring ? "recurring" : "one_time";
  }

  private static ProblemException unknown(JobSpec spec, String name) {
    return new ProblemException(
        Schedule.After.unknown(spec.schedule().predecessors().indexOf(name), name));
  }

  private static ProblemException bad(JobSpec spec, String name, String detail) {
    return new ProblemException(
        Problem.field("/after/" + spec.schedule().predecessors().indexOf(name), detail));
  }

  /// @param names each job runs after the next one, and the last equals the first
  static ProblemException cycle(List<String> names) {
    int shown = 10;
    List<String> path =
        names.size() <= shown + 1
            ? names
            : Stream.concat(
                    names.stream().limit(shown - 1),
                    Stream.of("...", names.get(names.size() - 2), names.getLast()))
                .toList();
    return new ProblemException(
        Problem.Kind.DEPENDENCY_CYCLE,
        "the dependencies form a cycle: " + String.join(" after ", path));
  }
}
