package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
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

  /// Whether it is suspended until the wait of [#lastStep] is over.
  public boolean awaitsLastStep;

  /// Returns whether a handler has stored a step or suspended, so that the execution must not be
  /// dropped.
  public boolean hasProgress() {
    return steps > 0 || resumedAt != null;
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
    return state;
  }
}
