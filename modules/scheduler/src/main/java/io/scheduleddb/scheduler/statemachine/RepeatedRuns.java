package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.policy.Descendants;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Repeats the part of a run that follows a redelivered or backfilled execution.
///
/// All descendants return to waiting at once, and forget what they have received from each other. A
/// job with several predecessors therefore runs once, after all of them have run again.
final class RepeatedRuns {
  private RepeatedRuns() {}

  /// Returns why the descendants of a job can't repeat a run, or null if they can.
  static @Nullable Problem conflict(Job job, Instant execution, ReadContext context) {
    Instant due = DependentRun.of(job, execution);
    List<Long> jobs;
    try {
      jobs = targets(reachable(job, context));
    } catch (ProblemException tooMany) {
      return tooMany.problem();
    }
    return jobs.stream().anyMatch(each -> isRunning(each, due, context))
            || hasSignals(job.number(), due, context)
        ? Problem.of(
            Problem.Kind.CONFLICT,
            "a dependent of job \""
                + job.id()
                + "\" is still open in this run; retry when it has ended")
        : null;
  }

  /// Makes the descendants of a job wait for its execution, which is about to be opened. The caller
  /// has ruled out a [#conflict].
  static void repeat(Job job, Instant execution, ApplyContext context) {
    DependencyStore.Writer store = context.dependencies();
    Instant due = DependentRun.of(job, execution);
    List<Dependency> edges = reachable(job, context);
    for (Dependency edge : edges) {
      store.removeResult(edge.job(), due, edge.name());
      context.putNote(edge.job(), due, ExecutionNote.failureVia(edge.name()), null);
    }
    long graph = DependentRuns.root(job, context);
    targets(edges).forEach(each -> transitions(each, context).waitAgain(due, graph));
    if (DependentRuns.isDependent(job) && job.spec().schedule().recurring()) {
      transitions(job.number(), context).runAgain(due);
    } else if (!edges.isEmpty()) {
      context.putNote(job.number(), execution, ExecutionNote.REPEATS_RUN, true);
    }
  }

  /// Signals the end of an execution to the run that it repeated as the root. Its outcome doesn't
  /// reach that run if the job or all of its dependents have since moved to another graph.
  static void ended(Job job, Instant execution, Cause cause, ApplyContext context) {
    if (cause.origin().isRedeliveryOrBackfill()
        && context.dependencies().firstRun(job.number(), execution, DependentRun.State.WAITING)
            != null
        && context.has(LogFeature.REVIVED_DEPENDENTS)) {
      Signals.raise(job.number(), execution, job.number(), null, context);
    }
  }

  /// Returns the edges that an outcome of `job` can travel along. It doesn't pass a cancelled job,
  /// or one of another type.
  private static List<Dependency> reachable(Job job, ReadContext context) {
    List<Dependency> edges = new Descendants(context.dependencies(), job).edges();
    Map<Long, GraphNode> nodes = new HashMap<>();
    edges.forEach(edge -> nodes.computeIfAbsent(edge.job(), context.dependencies()::node));
    Function<Dependency, GraphNode> target = edge -> Objects.requireNonNull(nodes.get(edge.job()));
    Set<Long> reached = new HashSet<>(Set.of(job.number()));
    List<Dependency> reachable = new ArrayList<>();
    for (Dependency edge :
        edges.stream()
            .filter(each -> nodes.containsKey(each.job()))
            .sorted(Comparator.comparing(target.andThen(GraphNode::depth)))
            .toList()) {
      GraphNode node = target.apply(edge);
      if (reached.contains(edge.predecessor())
          && node.status() != JobStatus.CANCELLED
          && node.recurring() == job.spec().schedule().recurring()) {
        reached.add(edge.job());
        reachable.add(edge);
      }
    }
    return reachable;
  }

  private static List<Long> targets(List<Dependency> edges) {
    return edges.stream().map(Dependency::job).distinct().toList();
  }

  private static boolean isRunning(long job, Instant due, ReadContext context) {
    return (due.equals(DependentRun.ONCE)
            ? context.hasOpen(job) || hasNextTime(job, context)
            : context.store().entry(job, due) != null)
        || hasSignals(job, due, context)
        || Stream.ofNullable(context.steps(job, due))
            .anyMatch(records -> records.state().openChildren > 0);
  }

  private static boolean hasNextTime(long number, ReadContext context) {
    Job job = context.store().job(number);
    return job != null && job.nextDue() != null;
  }

  private static boolean hasSignals(long job, Instant due, ReadContext context) {
    GraphNode node = context.dependencies().node(job);
    return node != null && context.dependencies().hasSignals(node.root(), due);
  }

  private static DependentRunTransitions transitions(long job, ApplyContext context) {
    return new DependentRunTransitions(Objects.requireNonNull(context.writer().job(job)), context);
  }
}
