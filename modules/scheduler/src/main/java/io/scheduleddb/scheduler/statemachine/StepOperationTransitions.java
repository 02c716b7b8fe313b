package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepOperation;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.StepOperationStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.PendingCancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Carries out [StepOperation]s, within the limit that [SignalTransitions] sets for a log entry.
final class StepOperationTransitions {
  /// The records that count as one unit of work. Each is read, and may be large.
  private static final int RECORDS_PER_UNIT = 8;

  private StepOperationTransitions() {}

  /// Continues an operation, and returns whether it has finished.
  static boolean advance(StepOperation operation, ApplyContext context) {
    StepOperationStore store = context.writer().stepOperations();
    StepOperation.Key key = operation.key();
    long cursor = operation.cursor();
    GroupCheck check =
        key.kind() == StepOperation.Kind.CHECK_GROUP ? new GroupCheck(operation, context) : null;
    if (key.kind() == StepOperation.Kind.UPDATE_CHILDREN && cursor == 0) {
      releaseFromPause(key, context);
    }
    while (context.events().workUnits > 0) {
      context.events().workUnits--;
      Long next =
          switch (key.kind()) {
            case DELETE_OBSOLETE_STEPS -> deleteObsoleteSteps(operation, context);
            case END_FOLLOWERS ->
                KeyTakeover.moveNext(key.job(), context)
                        || FollowerOutcomes.endNext(key.job(), context)
                    ? cursor
                    : null;
            case CANCEL_CHILDREN, REDELIVER_CHILDREN, UPDATE_CHILDREN, CHECK_GROUP ->
                visitChild(operation, cursor, check, context);
          };
      if (next == null || (check != null && check.isDecided())) {
        store.remove(key);
        if (check != null) {
          check.finish(true);
        }
        if (key.kind() == StepOperation.Kind.CANCEL_CHILDREN) {
          PendingCancellation.of(operation).finish(context.notes());
        }
        StepRecords records = context.steps(key.job(), key.due());
        if (records != null) {
          List<StoredStep> waits = records.openWaits();
          context.events().workUnits -= waits.size() / RECORDS_PER_UNIT;
          Suspensions.endCompleteGroups(records, waits, context);
        }
        return true;
      }
      cursor = next;
    }
    if (check != null) {
      check.finish(false);
    }
    // With the current index, it continues after the work of other jobs.
    store.put(new StepOperation(key, operation.scope(), context.position().index(), cursor));
    return false;
  }

  private static void releaseFromPause(StepOperation.Key key, ApplyContext context) {
    Job job = context.writer().job(key.job());
    StepRecords records = context.steps(key.job(), key.due());
    if (job != null && records != null && PausedWaits.release(job, records, context)) {
      context.events().workUnits -= records.state().steps / RECORDS_PER_UNIT;
    }
  }

  /// Returns the next cursor, or null if no obsolete record is left.
  private static @Nullable Long deleteObsoleteSteps(StepOperation operation, ApplyContext context) {
    long job = operation.key().job();
    Instant due = operation.key().due();
    StepRecords records = context.steps(job, due);
    Set<String> keys =
        records == null
            ? Set.of()
            : context
                .notes()
                .range(job, due, StepRecords.FIRST_KEY, records.obsoleteBefore(), RECORDS_PER_UNIT)
                .keySet();
    keys.forEach(key -> context.putNote(job, due, ExecutionNote.text(key), null));
    return keys.size() < RECORDS_PER_UNIT ? null : operation.cursor();
  }

  /// Handles the job after `cursor`, and returns its number, or null if there is none.
  private static @Nullable Long visitChild(
      StepOperation operation, long cursor, @Nullable GroupCheck check, ApplyContext context) {
    Long next = next(operation, Math.max(cursor, operation.key().job()), context);
    // The retention can remove a cancelled job before its execution has ended.
    Job child = next == null ? null : context.writer().job(next);
    ParentLink link = child == null ? null : StepRecords.parentOf(context.notes(), child);
    if (child != null && link != null && operation.covers(link)) {
      Instant due = ((Schedule.Once) child.spec().schedule()).due();
      switch (operation.key().kind()) {
        case CANCEL_CHILDREN ->
            ChildCancellation.cancel(
                child, link, due, PendingCancellation.of(operation), null, context);
        case REDELIVER_CHILDREN -> ChildRedelivery.redeliver(child, due, context);
        case UPDATE_CHILDREN -> ChildUpdates.update(child, link, due, context);
        case CHECK_GROUP ->
            Objects.requireNonNull(check).visit(FollowerOutcomes.working(child, context), link);
        case DELETE_OBSOLETE_STEPS, END_FOLLOWERS ->
            throw new IllegalStateException("visits no child: " + operation);
      }
      context.events().publish(context);
    }
    return next;
  }

  /// A cancellation or update also visits the [OpenDescendants]. Each has a higher number than its
  /// parent.
  private static @Nullable Long next(StepOperation operation, long after, ApplyContext context) {
    StepOperation.Key key = operation.key();
    Long child = context.writer().stepOperations().nextChild(operation.scope().parent(), after);
    Long descendant =
        key.kind() == StepOperation.Kind.CANCEL_CHILDREN
                || key.kind() == StepOperation.Kind.UPDATE_CHILDREN
            ? new OpenDescendants(key.job(), key.due()).next(context.notes(), after)
            : null;
    return descendant == null || (child != null && child < descendant) ? child : descendant;
  }
}
