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
    return switch (call.probe.get()) {
      case WORKING -> !pass.marks.has(Mark.ENDLESS, "");
      case AWAITING -> !pass.marks.has(Mark.DEPENDENT, "") && !pass.cannotRace(call);
      case BLOCKED, ENDED -> false;
    };
  }

  /** Stops waiting for the kinds of work that have outlasted the period. */
  void expire() {
    for (Receipt each : receipts.values()) {
      if (isWorking(each.call)) {
        pass.marks.add(
            each.call.probe.get() == Activity.WORKING ? Mark.ENDLESS : Mark.DEPENDENT, "-");
      }
    }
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
    // A branch may await this very result, so only the first pass to receive it waits for that.
    boolean isFirstReceipt = next.rank.order() > pass.history().horizon;
    return receipts.values().stream()
        .filter(each -> now - each.at < Math.min(limit, end - each.endedAt) && isWorking(each.call))
        .anyMatch(each -> isFirstReceipt || each.call.probe.get() == Activity.WORKING);
  }

  /** Returns how long calls wait for a busy branch. The handler's own can't race with it. */
  static long patienceMs(Collection<StepCall> calls) {
    return calls.stream().anyMatch(each -> each.isBranch) ? Long.MAX_VALUE : 2 * PassTimer.GRACE_MS;
  }
}
