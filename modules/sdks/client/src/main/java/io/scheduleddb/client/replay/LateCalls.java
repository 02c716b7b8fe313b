package io.scheduleddb.client.replay;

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
  private final BranchLimit limit;

  /** The threads into which the suspension was thrown. */
  final Set<Thread> unwound = new HashSet<>();

  private String place = "";
  private long suspendedAt;
  private long graceMs;
  private long knownLatenessMs;
  private boolean isRace;
  private boolean isLimited;
  private boolean isLate;
  private boolean isReported;

  LateCalls(PassState pass, BranchLimit limit) {
    this.limit = limit;
    this.pass = pass;
  }

  private String place() {
    return pass.received + " " + pass.calls.size() + " ";
  }

  /** Returns the grace period that late calls of earlier passes require here, or 0. */
  long graceMs() {
    return pass.marks.numbers(Mark.LATE, place(), 3).max().orElse(0);
  }

  void suspended(long waitedMs) {
    // A pool may have reused the thread of a cancelled branch.
    unwound.clear();
    place = place();
    suspendedAt = pass.timer.millis();
    graceMs = waitedMs;
    limit.suspending();
    if (waitedMs > PassTimer.GRACE_MS) {
      limit.markFull();
    }
    isLimited = limit.wasFull(0, pass.received);
    isRace = pass.hasBranches && pass.threads.isIn("invokeAny");
    knownLatenessMs = pass.marks.numbers(Mark.LATE, place, 2).max().orElse(-1);
  }

  /** Handles a call after the suspension. */
  void arrived(StepCall call) {
    long lateness = pass.timer.millis() - suspendedAt;
    if (call.isBranch && (lateness <= TOLERANCE_MS || unwound.contains(call.thread))) {
      limit.markFull();
    }
    if (unwound.add(call.thread)) {
      late(lateness);
    } else if (call.isBranch) {
      // A pool may have given the thread a task that was queued behind the wait.
      late(0);
      if (isRace && !isLate && !call.isStep()) {
        pass.host.warn(
            "pool",
            "calls %s only after the suspension has freed a thread, so that wait begins when another has ended; give each branch its own thread, as a cached pool or virtual threads do"
                .formatted(call.id));
      }
    }
    // Behind a limiter, each refused call makes room for the next.
    suspendedAt = pass.timer.millis();
  }

  /** Handles the end of the handler after the suspension. */
  void handlerEnded(boolean threwSuspension) {
    long lateness = pass.timer.millis() - suspendedAt;
    boolean wasBusy = !threwSuspension || (isRace && lateness > TOLERANCE_MS);
    if (wasBusy && !unwound.contains(Thread.currentThread())) {
      late(lateness);
    }
  }

  private void late(long latenessMs) {
    boolean isReaction =
        knownLatenessMs >= 0 && latenessMs <= knownLatenessMs * 5 / 4 + TOLERANCE_MS;
    // A pass that is repeated for a trial has no place, and continues at once anyway.
    if (isReaction || place.isEmpty()) {
      return;
    }
    knownLatenessMs = latenessMs;
    if (pass.marks.allowWakeUp() ? graceMs < PassTimer.PERIOD_MS : graceMs == 0) {
      // Behind a limiter that was full before, a slightly late call is most likely queued too.
      long factor = isLimited && latenessMs < PassTimer.GRACE_MS ? 0 : MARGIN_FACTOR;
      long margin = PassTimer.GRACE_MS + Math.min(MAX_MARGIN_MS, latenessMs * factor);
      long next = Math.min(PassTimer.PERIOD_MS, graceMs + latenessMs + margin);
      pass.marks.add(Mark.LATE, place + latenessMs + " " + next);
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
    return suspension.report(pass.stored.isOrdered, pass.marks.unsent());
  }
}
