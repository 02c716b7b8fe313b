package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Moves the deadlines of waits for children, because of a pause or because the children are
/// active.
///
/// While a pause holds an execution, the time that one of its groups has left is its deadline minus
/// [ExecutionNote#HELD_SINCE]. Moving both by the same amount changes nothing, and a resume moves
/// that note to the present.
///
/// The deadline of a default timeout is only the earliest time at which the group can be stuck.
/// Then a [GroupCheck] decides.
final class GroupTimeouts {
  /// How often the deadlines of a held execution are moved.
  private static final Duration PAUSE_STEP = Duration.ofDays(1);

  /// A deadline that is handled this late fell into an outage. Workers get as long to return, and a
  /// [GroupCheck] as long to finish before the timer looks again.
  private static final Duration RECHECK_DELAY = Duration.ofMinutes(5);

  private GroupTimeouts() {}

  /// Returns a group whose wait begins now. [#skipPause] must have been called.
  static StoredStep begin(
      StoredStep group, boolean isDefault, StepRecords records, ApplyContext context) {
    Instant since = heldSince(records, context);
    StoredStep begun = since == null ? group : moved(group, Duration.between(context.now(), since));
    return isDefault && context.has(LogFeature.RESUMABLE_RULES)
        ? begun.withDefaultTimeout(group.group().allDueAt(context.now()))
        : begun;
  }

  /// Moves the deadlines of a held execution by the time that its pause has lasted so far.
  static void skipPause(StepRecords records, ApplyContext context) {
    Instant since = heldSince(records, context);
    if (since != null && since.isBefore(context.now())) {
      moveHold(records, since, context.now(), context);
    }
  }

  /// Restarts the timeouts that a pause has stopped. The caller then removes the pause's note.
  static void resume(StepRecords records, Instant heldSince, ApplyContext context) {
    moveHold(records, heldSince, context.now(), context);
    for (StoredStep wait : records.openWaits()) {
      if (wait.group().activeAt() != null) {
        StoredStep active = wait.activeAt(context.now());
        records.putStep(context.notes(), active.awaited(stuckAt(active)));
      }
    }
  }

  /// Called at the deadline of a wait. Returns whether it is a group that gets a later one instead
  /// of timing out.
  static boolean postpone(Job job, StepRecords records, StoredStep due, ApplyContext context) {
    if (due.kind() != StoredStep.Kind.CHILDREN) {
      return false;
    }
    Instant now = context.now();
    Instant since = heldSince(records, context);
    if (since != null) {
      moveHold(records, since, now.plus(PAUSE_STEP), context);
      return true;
    }
    if (due.group().activeAt() == null) {
      return false;
    }
    boolean mayBeStuck = !stuckAt(due).isAfter(now);
    records.putStep(
        context.notes(), due.awaited(mayBeStuck ? now.plus(RECHECK_DELAY) : stuckAt(due)));
    if (mayBeStuck && now.isBefore(Objects.requireNonNull(due.until()).plus(RECHECK_DELAY))) {
      StepOperations.checkGroup(job, records, due, context);
    }
    return true;
  }

  /// Returns when a group with the default timeout is stuck, unless a child is active before.
  static Instant stuckAt(StoredStep group) {
    return Objects.requireNonNull(group.group().activeAt()).plus(StepLimits.DEFAULT_GROUP_TIMEOUT);
  }

  /// Returns the time at which the timeouts of an execution stand still, or null if they run.
  static @Nullable Instant heldSince(StepRecords records, ApplyContext context) {
    return context.notes().note(records.job(), records.due(), ExecutionNote.HELD_SINCE);
  }

  private static void moveHold(
      StepRecords records, Instant from, Instant to, ApplyContext context) {
    if (!from.equals(to)) {
      records.openWaits().stream()
          .filter(wait -> wait.kind() == StoredStep.Kind.CHILDREN)
          .forEach(
              group -> records.putStep(context.notes(), moved(group, Duration.between(from, to))));
      context.putNote(records.job(), records.due(), ExecutionNote.HELD_SINCE, to);
    }
  }

  private static StoredStep moved(StoredStep group, Duration by) {
    return group.awaited(Objects.requireNonNull(group.until()).plus(by));
  }
}
