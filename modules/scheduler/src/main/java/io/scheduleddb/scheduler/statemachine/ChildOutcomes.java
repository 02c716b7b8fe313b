package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.ChildList;
import io.scheduleddb.scheduler.step.ChildRecord;
import io.scheduleddb.scheduler.step.Followers;
import io.scheduleddb.scheduler.step.HolderLink;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the records of a child's parent and other ancestors current, in the transaction that
/// changes a child.
final class ChildOutcomes {
  /// The part of an error that is kept once the failures of a parent have reached their limit.
  private static final int SHORT_ERROR_BYTES = 100;

  private ChildOutcomes() {}

  /// The records of a child's parent, and the child's group if that has changed.
  record Parent(StepRecords records, @Nullable StoredStep group) {}

  /// The execution that has a child's result and error: its own, or that of its key's holder.
  private record Source(long job, Instant due) {
    @Nullable String result(ApplyContext context) {
      boolean isPurged = due.equals(Instant.EPOCH) && context.writer().outcome(job, due) == null;
      return isPurged ? AttemptOutput.OMITTED : AttemptOutputs.lastResult(job, due, context);
    }
  }

  /// Records that a job has ended or, if `outcome` is null, has been reopened.
  ///
  /// @param reason the reason for the outcome, or null
  /// @return null if it has no parent
  static @Nullable Parent changed(
      Job child,
      Instant due,
      @Nullable Outcome outcome,
      @Nullable String reason,
      ApplyContext context) {
    ParentLink link = StepRecords.parentOf(context.notes(), child);
    if (link == null) {
      return null;
    }
    HolderLink holder = outcome == null ? null : HolderLink.of(context.notes(), child);
    if (holder != null) {
      new Followers(holder.job()).remove(context.notes(), child.number());
    }
    Source source =
        holder == null || holder.ended() == null
            ? new Source(child.number(), due)
            : new Source(holder.job(), holder.ended());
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
    StoredStep counted = null;
    // The parent may have used the result of a completed child, so that result stays.
    if (step != null && known != null && !(step.isDone() && known.outcome() == Outcome.COMPLETED)) {
      records.children(step).put(context.notes(), link.key(), known.changed(outcome, step.group()));
      counted =
          step.with(step.group().current().moved(known.outcome(), outcome)).activeAt(context.now());
      records.putStep(context.notes(), counted);
      String result = outcome == Outcome.COMPLETED ? source.result(context) : null;
      if (result != null || known.outcome() == Outcome.COMPLETED) {
        copy(result, link, step, records, context);
      }
      // The parent sees the children that a timeout has cancelled as open.
      boolean hasFailed =
          outcome != null
              && outcome != Outcome.COMPLETED
              && !(step.isDone() && outcome == Outcome.CANCELLED);
      if (records.state().isOrdered && (hasFailed || known.outcome() != null)) {
        copy(
            hasFailed ? failure(source, Objects.requireNonNull(outcome), reason, context) : null,
            link,
            known,
            records.children(step),
            context);
      }
    }
    records.save(context.notes());
    return new Parent(records, counted);
  }

  private static ChildList.Failure failure(
      Source source, Outcome outcome, @Nullable String reason, ApplyContext context) {
    String error =
        outcome == Outcome.CANCELLED && reason != null
            ? reason
            : AttemptOutputs.lastError(source.job(), source.due(), context);
    return new ChildList.Failure(
        error != null ? error : Objects.requireNonNullElse(reason, outcome.text()),
        AttemptOutputs.lastResult(source.job(), source.due(), context));
  }

  /// Replaces the failure of a child, unless the parent may have seen it.
  private static void copy(
      ChildList.@Nullable Failure failure,
      ParentLink link,
      ChildRecord child,
      ChildList children,
      ApplyContext context) {
    ChildList.Failure before = children.failure(link.key(), child);
    if (before != null && children.group().isDone()) {
      return;
    }
    StepState state = children.records().state();
    state.childFailureBytes -= before == null ? 0 : before.bytes();
    ChildList.Failure copy =
        failure == null
                || fits(
                    state.childFailureBytes + Utf8Text.size(failure.error()),
                    failure.result(),
                    link,
                    context)
            ? failure
            : new ChildList.Failure(
                Utf8Text.head(failure.error(), SHORT_ERROR_BYTES),
                failure.result() == null ? null : AttemptOutput.OMITTED);
    state.childFailureBytes += copy == null ? 0 : copy.bytes();
    children.putFailure(context.notes(), link.key(), child, copy);
  }

  private static void copy(
      @Nullable String result,
      ParentLink link,
      StoredStep group,
      StepRecords records,
      ApplyContext context) {
    StepState state = records.state();
    state.childResultBytes -= Utf8Text.size(records.children(group).result(link.key()));
    String copy =
        result == null || fits(state.childResultBytes, result, link, context)
            ? result
            : AttemptOutput.OMITTED;
    state.childResultBytes += Utf8Text.size(copy);
    records.children(group).putResult(context.notes(), link.key(), copy);
  }

  private static boolean fits(
      int usedBytes, @Nullable String result, ParentLink link, ApplyContext context) {
    int bytes = Utf8Text.size(result);
    return usedBytes + bytes <= StepLimits.MAX_TOTAL_CHILD_RESULT_BYTES
        && (bytes <= LeaseReport.MAX_EXCERPT_BYTES
            || context.hasRoom(link.id().namespace(), bytes, Overdraft.RESULTS));
  }
}
