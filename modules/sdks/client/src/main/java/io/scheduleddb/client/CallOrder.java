package io.scheduleddb.client;

import io.scheduleddb.client.StoredSteps.Rank;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the branches of a handler return from their calls one at a time, in the order of the
 * results, so that a race has the same winner in every pass. It is guarded by its pass.
 *
 * <p>Java has no event loop that knows when a handler is idle. This class therefore watches the
 * states of threads, and gives them a limited time to arrive. That time is measured by a clock that
 * skips stalls, such as a garbage collection.
 */
final class CallOrder {
  /** The time that a branch gets to reach its next call. */
  private static final long ARRIVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The time that a thread gets to act on a result, as by cancelling the losers of a race. */
  private static final long REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Ends the wait for a handler that polls its futures in a busy loop. */
  private static final long MAX_BUSY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How often a pass waits the full time for calls that then don't arrive. */
  private static final int MAX_MISSES = 20;

  private static final long MAX_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final HandlerThreads threads;
  private final NavigableMap<Rank, Ready> ready = new TreeMap<>();

  /** The results that no call has asked for. A deployment may have removed their steps. */
  private final NavigableSet<Rank> unclaimed = new TreeSet<>();

  /** The events that no call has asked for. Sent early, they can enter any later race. */
  private final NavigableSet<Rank> unclaimedEvents = new TreeSet<>();

  /** The branches that have left a call, and haven't been seen to block since. */
  private final Set<Thread> released = new HashSet<>();

  /** The branches that have left a call. Their next call is unlikely to begin a race. */
  private final Set<Thread> known = new HashSet<>();

  /** The ranks at which the pass stopped waiting for lower ones. Those keep their own order. */
  private final NavigableSet<Rank> misses = new TreeSet<>();

  private long lastReading = System.nanoTime();
  private long now;
  private long activeAt;
  private long busyAt;
  private long releasedAt = -REACTION_NANOS;
  private long waitEndedAt = -REACTION_NANOS;
  private @Nullable Thread lastReleased;
  private boolean hasHandlerBlocked;

  private record Ready(StepCall call, long notBefore) {}

  CallOrder(HandlerThreads threads) {
    this.threads = threads;
  }

  long now() {
    long reading = System.nanoTime();
    now += Math.min(reading - lastReading, MAX_TICK_NANOS);
    lastReading = reading;
    return now;
  }

  void entered(Thread thread) {
    activeAt = now();
    released.remove(thread);
  }

  /** Restarts the time that threads get to arrive. */
  void noteActivity() {
    activeAt = now();
  }

  void expect(Step step, Rank rank) {
    (step.kind() == Step.Kind.EVENT ? unclaimedEvents : unclaimed).add(rank);
  }

  /**
   * Queues a call that has its result.
   *
   * @param isNewFailure delays the call, so that its siblings' waits are known when it throws
   */
  void add(StepCall call, Rank rank, boolean isNewFailure) {
    activeAt = now();
    call.isQueued = true;
    unclaimed.remove(rank);
    unclaimedEvents.remove(rank);
    ready.put(rank, new Ready(call, isNewFailure ? now + REACTION_NANOS : now));
  }

  /** Returns whether a later result has returned because no call had asked for this one in time. */
  boolean wasOvertaken(Rank rank) {
    return unclaimed.contains(rank) && misses.higher(rank) != null;
  }

  @Nullable StepCall first() {
    return ready.isEmpty() ? null : ready.firstEntry().getValue().call();
  }

  void wakeAll() {
    ready.values().forEach(each -> each.call().wake());
  }

  /**
   * Returns whether the first call may return, given that all orders up to the cursor are known.
   */
  boolean isTurnOfFirst(long cursor) {
    Map.Entry<Rank, Ready> first = ready.firstEntry();
    if (now() < first.getValue().notBefore() || first.getKey().order() > cursor) {
      return false;
    }
    if (awaitsRival(first.getValue().call(), first.getKey())) {
      return false;
    }
    // A future can't show which of two finished results came first, so the handler must be waiting.
    hasHandlerBlocked |= !isBusy(threads.own());
    return first.getValue().call().thread.equals(lastReleased)
        || now - releasedAt >= REACTION_NANOS
        || (!hasBusyBranch() && hasHandlerBlocked);
  }

  /** Returns whether a call with an earlier result may still arrive. */
  private boolean awaitsRival(StepCall call, Rank rank) {
    Rank missing = unclaimed.lower(rank);
    Rank waived = misses.floor(rank);
    if (missing != null && (waived == null || waived.compareTo(missing) < 0)) {
      if (now - activeAt < (misses.size() < MAX_MISSES ? ARRIVAL_NANOS : MAX_TICK_NANOS)) {
        return true;
      }
      misses.add(rank);
    }
    boolean continuesBranch = call.kind == Step.Kind.STEP && known.contains(call.thread);
    return unclaimedEvents.lower(rank) != null
        && now - call.enteredAt < (continuesBranch ? MAX_TICK_NANOS : ARRIVAL_NANOS);
  }

  void left(StepCall call) {
    activeAt = now();
    ready.values().removeIf(each -> each.call().equals(call));
    if (threads.isBranch(call.thread)) {
      released.add(call.thread);
      known.add(call.thread);
      lastReleased = call.thread;
      releasedAt = now;
      hasHandlerBlocked = false;
      waitEndedAt = call.kind == Step.Kind.STEP ? waitEndedAt : now;
    }
  }

  /**
   * Returns whether a branch may start new work. Its wait may have lost a race long ago, and the
   * interrupt that cancels it may be on its way.
   */
  boolean mayStartBranch() {
    return now() - waitEndedAt >= REACTION_NANOS;
  }

  /** Returns whether all threads have been idle long enough to count as waiting. */
  boolean isIdle() {
    if (hasBusyBranch() || isBusy(threads.own())) {
      busyAt = now();
    }
    return now() - Math.max(activeAt, busyAt) >= ARRIVAL_NANOS || now - activeAt >= MAX_BUSY_NANOS;
  }

  private boolean hasBusyBranch() {
    released.removeIf(thread -> !isBusy(thread));
    return !released.isEmpty();
  }

  private static boolean isBusy(Thread thread) {
    Thread.State state = thread.getState();
    return !thread.equals(Thread.currentThread())
        && (state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED);
  }
}
