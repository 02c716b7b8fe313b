package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.ChildRecord;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Keeps the records of a child's parent and other ancestors current, in the transaction that
/// changes a child.
final class ChildOutcomes {
  private ChildOutcomes() {}

  /// Records that a job has ended or, if `outcome` is null, has been reopened.
  ///
  /// @return the records of its parent, or null if it has none
  static @Nullable StepRecords changed(
      Job child, Instant due, @Nullable Outcome outcome, ApplyContext context) {
    ParentLink link = StepRecords.parentOf(context.notes(), child);
    if (link == null) {
      return null;
    }
    StepRecords records = context.steps(link.job(), link.due());
    if (records != null && records.state().generation != link.generation()) {
      records = null;
    }
    if (outcome != null) {
      OpenDescendants.remove(context.notes(), child.number(), link);
    } else if (records != null || !link.ancestors().isEmpty()) {
      StepRecords.link(
          context.notes(), child.number(), link.reopenedAt(context.position().index()));
      OpenDescendants.add(context.notes(), child.number(), link);
    }
    if (records == null) {
      return null;
    }
    records.state().openChildren += outcome == null ? 1 : -1;
    StoredStep step = records.state().isCompleted ? null : records.step(link.group());
    ChildRecord known = step == null ? null : records.child(step, link.key());
    // The parent may have used the result of a completed child, so that result stays.
    if (step != null && known != null && !(step.isDone() && known.outcome() == Outcome.COMPLETED)) {
      records.putChild(context.notes(), step, link.key(), known.changed(outcome, step.group()));
      records.putStep(
          context.notes(), step.with(step.group().current().moved(known.outcome(), outcome)));
      String result =
          outcome == Outcome.COMPLETED
              ? AttemptOutputs.lastResult(child.number(), due, context)
              : null;
      if (result != null || known.outcome() == Outcome.COMPLETED) {
        copy(result, link, step, records, context);
      }
    }
    records.save(context.notes());
    return records;
  }

  private static void copy(
      @Nullable String result,
      ParentLink link,
      StoredStep group,
      StepRecords records,
      ApplyContext context) {
    StepState state = records.state();
    state.childResultBytes -= Utf8Text.size(records.childResult(group, link.key()));
    int bytes = Utf8Text.size(result);
    boolean fits =
        state.childResultBytes + bytes <= StepLimits.MAX_TOTAL_CHILD_RESULT_BYTES
            && (bytes <= LeaseReport.MAX_EXCERPT_BYTES
                || context.hasRoom(link.id().namespace(), bytes));
    String copy = fits || result == null ? result : AttemptOutput.OMITTED;
    state.childResultBytes += Utf8Text.size(copy);
    records.putChildResult(context.notes(), group, link.key(), copy);
  }
}
