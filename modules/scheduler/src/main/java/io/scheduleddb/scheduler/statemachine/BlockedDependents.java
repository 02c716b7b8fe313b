package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Marks the recurring dependent jobs that a predecessor keeps from running. They have no open
/// execution for the leader's check to find.
final class BlockedDependents {
  /// The edges that one finding follows.
  private static final int MAX_EDGES = 100;

  /// @param via the direct predecessor that is, or was skipped because of, `job`
  private record Failure(Job job, Dependency via) {}

  private BlockedDependents() {}

  /// Called when a job has lost a run because of its predecessors.
  static void skipped(Job job, Instant due, ApplyContext context) {
    if (!isExpectedToRun(job) || !context.tracksHealth() || due.isAfter(context.now())) {
      return;
    }
    Duration limit = job.spec().notifications().overdueAfter();
    if (limit != null && limit.isPositive() && context.has(LogFeature.OVERDUE_DEPENDENTS)) {
      Failure failure = findFailure(job, due, context);
      if (failure != null) {
        missDeadline(job, due, failure, context);
        return;
      }
    }
    for (Dependency edge : context.dependencies().predecessors(job.number())) {
      Job predecessor = context.writer().job(edge.predecessor());
      boolean hasEnded = predecessor == null || predecessor.status().isFinal();
      // Without any predecessor, the job itself ends.
      if (hasEnded ? hasLivePredecessor(job, context) : hasStopped(predecessor, context)) {
        Job counted = job.withHealth(job.healthRecord().withLostTime());
        context.writer().update(job, counted);
        int lost = counted.healthRecord().lostTimes() + job.streak().failures();
        block(
            counted,
            edge,
            due,
            lost >= new PendingNotifications(job, context).rules().after(),
            context);
        return;
      }
    }
  }

  /// Returns the unhealthy job whose failure at `due` has skipped `job`, or null. The search
  /// doesn't pass jobs that handle failures, because skipping those is correct.
  private static @Nullable Failure findFailure(Job job, Instant due, ApplyContext context) {
    Set<Long> visited = new HashSet<>();
    for (Dependency via : context.dependencies().predecessors(job.number())) {
      Deque<Dependency> edges = new ArrayDeque<>(List.of(via));
      while (!edges.isEmpty() && visited.size() < MAX_EDGES) {
        long number = edges.remove().predecessor();
        Job other = visited.add(number) ? context.writer().job(number) : null;
        if (other == null) {
          continue;
        }
        if (due.equals(other.healthRecord().failedDue()) && JobHealth.needsAttention(other)) {
          return new Failure(other, via);
        }
        if (isExpectedToRun(other) && context.writer().outcome(number, due) == Outcome.SKIPPED) {
          edges.addAll(context.dependencies().predecessors(number));
        }
      }
    }
    return null;
  }

  /// Reports a job with a deadline of its own at once, because a skipped execution can't meet it.
  /// Its destination isn't notified if the failed job has done so.
  private static void missDeadline(Job job, Instant due, Failure failure, ApplyContext context) {
    boolean isCovered =
        failure.job.streak().notified()
            && Objects.equals(address(job, context), address(failure.job, context));
    String state =
        failure.job.number() == failure.via.predecessor()
            ? "is unhealthy"
            : "was skipped after a failure upstream";
    Job counted = job.withHealth(job.healthRecord().withLostTime());
    context.writer().update(job, counted);
    store(counted, stall(failure.via, state, due, !isCovered), context);
  }

  /// Passes on the stall of a job that skips no runs, whose dependents would never notice it.
  static void stalled(Job root, Instant due, ApplyContext context) {
    if (!(root.spec().schedule() instanceof Schedule.FixedDelay)
        && root.spec().policies().overlap() != Policies.Overlap.ALLOW) {
      return;
    }
    List<Dependency> edges =
        new ArrayList<>(context.dependencies().dependents(root.number(), 0, MAX_EDGES));
    for (int i = 0; i < edges.size(); i++) {
      Job job = context.writer().job(edges.get(i).job());
      if (job != null && isExpectedToRun(job) && job.healthRecord().stall() == null) {
        block(job, edges.get(i), due, true, context);
        edges.addAll(context.dependencies().dependents(job.number(), 0, MAX_EDGES - edges.size()));
      }
    }
  }

  private static boolean isExpectedToRun(Job job) {
    return job.status() == JobStatus.PENDING
        && job.spec().schedule() instanceof Schedule.After after
        && after.recurring()
        && !after.outcome().isFailure();
  }

  private static boolean hasLivePredecessor(Job job, ApplyContext context) {
    return context.dependencies().predecessors(job.number()).stream()
        .flatMap(edge -> Stream.ofNullable(context.writer().job(edge.predecessor())))
        .anyMatch(each -> !each.status().isFinal());
  }

  /// Returns whether a job is stalled, or has failed repeatedly for an hour.
  private static boolean hasStopped(@Nullable Job job, ApplyContext context) {
    Instant since = job == null ? null : job.healthRecord().unhealthySince();
    return job != null
        && since != null
        && JobHealth.needsAttention(job)
        && (job.healthRecord().stall() != null
            || (job.streak().failures() > 1
                && !since.plus(JobHealth.PATIENCE).isAfter(context.now())));
  }

  /// Notifies only a destination that the predecessor doesn't.
  private static void block(
      Job job, Dependency edge, Instant due, boolean isDue, ApplyContext context) {
    Job predecessor = context.writer().job(edge.predecessor());
    boolean isLive = predecessor != null && !predecessor.status().isFinal();
    boolean isCovered =
        predecessor != null
            && isLive
            && Objects.equals(address(job, context), address(predecessor, context));
    String state = isLive ? "is unhealthy" : predecessor == null ? "was deleted" : "has ended";
    store(job, stall(edge, state, due, isDue && !isCovered), context);
  }

  private static Stall stall(Dependency edge, String state, Instant due, boolean notifies) {
    String detail =
        "it doesn't run, because its predecessor \"%s\" %s".formatted(edge.name(), state);
    return new Stall(JobHealth.Reason.BLOCKED, due, detail, notifies);
  }

  private static void store(Job job, Stall stall, ApplyContext context) {
    context.writer().update(job, job.withHealth(job.healthRecord().stalled(stall, context.now())));
    IncidentTransitions.reconcile(job.id(), context);
  }

  private static @Nullable String address(Job job, ApplyContext context) {
    return new PendingNotifications(job, context).rules().address(true);
  }
}
