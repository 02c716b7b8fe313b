// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.CallHistory.PastCall;
import io.scheduleddb.client.replay.StepCall.Phase;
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

  private static final Comparator<StepCall> BY_RANK = Comparator.comparing(each -> each.rank);

  private final PassState pass;
  private final CallOrder order;
  private final LateCalls late;
  private final PassReports reports;
  private final CaughtFailures caught;
  private final BusyBranches branches;
  final RaceTrials races;
  private @Nullable StepCall watcher;
  private long stalledMs;
  private long activeAt;

  /** How long a call out of turn waits. It is halved each time, which bounds the total. */
  private long turnGraceMs = PassTimer.GRACE_MS;

  PassGate(
      PassState pass, CallOrder order, LateCalls late, PassReports reports, CaughtFailures caught) {
    this.caught = caught;
    this.pass = pass;
    this.order = order;
    this.late = late;
    this.reports = reports;
    branches = new BusyBranches(pass);
    races = new RaceTrials(pass, order);
  }

  private long now() {
    return pass.timer.millis() - stalledMs;
  }

  void entered(StepCall call) {
    activeAt = now();
    if (!call.isNested) {
      branches.entered(call);
    }
  }

  void repeatPass() {
    pass.suspension = Suspension.of(List.of());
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
      if (phase == Phase.READY && pass.isSequential() && pass.isOpen()) {
        order.delivered(call);
        return true;
      }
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
      if (call.phase == Phase.WAITING && hasEnded(call)) {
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
    if (isOverdue || idle >= PassTimer.PERIOD_MS) {
      branches.expire();
    }
    if (startNewWork(idle)) {
      return;
    }
    Optional<StepCall> inTurn =
        ready().min(BY_RANK).filter(each -> order.awaitedBy(each).findAny().isEmpty());
    StepCall next =
        inTurn.or(() -> idle > turnGraceMs ? outOfTurn(idle) : Optional.empty()).orElse(null);
    if (pass.host.isStopped()
        && (next == null || (next.isBranch && !next.isStep()) || idle >= PassTimer.GRACE_MS)) {
      stop();
    } else if (next == null) {
      stalled(idle, isOverdue);
    } else if (isOverdue || !isDelayed(next, idle)) {
      turnGraceMs /= inTurn.isPresent() ? 1 : 2;
      next.wasOutOfTurn = inTurn.isEmpty();
      order.delivered(next);
      races.delivered(next);
      branches.delivered(next, now());
      release(next);
    }
  }

  private boolean hasEnded(StepCall call) {
    return call.wait instanceof Choice choice
        ? choice.decision().isPresent()
        : pass.stored.isDone(call.id);
  }

  private Stream<StepCall> ready() {
    return pass.calls.stream()
        .filter(
            each -> each.phase == Phase.READY && !order.isLoser(each) && !races.withholds(each));
  }

  /** Starts new steps once the replay has caught up, or can't continue without them. */
  private boolean startNewWork(long idle) {
    List<StepCall> starting =
        pass.calls(Phase.STARTING).stream().filter(each -> !races.withholds(each)).toList();
    if (starting.isEmpty() || (order.isBehind() && idle <= turnGraceMs)) {
      return false;
    }
    turnGraceMs /= order.isBehind() ? 2 : 1;
    starting.forEach(this::release);
    activeAt = now();
    return true;
  }

  /** Returns a result that is delivered without the missing calls, because it may block them. */
  private Optional<StepCall> outOfTurn(long idle) {
    boolean isCatchingUp = order.awaitsAddedStep(idle) || branches.isAnyAtWork();
    List<StepCall> ready =
        ready()
            .filter(each -> !isCatchingUp || !order.couldOvertake(each))
            .sorted(BY_RANK)
            .toList();
    if (ready.isEmpty()) {
      return Optional.empty();
    }
    StepCall first = ready.get(0);
    // An added step has the last rank, but belongs before the results that have waited for it.
    Optional<StepCall> added =
        ready.stream()
            .filter(each -> each.isAdded && each.isStep() && order.isOutOfTurn(each))
            .findFirst();
    if (added.isPresent()) {
      return added;
    }
    if (idle >= PassTimer.GRACE_MS && order.requiredBy(first).findAny().isEmpty()) {
      return Optional.of(first);
    }
    return ready.stream()
        .filter(each -> order.isOutOfTurn(each) || races.favors(each))
        .findFirst()
        .or(() -> Optional.of(first).filter(order::mustMakeRoom));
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

  private boolean isDelayed(StepCall next, long idle) {
    boolean isEarlierResultConverted =
        pass.calls(Phase.ACTIVE).stream()
            .anyMatch(each -> !each.isNested && pass.rank(each).compareTo(next.rank) < 0);
    if (idle < late.headStartMs(next)) {
      return true;
    }
    return pass.hasBranches
        && (isEarlierResultConverted
            || next.rank.order() > pass.stored.cursor()
            || idle < next.delayMs
            || branches.delays(next, now()));
  }

  /** Ends a trial, gives up on missing calls or suspends, when no result can be delivered. */
  private void stalled(long idle, boolean isOverdue) {
    List<StepCall> waiting = pass.calls(Phase.WAITING);
    long grace = mayHaveBranches(waiting) ? PassTimer.GRACE_MS : 0;
    boolean isBusy =
        idle > grace / 2
            && idle < BusyBranches.patienceMs(pass.calls)
            && branches.wereJustAtWork(now());
    if ((isBusy && !isOverdue) || (grace > 0 && idle <= grace)) {
      return;
    }
    if (pass.calls.stream().anyMatch(races::withholds)) {
      if (!order.awaitsAddedStep(idle) && races.stalled(isOverdue)) {
        repeatPass();
      }
      return;
    }
    // A step that encloses a wait may be blocked by it.
    boolean isBlocked = pass.calls(Phase.ACTIVE).stream().allMatch(each -> each.enclosesWait);
    boolean awaitsCalls =
        isBlocked && order.isBehind() && waiting.stream().noneMatch(order::maySuspend);
    StepCall held =
        Stream.concat(ready().sorted(BY_RANK), awaitsCalls ? waiting.stream() : Stream.empty())
            .filter(each -> order.requiredBy(each).findAny().isPresent())
            .findFirst()
            .or(() -> pass.calls(Phase.READY).stream().findFirst())
            .orElse(null);
    grace = Math.max(grace, late.graceMs());
    if (held != null && isOverdue) {
      order.expire(held);
      reports.sendExpiry();
    } else if (isBlocked
        && (isOverdue || (idle >= grace && !caught.mayStillBeCaught()))
        && (held == null || order.isWorthTesting(held))) {
      suspend(grace, held);
    }
  }

  private boolean mayHaveBranches(List<StepCall> waiting) {
    // Without marks, a wait that was already open is the only trace of a wake-up.
    return pass.hasBranches
        || order.missing().anyMatch(PastCall::isBranch)
        || (!pass.marks.allowWakeUp()
            && waiting.stream().anyMatch(each -> pass.stored.get(each.id) != null));
  }

  /** Ends the pass of a stopped handler. Only one that waits is suspended. */
  private void stop() {
    if (pass.calls.stream().allMatch(StepCall::isStep)) {
      pass.fail(new InterruptedException("the handler was stopped before a step had its turn"));
    } else {
      suspend(0, null);
    }
  }

  private void suspend(long graceMs, @Nullable StepCall withheld) {
    List<StepCall> waiting = pass.calls(Phase.WAITING);
    caught.suspending();
    Suspension suspension = Suspension.of(waiting);
    pass.suspension =
        withheld == null && pass.calls(Phase.READY).isEmpty()
            ? suspension
            : suspension.withoutDelay();
    late.suspended(
        graceMs,
        withheld == null ? List.of() : order.awaitedBy(withheld).map(PastCall::id).toList());
    late.watch(branches.blocked());
    boolean mayBeBusy = pass.hasBranches || late.graceMs() > 0 || order.isBehind();
    if (mayBeBusy && (pass.host.isStopped() || pass.host.isWorkerStopping())) {
      late.wake();
    }
    pass.wakeAll();
  }
}
