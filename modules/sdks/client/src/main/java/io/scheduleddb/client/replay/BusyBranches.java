// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The branches that have received a result, and have made no call since. Each is either finished,
 * or still on its way to win a race. Later results wait for one that is seen to be at work, and any
 * other gets a head start.
 */
final class BusyBranches {
  private static final long HEAD_START_MS = 50;

  /** Results that finished this far apart are never a close race. */
  private static final long MUCH_LATER_MS = 1000;

  private final PassState pass;
  private final Map<Thread, Receipt> receipts = new LinkedHashMap<>();
  private @Nullable Receipt last;

  /** The serials of the handler's last call, and of the newest one returned to a branch. */
  private int handlerSerial;

  private int deliveredSerial;

  /** The deliveries since new branches began. The first decides a race, so the rest speed up. */
  private int streak;

  private long busyUntil = Long.MIN_VALUE;

  /** A delivery. The calls up to {@code serial} had been made by then. */
  private record Receipt(StepCall call, long at, long endedAt, int serial) {}

  BusyBranches(PassState pass) {
    this.pass = pass;
  }

  void entered(StepCall call) {
    Receipt before = receipts.remove(call.thread);
    call.previous = before == null ? null : before.call;
    if (!call.isBranch) {
      handlerSerial = call.serial;
      receipts.values().removeIf(each -> !isWorking(each.call));
    } else if (deliveredSerial > (before == null ? handlerSerial : before.serial)) {
      call.role = Mark.FOLLOWER;
    }
    if (before == null && (!call.isBranch || !call.isStep())) {
      streak = 0;
    }
  }

  void delivered(StepCall call, long now) {
    if (call.isBranch) {
      last = new Receipt(call, now, endedAt(call, Long.MAX_VALUE), pass.serial);
      receipts.put(call.thread, last);
      deliveredSerial = Math.max(deliveredSerial, call.serial);
      streak++;
    }
  }

  private long endedAt(StepCall call, long absent) {
    StepEntry entry = pass.stored.get(call.id);
    return entry == null ? absent : entry.millis("ended_at", absent);
  }

  private boolean isWorking(StepCall call) {
    return !pass.marks.has(Mark.ENDLESS, "") && call.probe.get() == Activity.WORKING;
  }

  /** Stops waiting for work that has outlasted the period. */
  void expire() {
    if (isAnyAtWork()) {
      pass.marks.add(Mark.ENDLESS, "-");
    }
  }

  /** Returns the last calls of the blocked branches that could still win against a pending one. */
  List<StepCall> blocked() {
    return receipts.values().stream()
        .map(Receipt::call)
        .filter(each -> each.rank.order() >= pass.history().horizon)
        .filter(each -> pass.calls.stream().anyMatch(rival -> rival.isBranch))
        .filter(each -> each.probe.get() == Activity.BLOCKED)
        .toList();
  }

  boolean isAnyAtWork() {
    return receipts.values().stream().anyMatch(each -> isWorking(each.call));
  }

  /** Also returns true while the handler may still be reacting to the end of a branch. */
  boolean wereJustAtWork(long now) {
    if (isAnyAtWork()) {
      busyUntil = now + PassTimer.GRACE_MS / 2;
    }
    return now < busyUntil;
  }

  /** Returns whether a result must wait for a branch that has received an earlier one. */
  boolean delays(StepCall next, long now) {
    if (last == null) {
      return false;
    }
    long end = endedAt(next, 0);
    if (receipts.containsKey(last.call.thread) && next.serial <= last.serial) {
      long headStart =
          !next.isStep() && end - last.endedAt > MUCH_LATER_MS
              ? PassTimer.GRACE_MS / 2
              : last.call.thread.isAlive() ? HEAD_START_MS : HEAD_START_MS / 10;
      if (now - last.at < headStart / Math.max(1, streak)) {
        return true;
      }
    }
    // These branches would still be ahead in an uninterrupted run.
    long limit = patienceMs(List.of(next));
    return receipts.values().stream()
        .filter(each -> now - each.at < Math.min(limit, end - each.endedAt))
        .anyMatch(each -> isWorking(each.call) || awaitsBlocked(each, next, now));
  }

  /**
   * Returns whether a new result waits for a blocked branch. If two waits end during an outage, no
   * suspension has shown whether the first one's branch can finish without the second.
   */
  private boolean awaitsBlocked(Receipt earlier, StepCall next, long now) {
    if (earlier.call.isStep()
        || next.since >= earlier.call.rank.order()
        || next.rank.order() <= pass.history().horizon
        || pass.marks.has(Mark.DEPENDENT, "")
        || earlier.call.probe.get() != Activity.BLOCKED
        || pass.threads.isIn("invokeAll")) {
      return false;
    }
    if (now - earlier.at <= PassTimer.PATIENCE_MS) {
      return true;
    }
    pass.marks.add(Mark.DEPENDENT, "-");
    pass.host.log(
        "The call %s continues while the branch of %s, which finished earlier, is blocked; if they race, move the blocking work into a step"
            .formatted(next.id, earlier.call.id));
    return false;
  }

  /** Returns how long calls wait for a busy branch. The handler's own can't race with it. */
  static long patienceMs(Collection<StepCall> calls) {
    return calls.stream().anyMatch(each -> each.isBranch) ? Long.MAX_VALUE : 2 * PassTimer.GRACE_MS;
  }
}
