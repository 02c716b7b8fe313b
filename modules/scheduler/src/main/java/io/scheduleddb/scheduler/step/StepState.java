package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.step.StepLimits;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The totals of one resumable execution. Changes take effect with [StepRecords#save].
public final class StepState {

  /// Part of the key of every other record. A restart changes it, which hides the old records.
  public long generation;

  public int restarts;

  /// The handler that the steps belong to.
  public String handler = "";

  public int steps;
  public int valueBytes;
  public int children;
  public int openChildren;
  public int childResultBytes;

  /// Whether the execution has completed, so that its values are being deleted.
  public boolean isCompleted;

  /// The start of its lifetime; null after a redelivery.
  public @Nullable Instant startedAt;

  /// Its original position in its queue, as in `QueueTicket.since`.
  public @Nullable Instant queuedAt;

  /// When its latest step was stored.
  public @Nullable Instant progressAt;

  /// When its latest suspension began or ended.
  public @Nullable Instant resumedAt;

  /// The step that was last created or awaited.
  public @Nullable String lastStep;

  /// See [LegacyWaits#open].
  boolean awaitsLastStep;

  /// Whether it follows `LogFeature.CONCURRENT_WAITS`, which the remaining fields need.
  public boolean isOrdered;

  /// The highest order of its steps; see [#lastOrder()].
  private int lastOrder;

  /// No wait has ended with a higher order than this.
  public int lastWaitOrder;

  /// The highest order when its handler last created a step, wait or group. The handler has left no
  /// trace of what it did about later results.
  public int actedOnOrder;

  /// Whether all of its steps are events that no handler has waited for.
  public boolean hasOnlyEvents;

  /// The end of the snooze that it is suspended for, or null.
  public @Nullable Instant snoozedUntil;

  /// The size of the errors and results of its unsuccessful children.
  public int childFailureBytes;

  /// Part of the keys of its open waits. Changing it abandons any number of them at once.
  public int waitRound;

  /// The number of its [StepRecords#marks].
  public int marks;

  /// Whether its last wait or suspension was reported in the form of release 1.2.
  public boolean hasLegacyWorker;

  /// The last attempt that has stored a caught failure, or 0.
  public int caughtInAttempt;

  /// Switches to the rules of `LogFeature.CONCURRENT_WAITS`.
  public void upgrade() {
    if (!isOrdered) {
      isOrdered = true;
      lastOrder = steps;
      lastWaitOrder = steps;
      actedOnOrder = steps;
    }
  }

  /// Forgets what it was suspended for, except for the list of open waits.
  public void endSuspension() {
    awaitsLastStep = false;
    snoozedUntil = null;
  }

  /// Returns the highest `StoredStep.order` that may be in use.
  public int lastOrder() {
    return isOrdered ? lastOrder : steps;
  }

  /// Returns the `StoredStep.storedOrder` of a step that finishes now.
  int nextOrder() {
    return isOrdered ? ++lastOrder : 0;
  }

  /// Returns the size of what its completion frees, up to the limit for the values of steps.
  public int storedBytes() {
    return Math.min(valueBytes + childResultBytes, StepLimits.MAX_TOTAL_VALUE_BYTES);
  }

  /// Returns whether a handler has stored a step or begun a wait.
  public boolean hasSteps() {
    return steps > 0 && !hasOnlyEvents;
  }

  /// Returns whether a handler has stored a step or suspended, so that the execution must not be
  /// dropped.
  public boolean hasProgress() {
    return hasSteps() || resumedAt != null;
  }

  void write(ProtoWriter out) {
    out.number(1, generation);
    out.number(2, restarts);
    out.text(3, handler);
    out.number(4, steps);
    out.number(5, valueBytes);
    out.number(6, children);
    out.number(7, openChildren);
    out.number(8, childResultBytes);
    out.flag(9, isCompleted);
    out.maybeTime(10, startedAt);
    out.maybeTime(11, progressAt);
    out.maybeTime(12, resumedAt);
    out.maybeText(13, lastStep);
    out.flag(14, awaitsLastStep);
    out.maybeTime(15, queuedAt);
    out.flag(16, isOrdered);
    out.number(17, lastOrder);
    out.number(18, lastWaitOrder);
    out.number(19, actedOnOrder);
    out.flag(20, hasOnlyEvents);
    out.maybeTime(21, snoozedUntil);
    out.number(22, childFailureBytes);
    out.number(23, waitRound);
    out.number(24, marks);
    out.flag(25, hasLegacyWorker);
    out.number(26, caughtInAttempt);
  }

  static StepState read(ProtoFields in) {
    StepState state = new StepState();
    state.generation = in.number(1);
    state.restarts = in.small(2);
    state.handler = in.text(3);
    state.steps = in.small(4);
    state.valueBytes = in.small(5);
    state.children = in.small(6);
    state.openChildren = in.small(7);
    state.childResultBytes = in.small(8);
    state.isCompleted = in.flag(9);
    state.startedAt = in.maybeTime(10);
    state.progressAt = in.maybeTime(11);
    state.resumedAt = in.maybeTime(12);
    state.lastStep = in.maybeText(13);
    state.awaitsLastStep = in.flag(14);
    state.queuedAt = in.maybeTime(15);
    state.isOrdered = in.flag(16);
    state.lastOrder = in.small(17);
    state.lastWaitOrder = in.small(18);
    state.actedOnOrder = in.small(19);
    state.hasOnlyEvents = in.flag(20);
    state.snoozedUntil = in.maybeTime(21);
    state.childFailureBytes = in.small(22);
    state.waitRound = in.small(23);
    state.marks = in.small(24);
    state.hasLegacyWorker = in.flag(25);
    state.caughtInAttempt = in.small(26);
    return state;
  }
}
