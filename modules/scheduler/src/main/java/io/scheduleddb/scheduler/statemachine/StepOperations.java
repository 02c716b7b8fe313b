package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.step.StepOperation.Kind;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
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
    begin(key(Kind.CANCEL_CHILDREN, records, group), job, records, group, context);
  }

  /// @param group null for the cancellation of all children
  static boolean isCancellingChildren(
      StepRecords records, @Nullable StoredStep group, ApplyContext context) {
    return context.writer().stepOperations().isPending(key(Kind.CANCEL_CHILDREN, records, group));
  }

  /// Begins a [ChildRedelivery].
  static void redeliverChildren(
      Job job, StepRecords records, StoredStep group, ApplyContext context) {
    begin(key(Kind.REDELIVER_CHILDREN, records, null), job, records, group, context);
  }

  static boolean isRedeliveringChildren(StepRecords records, ApplyContext context) {
    return context.writer().stepOperations().isPending(key(Kind.REDELIVER_CHILDREN, records, null));
  }

  static void stopRedeliveringChildren(StepRecords records, ApplyContext context) {
    context.writer().stepOperations().remove(key(Kind.REDELIVER_CHILDREN, records, null));
  }

  /// Begins to delete the records before [StepRecords#obsoleteBefore].
  static void deleteObsoleteSteps(Job job, StepRecords records, ApplyContext context) {
    begin(key(Kind.DELETE_OBSOLETE_STEPS, records, null), job, records, null, context);
  }

  static boolean isDeletingObsoleteSteps(StepRecords records, ApplyContext context) {
    return context
        .writer()
        .stepOperations()
        .isPending(key(Kind.DELETE_OBSOLETE_STEPS, records, null));
  }

  private static StepOperation.Key key(Kind kind, StepRecords records, @Nullable StoredStep group) {
    return new StepOperation.Key(
        kind, records.job(), records.due(), group == null ? 0 : group.number());
  }

  private static void begin(
      StepOperation.Key key,
      Job job,
      StepRecords records,
      @Nullable StoredStep group,
      ApplyContext context) {
    long index = context.position().index();
    StepOperation.Scope scope =
        new StepOperation.Scope(
            WebhookIds.of(job.id(), records.due()),
            records.state().generation,
            group == null ? null : group.name(),
            index);
    StepOperation operation = new StepOperation(key, scope, index, 0);
    context.writer().stepOperations().put(operation);
    context.events().signals.add(operation.asSignal());
  }
}
