package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import io.scheduleddb.client.replay.PassMarks.MarkType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branches that have received a result, and have made no call since. Each is either finished,
 * or still on its way to win a race. Later results wait for one that is seen to be at work, and any
 * other gets a head start. {@link ContestedRaces} covers the cases in which that isn't enough.
 */
final class BusyBranches {
  private static final long HEAD_START_MS = 50;

  /** Results that finished this far apart are never a close race. */
  private static final long MUCH_LATER_MS = 1000;

  private final PassState pass;
  private final HandlerThreads threads;
  private final Map<Thread, Receipt> receipts = new HashMap<>();
  private @Nullable Receipt last;

  /** The calls that were pending at the last delivery. */
  private List<StepCall> rivals = List.of();

  /** The deliveries since new branches began. The first decides a race, so the rest speed up. */
  private int streak;

  /** The results whose branches have made no further call, and that no other call has followed. */
  private final Set<StepCall> unfollowed = new LinkedHashSet<>();

  /** The last result of each branch since the handler's own last call, outside invokeAll. */
  private final Map<Thread, StepCall> tails = new HashMap<>();

  /** The last result that each thread has received. */
  private final Map<Thread, StepCall> latest = new HashMap<>();

  private final Map<String, StepCall> deliveries = new HashMap<>();

  private record Receipt(StepCall call, long at, long endedAt) {}

  BusyBranches(PassState pass, HandlerThreads threads) {
    this.threads = threads;
    this.pass = pass;
  }

  boolean begins(StepCall call) {
    return !receipts.containsKey(call.thread);
  }

  Optional<StepCall> previous(StepCall call) {
    return Optional.ofNullable(latest.get(call.thread));
  }

  boolean isDelivered(String id) {
    return deliveries.containsKey(id);
  }

  /** Returns whether the branch that has received a result is seen to have nothing left to do. */
  boolean hasEnded(String id) {
    StepCall call = deliveries.get(id);
    return call != null
        && !pass.calls.contains(call)
        && (!call.thread.isAlive() || call.probe.get() == Activity.ENDED);
  }

  boolean isHandlerJoining() {
    return pass.timer.isJoining(threads.own());
  }

  void entered(StepCall call) {
    boolean continues = receipts.remove(call.thread) != null;
    streak =
        continues || rivals.stream().anyMatch(each -> each.isStep() && !each.isDelivered)
            ? streak
            : 0;
    if (!call.isBranch) {
      receipts.values().removeIf(each -> !isWorking(each.call));
    }
  }

  /** Returns the results that may have raced for this call, in their order. */
  List<StepCall> takeRivals(StepCall call) {
    long position = previous(call).map(each -> each.rank.order()).orElse(0L);
    tails.remove(call.thread);
    unfollowed.removeIf(each -> each.thread.equals(call.thread));
    List<StepCall> results =
        unfollowed.stream().filter(each -> position < each.rank.order()).toList();
    results.forEach(unfollowed::remove);
    if (!call.isBranch) {
      List<StepCall> ends =
          tails.values().stream()
              .filter(each -> position < each.rank.order())
              .sorted(Comparator.comparing(each -> each.rank))
              .limit(ContestedRaces.MAX_RIVALS)
              .toList();
      tails.clear();
      return ends;
    }
    // Steps whose branches have all ended were most likely joined.
    return results.size() > 1
            && results.stream().anyMatch(each -> !each.isStep() || isWorking(each))
        ? results.stream().limit(ContestedRaces.MAX_RIVALS).toList()
        : List.of();
  }

  void delivered(StepCall call, long now) {
    latest.put(call.thread, call);
    if (call.isBranch) {
      deliveries.put(call.markId, call);
      if (!threads.isIn("invokeAll")) {
        tails.put(call.thread, call);
      }
      unfollowed.add(call);
      last = new Receipt(call, now, endedAt(call, Long.MAX_VALUE));
      receipts.put(call.thread, last);
      rivals = List.copyOf(pass.calls);
      streak++;
    }
  }

  private long endedAt(StepCall call, long absent) {
    StepEntry entry = pass.stored.get(call.id);
    return entry == null ? absent : entry.millis("ended_at", absent);
  }

  /** Returns the branches that would still be ahead of a result in an uninterrupted run. */
  private Stream<StepCall> ahead(StepCall next, long now, long marginMs) {
    long end = endedAt(next, 0);
    return receipts.values().stream()
        .filter(each -> end - each.endedAt > now - each.at + marginMs)
        .map(Receipt::call);
  }

  private boolean isWorking(StepCall call) {
    return call.thread.isAlive()
        && (call.isTask.get()
            || (!pass.calls.contains(call) && call.probe.get() == Activity.WORKING));
  }

  private boolean isAtWork(StepCall call) {
    return isWorking(call) && !pass.marks.has(MarkType.LONG_THREADS, "");
  }

  boolean isAnyAtWork() {
    return receipts.values().stream().anyMatch(each -> isAtWork(each.call));
  }

  /** Returns whether a result must wait for a branch that has received an earlier one. */
  boolean delays(StepCall next, long now) {
    if (last != null && receipts.containsKey(last.call.thread) && rivals.contains(next)) {
      long headStart =
          !next.isStep() && endedAt(next, 0) - last.endedAt > MUCH_LATER_MS
              ? PassTimer.GRACE_MS / 2
              : last.call.thread.isAlive() ? HEAD_START_MS : HEAD_START_MS / 10;
      if (now - last.at < headStart / Math.max(1, streak)) {
        return true;
      }
    }
    return !receipts.isEmpty() && ahead(next, now, 0).anyMatch(this::isAtWork);
  }

  /** Returns whether no pass has yet shown what a branch does with a much earlier result. */
  boolean isUndecidedBefore(StepCall next, long now) {
    return !receipts.isEmpty() && ahead(next, now, MUCH_LATER_MS).anyMatch(undecided());
  }

  /** Returns whether such a branch is more than a period ahead, and may still be at work. */
  boolean isFarAheadOf(StepCall next, long now) {
    return ahead(next, now, PassTimer.PERIOD_MS)
        .filter(undecided())
        .anyMatch(each -> each.thread.isAlive());
  }

  boolean isAnyUndecided() {
    return receipts.values().stream().map(Receipt::call).anyMatch(undecided());
  }

  private Predicate<StepCall> undecided() {
    long settled = pass.marks.numbers(MarkType.SUSPENDED, "", 0).max().orElse(0);
    return call -> call.rank.order() > settled;
  }
}
