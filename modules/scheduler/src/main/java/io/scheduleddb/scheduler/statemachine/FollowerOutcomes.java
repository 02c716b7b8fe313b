package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.Followers;
import io.scheduleddb.scheduler.step.HolderLink;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Gives the [Followers] of a job its outcome. [StepOperations#endFollowers] begins that, and
/// [StepOperationTransitions] continues it.
///
/// The outcome is read for each follower, so if the holder runs again meanwhile, the remaining ones
/// wait for that execution.
final class FollowerOutcomes {
  private FollowerOutcomes() {}

  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Job job = context.writer().job(event.job());
    if (job != null && hasFollowers(job, context) && hasFinished(job, context)) {
      StepOperations.endFollowers(job, context);
    }
  }

  /// Called when a job is deleted, or has been replaced by one without a unique key.
  static void losingKey(Job job, ApplyContext context) {
    if (hasFollowers(job, context)) {
      StepOperations.endFollowers(job, context);
    }
  }

  static boolean hasFollowers(Job job, ReadContext context) {
    return job.spec().policies().unique() != null
        && new Followers(job.number()).exist(context.notes());
  }

  static boolean hasFinished(Job holder, ReadContext context) {
    return holder.status().isFinal() && !context.hasOpen(holder.number());
  }

  /// Returns the job whose progress a child depends on: the holder that it follows, or itself.
  static Job working(Job child, ReadContext context) {
    HolderLink link = child.status().isFinal() ? null : HolderLink.of(context.notes(), child);
    return Objects.requireNonNullElse(link == null ? null : context.store().job(link.job()), child);
  }

  /// Ends the first follower of a job, and returns false if there is none to end.
  static boolean endNext(long number, ApplyContext context) {
    List<Long> first = new Followers(number).first(context.notes(), 1);
    Job holder = context.writer().job(number);
    boolean isGone = holder == null || holder.spec().policies().unique() == null;
    if (first.isEmpty() || (holder != null && !isGone && !hasFinished(holder, context))) {
      return false;
    }
    new Followers(number).remove(context.notes(), first.getFirst());
    Job child = context.writer().job(first.getFirst());
    HolderLink link = child == null ? null : HolderLink.of(context.notes(), child);
    if (child == null || link == null || !context.hasOpen(child.number())) {
      return true;
    }
    JobId id = link.id();
    String subject = "job \"%s\", which held its unique_key, ".formatted(id.name());
    if (holder == null || isGone) {
      String fate = holder == null ? "was deleted" : "no longer has that key";
      end(child, Outcome.CANCELLED, subject + fate, context);
      return true;
    }
    Instant due =
        Objects.requireNonNullElse(context.dependencies().lastEnded(number), Instant.EPOCH);
    Outcome outcome =
        Objects.requireNonNullElse(
            context.writer().outcome(number, due),
            Objects.requireNonNullElse(holder.status().outcome(), Outcome.CANCELLED));
    // A holder that has become a follower itself has no result.
    Instant source = HolderLink.exists(context.notes(), number) ? Instant.EPOCH : due;
    new HolderLink(number, id, source).save(context.notes(), child.number());
    end(child, outcome, subject + "ended with the outcome " + outcome.text(), context);
    return true;
  }

  /// Sends no notification, because the holder has sent its own.
  private static void end(Job child, Outcome outcome, String reason, ApplyContext context) {
    SlotEntry entry = Objects.requireNonNull(context.open(child.number()).first());
    if (outcome == Outcome.CANCELLED) {
      // No user has cancelled the child itself, so its parent can redeliver it.
      context.putNote(entry, ExecutionNote.ABANDONED, true);
    }
    context.executions().drop(entry, outcome, reason);
    var _ = ExecutionTransitions.endOnce(child, entry.due(), outcome, reason, context);
    context.events().publish(context);
  }
}
