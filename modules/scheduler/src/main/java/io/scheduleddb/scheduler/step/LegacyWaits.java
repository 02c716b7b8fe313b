package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The waits of release 1.2, for its log entries and for the executions that it has suspended.
///
/// That release had one wait at a time, which was always [StepState#lastStep], and no list of open
/// waits. It kept the end of a snooze only in the ticket, and stored a group's default timeout as a
/// fixed deadline.
public final class LegacyWaits {
  private LegacyWaits() {}

  /// Returns the name of the wait for which release 1.2 has suspended an execution, or null.
  public static @Nullable String open(StepState state) {
    return state.awaitsLastStep ? state.lastStep : null;
  }

  /// Makes the last step the open wait if release 1.2's rules apply, and returns whether they do.
  static boolean begin(StepState state) {
    state.awaitsLastStep |= !state.isOrdered;
    return !state.isOrdered;
  }

  /// Called when a handler sends a wait that is already open or over.
  public static void repeated(StepState state, StoredStep wait) {
    if (!state.isOrdered) {
      state.lastStep = wait.name();
    }
  }

  /// Returns the [StepState#snoozedUntil] of a suspension whose snooze ends at `end`.
  public static @Nullable Instant storedSnoozeEnd(StepState state, @Nullable Instant end) {
    return state.isOrdered ? end : null;
  }

  /// Returns the end of a suspended execution's snooze, or null if it has none.
  public static @Nullable Instant snoozeEnd(
      StepState state, boolean hasOpenWaits, @Nullable Instant ticketDeadline) {
    return state.snoozedUntil == null && !hasOpenWaits ? ticketDeadline : state.snoozedUntil;
  }

  /// Withdraws a wait at its deadline if that may be the old default timeout, and returns whether
  /// it did. Release 1.2 stored a `timeout` of 24 hours in the same way, so only the handler can
  /// distinguish them, by sending the wait again.
  public static boolean withdraw(StepState state, StoredStep wait) {
    boolean isWithdrawn = state.awaitsLastStep && mayHaveOldDefault(wait, state);
    state.awaitsLastStep &= !isWithdrawn;
    return isWithdrawn;
  }

  /// Returns whether a wait that is sent again replaces the old default timeout with today's.
  public static boolean getsNewDefault(
      StepRecords records, StoredStep step, LeaseReport.Wait wait) {
    return wait instanceof LeaseReport.AwaitChildren(_, Duration timeout)
        && timeout == null
        && !records.isOpenWait(step)
        && mayHaveOldDefault(step, records.state());
  }

  private static boolean mayHaveOldDefault(StoredStep wait, StepState state) {
    if (!state.isOrdered
        || wait.kind() != StoredStep.Kind.CHILDREN
        || wait.group().activeAt() != null
        || state.resumedAt == null) {
      return false;
    }
    Instant begun = Objects.requireNonNull(wait.until()).minus(StepLimits.DEFAULT_GROUP_TIMEOUT);
    return !begun.isBefore(wait.group().allDueAt(wait.startedAt()))
        && !begun.isAfter(wait.group().allDueAt(state.resumedAt));
  }
}
