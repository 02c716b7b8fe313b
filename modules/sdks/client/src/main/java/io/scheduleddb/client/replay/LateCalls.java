// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Wakes an execution whose handler makes a call after its suspension.
 *
 * <p>Such a call comes from a slow thread, or reacts to the suspension, as a {@code finally} block
 * does. The next pass tells them apart by waiting longer at the same place: a slow thread then
 * arrives in time, while a reaction is as late as before, and wakes nothing again.
 *
 * <p>The same test shows whether a blocked branch can end by itself, and whether withheld calls
 * hold the permit that a missing one needs.
 */
final class LateCalls {
  private static final long TOLERANCE_MS = 50;

  /** Slow work varies between passes, so the next one allows this multiple of the lateness. */
  private static final long MARGIN_FACTOR = 20;

  private final PassState pass;
  private final BranchLimit limit;

  /** The threads into which the suspension was thrown. */
  final Set<Thread> unwound = new HashSet<>();

  /** The calls that were unwound to see whether another then arrives, until one does. */
  private List<StepCall> suspects = List.of();

  private String place = "";
  private long suspendedAt;
  private long graceMs;
  private long knownLatenessMs;
  private long width;
  private List<String> awaited = List.of();
  private boolean isRace;
  private boolean isLimited;
  private boolean isFull;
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

  /**
   * Returns how long a wait that has just ended is withheld for a late call, which may be on its
   * way to an earlier event. An uninterrupted run would have given it the length of that wait.
   */
  long headStartMs(StepCall wait) {
    StepEntry ended = pass.stored.get(wait.id);
    if (wait.isStep() || ended == null || wait.rank.order() <= pass.history().horizon) {
      return 0;
    }
    long ms = Math.min(graceMs(), ended.millis("ended_at", 0) - ended.millis("started_at", 0));
    return ms > 0 && hasUnclaimedEventBefore(wait.rank) ? ms : 0;
  }

  private boolean hasUnclaimedEventBefore(Rank rank) {
    return pass.stored.leased.stream()
        .filter(each -> each.is("event") && !pass.made.containsKey(each.id()))
        .filter(each -> !pass.openEvents.isKept(each.id()))
        .anyMatch(each -> pass.stored.rank(each.id()).compareTo(rank) < 0);
  }

  /** Records a suspension. One that still awaits calls tests whether they need a permit. */
  void suspended(long waitedMs, List<String> awaited) {
    // A pool may have reused the thread of a cancelled branch.
    unwound.clear();
    place = place();
    suspendedAt = pass.timer.millis();
    graceMs = waitedMs;
    this.awaited = awaited;
    boolean isWithheld = !awaited.isEmpty();
    width = limit.pending();
    if (isWithheld || (width > 0 && waitedMs > PassTimer.GRACE_MS)) {
      suspects = List.copyOf(pass.calls);
    }
    if (!isWithheld) {
      limit.suspending();
    }
    isLimited = limit.wasFull("");
    isRace = pass.hasBranches && pass.threads.isIn("invokeAny");
    knownLatenessMs = pass.marks.numbers(Mark.LATE, place, 2).max().orElse(-1);
  }

  /** Treats the end of a blocked branch like a late call, without keeping the lease for it. */
  void watch(List<StepCall> blocked) {
    long start = suspendedAt;
    List<StepCall> left = new ArrayList<>(blocked);
    Supplier<Boolean> isOver =
        () -> {
          long lateness = pass.timer.millis() - start;
          left.removeIf(each -> unwound.contains(each.thread));
          if (left.removeIf(each -> each.probe.get() == Activity.ENDED)) {
            late(lateness);
          }
          return left.isEmpty() || isLate || lateness >= PassTimer.PERIOD_MS;
        };
    if (!left.isEmpty() && pass.marks.allowWakeUp()) {
      pass.timer.runDetached(() -> pass.timer.await(() -> pass.locked(isOver)));
    }
  }

  /** Returns whether the report should wait, because the next pass needs the result of the test. */
  boolean expectsCall() {
    long lateness = pass.timer.millis() - suspendedAt;
    return !suspects.isEmpty()
        && lateness <= (awaited.isEmpty() ? TOLERANCE_MS : PassTimer.PATIENCE_MS)
        && !pass.host.isStopped()
        && !pass.host.isAboutToTimeOut();
  }

  /** Handles a call after the suspension. */
  void arrived(StepCall call) {
    long lateness = pass.timer.millis() - suspendedAt;
    if (call.isBranch) {
      // Once this pass has seen a late call, the known lateness is no longer an earlier pass's.
      if (width > 0 && !isLate && isReaction(unwound.contains(call.thread) ? 0 : lateness)) {
        markFull(call);
      }
      suspects = List.of();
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

  private void markFull(StepCall keptOut) {
    if (!suspects.isEmpty()) {
      isFull = true;
      Stream.concat(
              suspects.stream()
                  .flatMap(each -> Stream.concat(Stream.of(each), Stream.ofNullable(each.previous)))
                  .map(StepCall::markId),
              awaited.stream())
          .forEach(id -> pass.marks.add(Mark.FULL, id + " " + width));
    }
    if (isFull && pass.marks.allowWakeUp()) {
      pass.marks.add(Mark.FULL, keptOut.markId() + " " + width);
    }
  }

  /** Handles the end of the handler after the suspension. */
  void handlerEnded(boolean threwSuspension) {
    long lateness = pass.timer.millis() - suspendedAt;
    boolean wasBusy = !threwSuspension || (isRace && lateness > TOLERANCE_MS);
    if (wasBusy && !unwound.contains(Thread.currentThread())) {
      late(lateness);
    }
  }

  private boolean isReaction(long latenessMs) {
    return knownLatenessMs >= 0 && latenessMs <= knownLatenessMs * 5 / 4 + TOLERANCE_MS;
  }

  private void late(long latenessMs) {
    // A pass that is repeated for a trial has no place, and continues at once anyway.
    if (isReaction(latenessMs) || place.isEmpty()) {
      return;
    }
    knownLatenessMs = latenessMs;
    if (pass.marks.allowWakeUp() ? graceMs < PassTimer.PERIOD_MS : graceMs == 0) {
      // Behind a limiter that was full before, a slightly late call is most likely queued too.
      long factor =
          (isLimited || isFull)
                  && (latenessMs < PassTimer.GRACE_MS || graceMs > PassTimer.PATIENCE_MS)
              ? 0
              : MARGIN_FACTOR;
      long margin = PassTimer.GRACE_MS + Math.min(PassTimer.PATIENCE_MS, latenessMs * factor);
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
    if (before != null && !before.isImmediate()) {
      pass.suspension = before.withoutDelay();
      if (isReported) {
        pass.host.wake(before.withoutDelay().report(pass.marks.unsent()));
      }
    }
  }

  Map<String, Object> report(Suspension suspension) {
    isReported = true;
    if (!awaited.isEmpty()) {
      suspects.forEach(each -> pass.marks.add(Mark.UNLIMITED, each.markId()));
    }
    return suspension.report(pass.marks.unsent());
  }
}
