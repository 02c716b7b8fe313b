package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.PassMarks.MarkType;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Wakes an execution whose handler makes a call after its suspension.
 *
 * <p>Such a call comes from a slow thread, or reacts to the suspension, as a {@code finally} block
 * does. The next pass tells them apart by waiting longer at the same place: a slow thread then
 * arrives in time, while a reaction is as late as before, and wakes nothing again.
 */
final class LateCalls {
  private static final long TOLERANCE_MS = 50;

  /** Slow work varies between passes, so the next one allows this multiple of the lateness. */
  private static final long MARGIN_FACTOR = 20;

  private static final long MAX_MARGIN_MS = 10_000;

  private final PassState pass;

  /** The threads into which the suspension was thrown. */
  final Set<Thread> unwound = new HashSet<>();

  private String place = "";
  private long suspendedAt;
  private long graceMs;
  private long knownLatenessMs;
  private boolean hasUndecidedBranch;
  private boolean isLate;
  private boolean isReported;

  LateCalls(PassState pass) {
    this.pass = pass;
  }

  private String place() {
    return pass.received + "." + pass.calls.size() + " ";
  }

  /** Returns the grace period that late calls of earlier passes require here, or 0. */
  long graceMs() {
    return pass.marks.numbers(MarkType.LATE, place(), 2).max().orElse(0);
  }

  /** Returns whether a call was late here, and no pass has waited for it since. */
  boolean isCallExpected() {
    long grace = graceMs();
    return grace > 0
        && pass.marks
            .numbers(MarkType.SUSPENDED, pass.received + " ", 1)
            .noneMatch(waited -> waited >= grace);
  }

  void suspended(long waitedMs, boolean isBranchUndecided) {
    // A pool may have reused the thread of a cancelled branch.
    unwound.clear();
    place = place();
    suspendedAt = pass.timer.millis();
    graceMs = waitedMs;
    hasUndecidedBranch = isBranchUndecided;
    knownLatenessMs = pass.marks.numbers(MarkType.LATE, place, 1).max().orElse(-1);
  }

  /** Handles a call after the suspension. */
  void arrived(StepCall call) {
    if (unwound.add(call.thread)) {
      late(pass.timer.millis() - suspendedAt);
    } else if (call.isBranch) {
      // A pool may have given the thread a task that was queued behind the wait.
      late(0);
      if (!isLate && !call.isStep()) {
        pass.host.warn(
            "pool",
            "calls %s only after the suspension has freed a thread, so that wait begins when another has ended; give each branch its own thread, as a cached pool or virtual threads do"
                .formatted(call.id));
      }
    }
  }

  /** Handles the end of the handler after the suspension. */
  void handlerEnded(boolean threwSuspension) {
    long lateness = pass.timer.millis() - suspendedAt;
    boolean wasBusy = !threwSuspension || (hasUndecidedBranch && lateness > TOLERANCE_MS);
    if (wasBusy && !unwound.contains(Thread.currentThread())) {
      late(lateness);
    }
  }

  private void late(long latenessMs) {
    if (knownLatenessMs >= 0 && latenessMs <= knownLatenessMs * 5 / 4 + TOLERANCE_MS) {
      return;
    }
    knownLatenessMs = latenessMs;
    if (pass.marks.allowWakeUp() ? graceMs < PassTimer.PERIOD_MS : graceMs == 0) {
      long margin = PassTimer.GRACE_MS + Math.min(MAX_MARGIN_MS, latenessMs * MARGIN_FACTOR);
      long next = Math.min(PassTimer.PERIOD_MS, graceMs + latenessMs + margin);
      pass.marks.add(MarkType.LATE, place + latenessMs + " " + next);
      wake();
    } else if (latenessMs > TOLERANCE_MS) {
      pass.host.warn(
          "late",
          "was still at work after its suspension, and continues only when a wait ends; move slow work into steps");
    }
  }

  /** Asks for another pass, with the suspension's own report if that hasn't been sent. */
  void wake() {
    Suspension before = pass.suspension;
    isLate = true;
    if (before != null && !before.isImmediate() && pass.stored.isOrdered) {
      pass.suspension = before.withoutDelay();
      if (isReported) {
        pass.host.wake(before.withoutDelay().report(true, pass.marks.unsent()));
      }
    }
  }

  Map<String, Object> report(Suspension suspension) {
    isReported = true;
    if (!isLate && (hasUndecidedBranch || knownLatenessMs >= 0)) {
      pass.marks.add(MarkType.SUSPENDED, pass.received + " " + graceMs);
    }
    return suspension.report(pass.stored.isOrdered, pass.marks.unsent());
  }
}
