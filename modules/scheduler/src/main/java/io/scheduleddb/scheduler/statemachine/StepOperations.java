package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.step.StepOperation.Kind;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.PendingCancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Begins [StepOperation]s, which [StepOperationTransitions] carries out after the current
/// transition.
final class StepOperations {
  private StepOperations() {}

  /// Begins a [ChildCancellation], and abandons a redelivery of children.
  ///
  /// @param group null for all children of the execution
  static void cancelChildren(
      Job job, StepRecords records, @Nullable StoredStep group, ApplyContext context) {
    stopRedeliveringChildren(records, context);
    List<StoredStep> groups = group == null ? List.of() : List.of(group);
    begin(key(Kind.CANCEL_CHILDREN, records, group), job, records, groups, context);
    if (context.has(LogFeature.RESUMABLE_RULES)) {
      new PendingCancellation(records.job(), records.due(), group == null ? null : group.name())
          .begin(context.position().index(), context.notes());
    }
  }

  /// Cancels the children of an execution that is still open, but can't create any more.
  static void cancelChildrenOf(Job job, SlotEntry entry, ApplyContext context) {
    StepRecords records = context.steps(entry.job(), entry.due());
    if (records != null
        && mayHaveDescendants(records, context)
        && context.has(LogFeature.RESUMABLE_RULES)) {
      cancelChildren(job, records, null, context);
    }
  }

  /// @param group null for the cancellation of all children
  static boolean isCancellingChildren(
      StepRecords records, @Nullable StoredStep group, ReadContext context) {
    return context.store().isPending(key(Kind.CANCEL_CHILDREN, records, group));
  }

  /// Begins a [GroupCheck], unless one is in progress.
  static void checkGroup(Job job, StepRecords records, StoredStep group, ApplyContext context) {
    StepOperation.Key key = key(Kind.CHECK_GROUP, records, group);
    if (!context.store().isPending(key)) {
      begin(key, job, records, List.of(group), context);
    }
  }

  /// Begins a [ChildRedelivery].
  static void redeliverChildren(
      Job job, StepRecords records, List<StoredStep> groups, ApplyContext context) {
    begin(key(Kind.REDELIVER_CHILDREN, records, null), job, records, groups, context);
  }

  static boolean isRedeliveringChildren(StepRecords records, ApplyContext context) {
    return context.store().isPending(key(Kind.REDELIVER_CHILDREN, records, null));
  }

  static void stopRedeliveringChildren(StepRecords records, ApplyContext context) {
    context.writer().stepOperations().remove(key(Kind.REDELIVER_CHILDREN, records, null));
  }

  /// Begins to delete the records before [StepRecords#obsoleteBefore].
  static void deleteObsoleteSteps(Job job, StepRecords records, ApplyContext context) {
    begin(key(Kind.DELETE_OBSOLETE_STEPS, records, null), job, records, List.of(), context);
  }

  /// Begins [FollowerOutcomes].
  static void endFollowers(Job holder, ApplyContext context) {
    long index = context.position().index();
    var key = new StepOperation.Key(Kind.END_FOLLOWERS, holder.number(), DependentRun.ONCE, 0);
    begin(
        new StepOperation(key, new StepOperation.Scope("", 0, List.of(), index), index, 0),
        context);
  }

  /// Returns whether an execution must not be purged yet. A purge would delete the records of all
  /// its children at once, and with them what the pending operations read.
  static boolean needRecords(StepRecords records, ApplyContext context) {
    return PendingCancellation.exists(records.job(), context.notes())
        || Stream.of(Kind.DELETE_OBSOLETE_STEPS, Kind.UPDATE_CHILDREN)
            .anyMatch(kind -> context.store().isPending(key(kind, records, null)));
  }

  /// Begins [ChildUpdates], unless the execution has never had children.
  static void updateChildren(Job job, Instant due, ApplyContext context) {
    StepRecords records = context.steps(job.number(), due);
    if (records != null && mayHaveDescendants(records, context)) {
      update(job, records, context);
    }
  }

  /// Begins [ChildUpdates], which first release the execution itself from a pause that has ended.
  static void update(Job job, StepRecords records, ApplyContext context) {
    begin(key(Kind.UPDATE_CHILDREN, records, null), job, records, List.of(), context);
  }

  static boolean mayHaveDescendants(StepRecords records, ApplyContext context) {
    return records.state().children > 0
        || (records.state().restarts > 0 && reachesEarlierChildren(context));
  }

  /// Returns whether an operation on all children includes those from before a restart.
  private static boolean reachesEarlierChildren(ApplyContext context) {
    return context.has(LogFeature.RESUMABLE_RULES);
  }

  private static StepOperation.Key key(Kind kind, StepRecords records, @Nullable StoredStep group) {
    return new StepOperation.Key(
        kind, records.job(), records.due(), group == null ? 0 : group.number());
  }

  private static void begin(
      StepOperation.Key key,
      Job job,
      StepRecords records,
      List<StoredStep> groups,
      ApplyContext context) {
    long index = context.position().index();
    boolean spansRestarts =
        groups.isEmpty()
            && key.kind() != Kind.DELETE_OBSOLETE_STEPS
            && reachesEarlierChildren(context);
    StepOperation.Scope scope =
        new StepOperation.Scope(
            ExecutionIdFactory.of(job.id(), records.due()),
            spansRestarts ? StepOperation.Scope.ALL_GENERATIONS : records.state().generation,
            groups.stream().map(StoredStep::name).toList(),
            index);
    begin(new StepOperation(key, scope, index, 0), context);
  }

  private static void begin(StepOperation operation, ApplyContext context) {
    context.writer().stepOperations().put(operation);
    context.events().signals.add(operation.asSignal());
  }
}
