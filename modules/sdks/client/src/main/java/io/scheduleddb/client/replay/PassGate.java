package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.PassMarks.MarkType;
import io.scheduleddb.client.replay.StepCall.Phase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parks the threads of a pass, delivers their results one at a time, and suspends the pass when
 * none can continue. The first parked thread watches the time and checks the waits for all.
 */
final class PassGate {

  /** A thread that wakes this late was stalled, as by a garbage collection, and so were others. */
  private static final long STALL_MS = 25;

  /** The time that a slow thread gets where a wake-up can't make up for missing it. */
  private static final long LONG_GRACE_MS = PassTimer.PERIOD_MS / 4;

  /** How often a pass grants a grace period to steps that then don't arrive. */
  private static final int MAX_MISSES = 10;

  private final PassState pass;
  private final CallOrder order;
  private final LateCalls late;
  private final PassReports reports;
  private final CaughtFailures caught;
  private final BusyBranches branches;
  final ContestedRaces races;
  private @Nullable StepCall watcher;
  private long stalledMs;
  private long activeAt;
  private int misses;
  private boolean hasAddedSteps;
  private boolean hasRemovedSteps;

  PassGate(
      PassState pass,
      CallOrder order,
      LateCalls late,
      PassReports reports,
      CaughtFailures caught,
      HandlerThreads threads) {
    this.caught = caught;
    this.pass = pass;
    this.order = order;
    this.late = late;
    this.reports = reports;
    branches = new BusyBranches(pass, threads);
    races = new ContestedRaces(pass, order, branches);
  }

  private long now() {
    return pass.timer.millis() - stalledMs;
  }

  void entered(StepCall call) {
    noteActivity();
    if (!call.isNested) {
      branches.entered(call);
    }
  }

  /** Ends the pass and returns true if a call may follow another winner than in an earlier pass. */
  boolean repeatsPassFor(StepCall call) {
    if (call.isNested || !races.needsTrial(call)) {
      return false;
    }
    repeatPass();
    return true;
  }

  void repeatPass() {
    pass.suspension = Suspension.of(List.of());
    late.suspended(0, false);
    pass.wakeAll();
  }

  void noteActivity() {
    activeAt = now();
    if (watcher == null || watcher.phase == Phase.ACTIVE) {
      watcher =
          pass.calls.stream().filter(each -> each.phase != Phase.ACTIVE).findFirst().orElse(null);
    }
    if (watcher != null && !watcher.thread.equals(Thread.currentThread())) {
      pass.timer.unpark(watcher.thread);
    }
  }

  boolean isCancelled(StepCall call) {
    return call.isBranch && call.thread.isInterrupted() && !pass.host.isStopped();
  }

  /** Blocks in a phase, and returns false if the pass ends or the branch is cancelled first. */
  boolean await(StepCall call, Phase phase) {
    boolean isInterrupted = false;
    synchronized (pass) {
      call.phase = phase;
      noteActivity();
    }
    try {
      while (true) {
        long tick;
        Runnable check = null;
        synchronized (pass) {
          if (call.equals(watcher) && call.phase != Phase.ACTIVE && pass.isOpen()) {
            advance();
          }
          if (call.phase == Phase.ACTIVE || !pass.isOpen() || isCancelled(call)) {
            boolean hasTurn = call.phase == Phase.ACTIVE;
            call.phase = Phase.ACTIVE;
            noteActivity();
            return hasTurn;
          }
          tick = PassTimer.PERIOD_MS;
          if (call.equals(watcher)) {
            tick = Math.max(1, Math.min(PassTimer.MAX_TICK_MS, (now() - activeAt) / 4));
            check = reports.dueCheck();
          }
        }
        isInterrupted |= (!call.isBranch || pass.host.isStopped()) && Thread.interrupted();
        pause(tick, check);
      }
    } finally {
      if (isInterrupted) {
        call.thread.interrupt();
      }
    }
  }

  private void pause(long tick, @Nullable Runnable check) {
    long start = pass.timer.millis();
    if (check == null) {
      pass.timer.park(tick);
    } else {
      check.run();
    }
    synchronized (pass) {
      long excess = pass.timer.millis() - start - tick - STALL_MS;
      if (check == null && tick <= PassTimer.MAX_TICK_MS && excess > 0) {
        stalledMs += Math.min(excess, now() - activeAt);
      }
    }
  }

  private void advance() {
    for (StepCall call : pass.calls) {
      if (call.phase == Phase.WAITING && pass.stored.isDone(call.id)) {
        release(call);
      }
    }
    if (reports.isExpiryUnsent() || pass.calls.stream().anyMatch(this::isLeaving)) {
      return;
    }
    long idle = now() - activeAt;
    boolean isOverdue =
        (idle >= PassTimer.PERIOD_MS && !order.isAddedStepRunning())
            || (idle >= PassTimer.GRACE_MS && pass.host.isAboutToTimeOut());
    if (isOverdue && branches.isAnyAtWork()) {
      pass.marks.add(MarkType.LONG_THREADS, "-");
    }
    List<StepCall> starting = pass.calls(Phase.STARTING);
    if (!starting.isEmpty()
        && (order.isReplayed()
            || isOverdue
            || (hasAddedSteps ? hasMissed(idle) : hasWaitedLong(idle)))) {
      if (!order.isReplayed() && starting.stream().anyMatch(races::endsTrial)) {
        repeatPass();
        return;
      }
      hasAddedSteps |= !order.isReplayed();
      misses += order.isReplayed() ? 0 : 1;
      starting.forEach(each -> order.classify(each, true));
      starting.forEach(this::release);
      return;
    }
    List<StepCall> held = new ArrayList<>();
    StepCall next = nextResult(held).or(() -> crowdedOut(held, idle, isOverdue)).orElse(null);
    if (pass.host.isStopped()
        && (next == null || (next.isBranch && !next.isStep()) || idle >= PassTimer.GRACE_MS)) {
      stop();
    } else if (next != null && !isOverdue && isDelayed(next, idle)) {
      return;
    } else if (next != null && (isOverdue || !isPremature(next))) {
      misses += next.isStep() && idle >= PassTimer.GRACE_MS ? 1 : 0;
      hasRemovedSteps |= mayHaveLost(next);
      order.delivered(next);
      branches.delivered(next, now());
      next.isDelivered = true;
      release(next);
    } else if (starting.isEmpty()) {
      expireOrSuspend(
          held,
          next != null && next.isBranch && branches.isFarAheadOf(next, now()),
          idle,
          isOverdue);
    }
  }

  private boolean hasWaitedLong(long idle) {
    return idle >= LONG_GRACE_MS && !branches.isAnyAtWork();
  }

  private boolean mayHaveLost(StepCall call) {
    return order.mayHaveLost(call) || races.followsOpenRace(call);
  }

  private boolean hasMissed(long idle) {
    return idle >= (misses < MAX_MISSES ? PassTimer.GRACE_MS : 1);
  }

  /** Returns a withheld step that must give up its place, so that the missing ones can arrive. */
  private Optional<StepCall> crowdedOut(List<StepCall> held, long idle, boolean isOverdue) {
    long blocked =
        pass.calls.stream().filter(each -> each.isStep() && each.phase != Phase.ACTIVE).count();
    if (isOverdue && blocked > 1) {
      pass.marks.add(MarkType.CROWDED, "-");
    }
    return held.stream()
        .filter(each -> each.isStep() && !order.isLoser(each))
        .findFirst()
        .filter(step -> hasMissed(idle) && order.isCrowdedOut(step, blocked));
  }

  private boolean isLeaving(StepCall call) {
    return call.isDelivered || (call.phase != Phase.ACTIVE && isCancelled(call));
  }

  private void release(StepCall call) {
    call.phase = Phase.ACTIVE;
    if (!call.thread.equals(Thread.currentThread())) {
      pass.timer.unpark(call.thread);
    }
  }

  /** Returns the first result that isn't withheld, and collects those that are. */
  private Optional<StepCall> nextResult(List<StepCall> held) {
    long heldOrder = -1;
    for (StepCall call :
        pass.calls(Phase.READY).stream().sorted(Comparator.comparing(each -> each.rank)).toList()) {
      if (call.isAdded || (call.since >= heldOrder && !order.isHeld(call))) {
        return Optional.of(call);
      }
      held.add(call);
      heldOrder = order.isLoser(call) ? heldOrder : call.rank.order();
    }
    return Optional.empty();
  }

  private boolean isDelayed(StepCall next, long idle) {
    if (!pass.hasBranches) {
      return false;
    }
    for (StepCall other : pass.calls(Phase.ACTIVE)) {
      // An earlier result is being converted, or a branch that is ahead runs an added step.
      if (!other.isNested
          && (order.rank(other).compareTo(next.rank) < 0
              || (other.isAdded
                  && other.isBranch
                  && next.since < other.since
                  && next.rank.order() > other.since
                  && idle < PassTimer.PERIOD_MS))) {
        return true;
      }
    }
    return next.rank.order() > pass.stored.cursor()
        || idle < next.delayMs
        || (!hasRemovedSteps && !hasWaitedLong(idle) && mayHaveLost(next))
        || (next.isBranch && !hasMissed(idle) && order.skipsResult(next))
        || branches.delays(next, now());
  }

  /**
   * Returns whether a wait has ended before any pass could act on the previous result, as during an
   * outage. The pass is then suspended as it would have been, which reveals a late winner.
   */
  private boolean isPremature(StepCall next) {
    return !next.isStep()
        && next.rank.order() > Math.max(order.horizon, pass.received)
        && pass.marks.allowWakeUp()
        && (late.isCallExpected() || branches.isUndecidedBefore(next, now()));
  }

  private void expireOrSuspend(
      List<StepCall> held, boolean followsOutage, long idle, boolean isOverdue) {
    List<StepCall> waiting = pass.calls(Phase.WAITING);
    // A step that encloses a wait may be blocked by it.
    boolean isBlocked = pass.calls(Phase.ACTIVE).stream().allMatch(each -> each.enclosesWait);
    long grace = Math.max(late.graceMs(), mayHaveBranches(waiting) ? PassTimer.GRACE_MS : 0);
    if (followsOutage
        || caught.isHandlerBusy()
        || waiting.stream()
            .anyMatch(each -> !each.isBranch && caught.mayStillBeCaught(each.thread))) {
      grace = Math.max(grace, LONG_GRACE_MS);
    }
    if (idle < Math.min(grace, PassTimer.GRACE_MS)) {
      return;
    }
    StepCall first =
        Stream.concat(held.stream(), isBlocked ? waiting.stream() : Stream.empty())
            .sorted(Comparator.comparing(order::isLoser))
            .filter(order::isHeld)
            .findFirst()
            .orElse(null);
    boolean isStuck =
        first != null && (isOverdue || (idle >= PassTimer.GRACE_MS && races.isJoining(held)));
    if ((first != null
            && pass.calls.stream().anyMatch(each -> races.endsBlockedTrial(each, isStuck)))
        || (isStuck && races.abandonTrials(held))) {
      repeatPass();
    } else if (first != null && isOverdue) {
      order.expire(first);
      reports.sendExpiry();
    } else if (first == null
        && isBlocked
        && (isOverdue || (idle >= grace && !branches.isAnyAtWork()))) {
      suspend(grace);
    }
  }

  private boolean mayHaveBranches(List<StepCall> waiting) {
    // Without marks, a wait that was already open is the only trace of a wake-up.
    return pass.hasBranches
        || waiting.stream()
            .anyMatch(each ->
                order.expectsCalls(each)
                    || (!pass.marks.allowWakeUp()
                        && pass.stored.isOrdered
                        && pass.stored.get(each.id) != null));
  }

  /** Ends the pass of a stopped handler. Only one that waits is suspended. */
  private void stop() {
    if (pass.calls.stream().allMatch(StepCall::isStep)) {
      pass.fail(new InterruptedException("the handler was stopped before a step had its turn"));
    } else {
      suspend(0);
    }
  }

  private void suspend(long graceMs) {
    List<StepCall> waiting = pass.calls(Phase.WAITING);
    caught.suspending();
    Suspension suspension = Suspension.of(waiting);
    pass.suspension = pass.calls(Phase.READY).isEmpty() ? suspension : suspension.withoutDelay();
    late.suspended(graceMs, branches.isAnyUndecided());
    boolean mayBeBusy =
        pass.hasBranches || late.isCallExpected() || waiting.stream().anyMatch(order::isHeld);
    if (mayBeBusy && (pass.host.isStopped() || pass.host.isWorkerStopping())) {
      late.wake();
    }
    pass.wakeAll();
  }
}
