package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a redelivery does to the steps and children of an execution.
final class RedeliveredSteps {
  /// How many stored steps count as one unit of [SignalTransitions] when they are read.
  private static final int READS_PER_UNIT = 16;

  private RedeliveredSteps() {}

  /// Returns why a finished execution can't run again, or null if it can.
  static @Nullable Problem conflict(Job job, Instant due, boolean restart, ReadContext context) {
    StepRecords records = context.steps(job.number(), due);
    if (records == null && !restart && StepRecords.hasRemains(context.notes(), job.number(), due)) {
      return Problem.of(
          Problem.Kind.CONFLICT,
          "the execution's steps have been purged, so it can't continue; to run all of them again, redeliver it with restart");
    }
    return records != null
            && (restart || mustRestart(job, records.state()))
            && records.state().openChildren > 0
        ? Problem.of(
            Problem.Kind.CONFLICT,
            "the execution can't start over, because %d of its children are open; cancel them, or let them finish"
                .formatted(records.state().openChildren))
        : null;
  }

  private static boolean mustRestart(Job job, StepState state) {
    return state.isCompleted
        || !state.handler.equals(JobSchema.HANDLER.of(job.spec()))
        || job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
  }

  /// Reopens an execution as [ExecutionLifecycle#reopen] does, together with its steps.
  ///
  /// @param restart whether its steps are discarded even if it could continue with them
  static int reopen(long job, Instant due, boolean resume, boolean restart, ApplyContext context) {
    reopened(job, due, restart, context);
    return context.executions().reopen(job, due, resume);
  }

  private static void reopened(long number, Instant due, boolean restart, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(number));
    var _ = ChildOutcomes.changed(job, due, null, null, context);
    StepRecords records = context.steps(number, due);
    if (records != null && (restart || mustRestart(job, records.state()))) {
      restart(job, records, context);
    } else if (records == null) {
      KeptPayloads.discard(number, due, context);
      if (restart) {
        FailedSteps.forget(number, due, context);
      }
    } else {
      if (QueueTickets.holdsKey(job.spec(), context)) {
        StepOperations.updateChildren(job, due, context);
      }
      lastSteps(records, context)
          .filter(step ->
              step.kind() == StoredStep.Kind.CHILDREN && !step.group().counts().isComplete())
          .forEach(group -> records.putStep(context.notes(), group.reopened()));
      records.state().startedAt = null;
      records.state().queuedAt = null;
      records.save(context.notes());
    }
  }

  /// Returns the steps on whose results no stored step can depend.
  private static Stream<StoredStep> lastSteps(StepRecords records, ApplyContext context) {
    StepState state = records.state();
    if (!state.isOrdered || state.children == 0) {
      return Stream.ofNullable(records.step(state.lastStep));
    }
    context.charge(state.steps / READS_PER_UNIT);
    return records.steps().stream().filter(step -> isAmongLast(step, state));
  }

  private static boolean isAmongLast(StoredStep step, StepState state) {
    return step.name().equals(state.lastStep)
        || !step.isDone()
        || step.order() > state.actedOnOrder;
  }

  private static void restart(Job job, StepRecords before, ApplyContext context) {
    StepRecords after =
        new StepRecords(context.notes(), before.job(), before.due(), new StepState());
    after.state().generation = Math.max(context.position().index(), before.state().generation + 1);
    after.state().restarts = before.state().restarts + 1;
    after.state().handler = Objects.toString(JobSchema.HANDLER.of(job.spec()), "");
    after.save(context.notes());
    StepOperations.stopRedeliveringChildren(after, context);
    StepOperations.deleteObsoleteSteps(job, after, context);
    StepOperations.updateChildren(job, after.due(), context);
    KeptPayloads.discard(job.number(), after.due(), context);
    FailedSteps.forget(job.number(), after.due(), context);
  }

  /// Returns the groups whose unsuccessful children a redelivery repeats, in the order of creation.
  ///
  /// For an open execution, those are the groups that it still waits for. For a finished one, they
  /// are the [#lastSteps], and the group that ended last even if the handler has stored a step
  /// since, for example to report the failure.
  private static List<StoredStep> groupsToRepair(StepRecords records, ReadContext context) {
    StepState state = records.state();
    context.charge(state.steps / READS_PER_UNIT);
    List<StoredStep> incomplete =
        records.steps().stream()
            .filter(step -> step.group().counts().unsuccessful() > 0 || step.group().timedOut())
            .toList();
    if (incomplete.isEmpty()) {
      return incomplete;
    }
    if (!state.isOrdered) {
      return List.of(incomplete.getLast());
    }
    List<StoredStep> awaited = incomplete.stream().filter(group -> !group.isDone()).toList();
    if (!awaited.isEmpty() && context.store().entry(records.job(), records.due()) != null) {
      return awaited;
    }
    StoredStep last =
        incomplete.getLast().isDone()
            ? incomplete.stream()
                .filter(StoredStep::isDone)
                .max(Comparator.comparingInt(StoredStep::order))
                .orElseThrow()
            : incomplete.getLast();
    return incomplete.stream()
        .filter(group -> group.equals(last) || isAmongLast(group, state))
        .toList();
  }

  /// Redelivers the unsuccessful children of the [#groupsToRepair]. Their parent then waits for
  /// them again, unless it has completed.
  static void redeliverChildren(Job job, Instant due, ApplyContext context) {
    StepRecords records = context.steps(job.number(), due);
    List<StoredStep> groups = records == null ? List.of() : groupsToRepair(records, context);
    if (records != null && !groups.isEmpty()) {
      groups.stream()
          .filter(group -> group.isDone() && !records.state().isCompleted)
          .forEach(group -> records.putStep(context.notes(), group.reopened()));
      StepOperations.redeliverChildren(job, records, groups, context);
    }
  }

  /// Returns why [#redeliverChildren] isn't possible, or null if it is.
  static @Nullable Problem childrenConflict(Job job, Instant due, ReadContext context) {
    StepRecords records = context.steps(job.number(), due);
    List<StoredStep> groups = records == null ? List.of() : groupsToRepair(records, context);
    if (records == null || groups.isEmpty()) {
      return Problem.of(
          Problem.Kind.CONFLICT,
          "the execution of job \"%s\" at %s has no failed children".formatted(job.id(), due));
    }
    if (groups.getLast().isDone() && context.entry(job, due) != null) {
      return Problem.of(
          Problem.Kind.CONFLICT,
          "the execution has continued after group %s; repeat the request when it has finished"
              .formatted(StepNames.quoted(groups.getLast().name())));
    }
    if (!records.state().isCompleted && mustRestart(job, records.state())) {
      return Problem.of(
          Problem.Kind.CONFLICT,
          "the job's handler or delivery has changed, so the execution can only restart");
    }
    boolean isCancelled = context.store().outcome(job.number(), due) == Outcome.CANCELLED;
    int open =
        groups.stream()
            .filter(group -> isCancelled || group.group().timedOut())
            .mapToInt(group -> group.group().current().open())
            .sum();
    if (open > 0 && !records.state().isCompleted) {
      return Problem.of(
          Problem.Kind.CONFLICT,
          "%d of the children haven't stopped yet; repeat the request when they have"
              .formatted(open));
    }
    boolean isCancelling =
        StepOperations.isCancellingChildren(records, null, context)
            || groups.stream()
                .anyMatch(group -> StepOperations.isCancellingChildren(records, group, context));
    return isCancelling
        ? Problem.of(
            Problem.Kind.UNAVAILABLE, "the children are still being cancelled; nothing was changed")
        : null;
  }
}
