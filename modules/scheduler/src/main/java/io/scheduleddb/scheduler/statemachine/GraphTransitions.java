package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.policy.DependencyRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Maintains the edges of jobs that are created or replaced.
final class GraphTransitions {
  private static final String REPLACED = "the job was replaced";

  private GraphTransitions() {}

  /// Validates the predecessors of a job that `store` then creates or replaces, and links the job
  /// to them.
  ///
  /// @param stored the job that is being replaced, or null
  /// @param store gets the resolved spec, and whether the job's predecessors change
  static Reply withLinks(
      JobSpec spec,
      @Nullable Job stored,
      ApplyContext context,
      BiFunction<JobSpec, Boolean, Reply> store) {
    if (!(spec.schedule() instanceof Schedule.After)
        && (stored == null || !context.dependencies().mayBeInUse())) {
      return store.apply(spec, false);
    }
    Resolved resolved;
    try {
      resolved = resolve(spec, stored, context);
    } catch (ProblemException refusal) {
      return new Reply.Refused(refusal.problem());
    }
    Reply reply = store.apply(resolved.spec, resolved.relinks());
    DependencyRules.Links links = resolved.links;
    return links != null && reply instanceof Reply.Stored(Job job, boolean created, _)
        ? new Reply.Stored(link(job, stored, links, context), created)
        : reply;
  }

  /// A spec whose predecessors are valid.
  ///
  /// @param links the job's new position, or null if the graph stays as it is
  record Resolved(JobSpec spec, DependencyRules.@Nullable Links links) {
    /// Returns whether the job gets other predecessors, even if they have the same IDs.
    boolean relinks() {
      return links != null && spec.schedule() instanceof Schedule.After;
    }
  }

  /// Validates the predecessors of a new job, or of the replacement of `stored`.
  ///
  /// @throws ProblemException if the graph doesn't allow the spec
  static Resolved resolve(JobSpec spec, @Nullable Job stored, ReadContext context) {
    if (stored != null && hasSameLinks(spec, stored, context)) {
      return new Resolved(
          spec.schedule() instanceof Schedule.After
              ? spec.copy(it -> it.schedule = stored.spec().schedule())
              : spec,
          null);
    }
    DependencyRules.Links links = new DependencyRules(context.dependencies()).resolve(spec, stored);
    return new Resolved(links.spec(), links);
  }

  /// Returns whether a replacement leaves the graph as it is. It doesn't if a predecessor was
  /// deleted and another job now has its ID.
  private static boolean hasSameLinks(JobSpec spec, Job stored, ReadContext context) {
    Schedule before = stored.spec().schedule();
    if (!(spec.schedule() instanceof Schedule.After after)) {
      return !(before instanceof Schedule.After)
          && before.recurring() == spec.schedule().recurring();
    }
    Schedule requested = after.repeats() == null ? after.resolved(before.recurring()) : after;
    return requested.equals(before)
        && (before.recurring() || spec.policies().pauseAfterFailures() == 0)
        && context.dependencies().predecessors(stored.number()).stream()
            .allMatch(edge -> {
              GraphNode node = context.dependencies().node(spec.id().sibling(edge.name()));
              return node == null
                  || node.job() == edge.predecessor()
                  || standsForPurgedJob(node, context);
            });
  }

  /// Returns whether a one-time job only took the place of one that was purged without a marker.
  /// Dependents of that job have its outcome, and must not wait or run again.
  private static boolean standsForPurgedJob(GraphNode node, ReadContext context) {
    Job job = context.store().job(node.job());
    return job != null
        && !node.recurring()
        && job.isDeclarationMarker()
        && Declarations.wasCreatedEnded(job);
  }

  /// Stores the edges of a job that has just been stored, and returns the job as it is afterward.
  static Job link(
      Job job, @Nullable Job before, DependencyRules.Links links, ApplyContext context) {
    DependencyStore.Writer store = context.dependencies();
    boolean recurring = job.spec().schedule().recurring();
    Set<String> names = Set.copyOf(job.spec().schedule().predecessors());
    if (before != null) {
      List<Dependency> old = store.predecessors(job.number());
      store.unlink(job.number());
      old.stream().filter(edge -> names.contains(edge.name())).forEach(store::put);
      forgetFailures(
          before, old.stream().filter(edge -> !names.contains(edge.name())).toList(), context);
      endRuns(before, job, context);
    }
    links
        .predecessors()
        .forEach((name, node) ->
            store.put(
                new Dependency(
                    job.number(), name, node.job(), recurring && node.status().isFinal())));
    links
        .moved()
        .forEach(node -> store.place(node.job(), node.root(), node.depth(), node.version()));
    if (before != null
        ? before.spec().schedule() instanceof Schedule.After || !names.isEmpty()
        : !names.isEmpty()) {
      store.place(
          job.number(),
          Objects.requireNonNullElse(links.root(), job.number()),
          links.depth(),
          job.revision());
    }
    if (names.isEmpty() || recurring || job.isDeclarationMarker()) {
      return DependencyTransitions.refreshStatus(job, context);
    }
    new DependentRunTransitions(job, context).begin();
    return Objects.requireNonNull(context.writer().job(job.number()));
  }

  /// Keeps the failures of former predecessors from deciding a run that is yet to be decided.
  private static void forgetFailures(Job job, List<Dependency> removed, ApplyContext context) {
    List<Instant> runs =
        job.spec().schedule().recurring()
            ? DependentRuns.openRuns(job, context).stream().map(DependentRun::due).toList()
            : List.of(DependentRun.ONCE);
    for (Instant run : runs) {
      if (new PredecessorResults(job, run, context).hasUpstreamFailure()) {
        removed.forEach(edge ->
            context.putNote(job.number(), run, ExecutionNote.failureVia(edge.name()), null));
      }
    }
  }

  /// Ends the open runs of a replaced job, except those that its new schedule continues.
  private static void endRuns(Job before, Job job, ApplyContext context) {
    boolean continues = job.spec().schedule() instanceof Schedule.After after && after.recurring();
    for (DependentRun run : DependentRuns.openRuns(before, context)) {
      boolean isOpen = context.entry(job, run.due()) != null;
      if (run.due().equals(DependentRun.ONCE)) {
        context.dependencies().remove(run);
      } else if (!continues) {
        context.dependencies().remove(run);
        Signals.raise(run.graph(), run.due(), job.number(), null, context);
        if (!isOpen) {
          context.executions().pass(job.number(), run.due(), Outcome.CANCELLED, REPLACED);
        }
      } else if (run.state() == DependentRun.State.UNBLOCKED && !isOpen) {
        context.executions().pass(job.number(), run.due(), Outcome.CANCELLED, REPLACED);
      }
    }
  }

  /// Notes that the cluster of a backup may have started a job until now. The mark is the latest
  /// scheduled time whose delay has passed. A restore applies this command without a log, so its
  /// effect depends on no log format.
  static Reply markRestored(DependencyCommand.MarkRestored command, ApplyContext context) {
    Job job = context.writer().job(command.job());
    Instant until =
        job != null && job.spec().schedule() instanceof Schedule.After after && after.recurring()
            ? context.now().minus(after.delay())
            : context.now();
    context.dependencies().setMark(command.job(), DependencyStore.Mark.RESTORED, until);
    return new Reply.Done();
  }
}
