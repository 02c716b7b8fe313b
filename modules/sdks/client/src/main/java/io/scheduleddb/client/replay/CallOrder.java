// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.CallHistory.PastCall;
import io.scheduleddb.client.replay.StepCall.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records how calls overlap, and decides from stored data which missing calls withhold them. */
final class CallOrder {
  private final PassState pass;
  private final PassMarks marks;
  final ExpiredCalls expired;
  final BranchLimit limit;

  /** The order up to which the handler has left all branches behind. */
  private long position;

  private boolean followsBranch;

  CallOrder(PassState pass) {
    this.pass = pass;
    marks = pass.marks;
    limit = new BranchLimit(pass);
    expired = new ExpiredCalls(pass);
  }

  /** Registers a call. A further try of a step isn't marked, as it may get no use of its own. */
  void enter(StepCall call, boolean isRetry) {
    call.since = pass.received;
    boolean isFirst = pass.made.putIfAbsent(call.id, call) == null && !isRetry && !call.isSnooze();
    if (pass.isSequential()) {
      call.isNew = isFirst && pass.stored.get(call.id) == null;
      position = pass.received;
      return;
    }
    pass.history().claim(call);
    if (call.isNested) {
      marks.add(Mark.FREE, call.markId());
      return;
    }
    PastCall past = pass.history().get(call.markId());
    call.since = past == null ? Math.max(pass.received, pass.history().horizon) : past.since();
    call.isNew = isFirst && past == null;
    if (call.isNew
        && missing()
            .anyMatch(each -> call.isBranch || !each.isBranch() || each.since() >= pass.received)) {
      marks.add(Mark.ADDED, call.markId());
    }
    call.isAdded = marks.has(Mark.ADDED, call.markId());
    if (!call.isBranch && !call.isAdded && pass.calls(Phase.READY).isEmpty()) {
      position = Math.max(position, call.since);
    }
    if (call.isBranch || call.isAdded || followsBranch || pass.calls.size() > 1) {
      pass.calls.stream()
          .filter(each -> (each.equals(call) || !each.isBranch) && each.isNew && !each.isNested)
          .forEach(each -> marks.add(each.role, each.markId() + " " + each.since));
    }
    followsBranch = call.isBranch;
  }

  void delivered(StepCall call) {
    pass.received = Math.max(pass.received, call.rank.order());
    pass.hasDecided |= call.rank.offset() > 0 && pass.calls.size() > 1;
    followsBranch |= call.isBranch;
    call.isDelivered = true;
    expired.delivered(call);
  }

  /** Returns the calls that earlier passes have made, and that this one can still expect. */
  Stream<PastCall> missing() {
    return missingAt(position);
  }

  /** Includes the calls that the handler has left behind, for an equally old branch. */
  private Stream<PastCall> missingAt(long since) {
    return pass.isSequential()
        ? Stream.empty()
        : pass.history()
            .unreached()
            .filter(each ->
                (since < position || each.since() >= position) && !expired.contains(each.id()));
  }

  boolean isBehind() {
    return missing().findAny().isPresent();
  }

  /** Returns the call with which the handler's own thread has continued in earlier passes. */
  Optional<PastCall> nextOfHandler() {
    return missing()
        .filter(each -> !each.isBranch())
        .min(Comparator.comparingLong(PastCall::since));
  }

  /** Returns the calls that should be made before a result is delivered, or a wait suspends. */
  Stream<PastCall> awaitedBy(StepCall call) {
    boolean isOrdered = call.isBranch && call.phase == Phase.READY;
    return missingAt(call.since)
        .filter(each -> isOrdered || each.endedAfter(call.since))
        .filter(each -> each.wasMadeBefore(call.rank) && (call.isBranch || each.isBranch()));
  }

  /** Returns those that get the whole period, because the call could win their race. */
  Stream<PastCall> requiredBy(StepCall call) {
    // An added step may await the first result of a race, and so delay the calls that follow it.
    boolean mayBeAwaited = call.since >= pass.received && isAddedStepRunning();
    boolean isJoinedStep = call.isStep() && isJoined();
    return awaitedBy(call)
        .filter(each -> call.isBranch || (each.isWait() && !marks.has(Mark.ADDED, each.id())))
        .filter(each -> each.endedAfter(call.since) || each.role() == Mark.FOLLOWER)
        .filter(each -> !isJoinedStep || each.role() != Mark.BRANCH)
        .filter(each -> !mayBeAwaited || each.rank().compareTo(call.rank) < 0);
  }

  /** Returns whether no branch was in a call when the handler continued. */
  private boolean isJoined() {
    long next = nextOfHandler().map(PastCall::since).orElse(-1L);
    return pass.history()
        .all()
        .noneMatch(each -> each.isBranch() && each.since() < next && each.endedAfter(next));
  }

  /**
   * Returns whether a call may block the missing ones, because it is new or has taken their permit.
   * A deadline can also begin after its rival's step, so only waits count as evidence for a wait.
   */
  boolean isOutOfTurn(StepCall call) {
    if (call.isStep()) {
      return !marks.has(Mark.FREE, call.markId())
          && (call.isAdded
              || isReordered(call)
              || awaitedBy(call)
                  .anyMatch(each -> each.since() < call.since || marks.has(Mark.ADDED, each.id())));
    }
    return (call.isAdded && (call.isNew || !call.isBranch))
        || missingAt(call.since).anyMatch(each -> pass.history().hasWaitEnded(each, call.since));
  }

  /** Returns whether the handler takes the results of its branches in another order. */
  private boolean isReordered(StepCall call) {
    return !call.isBranch
        && pass.history()
            .unreached()
            .anyMatch(each -> each.role() == Mark.HANDLER && each.since() < call.since);
  }

  /** Returns whether the pending branches seem to leave no room for the awaited calls. */
  private boolean isCrowded(StepCall call) {
    boolean hasOvertaken =
        call.previous != null && call.previous.wasOutOfTurn && !call.previous.isAdded;
    return (hasOvertaken
            || firstAwaitedBy(call).filter(each -> limit.wasFull(each.id())).isPresent())
        && limit.isReached(call);
  }

  private Optional<PastCall> firstAwaitedBy(StepCall call) {
    return awaitedBy(call).min(Comparator.comparing(PastCall::rank));
  }

  /** Returns whether a withheld call may keep a missing one out, and no pass has tested that. */
  boolean isWorthTesting(StepCall call) {
    return marks.allowWakeUp()
        && pass.calls.stream().anyMatch(each -> each.isBranch && !each.isStep())
        && !marks.has(Mark.UNLIMITED, call.markId())
        && !isLoser(call)
        && firstAwaitedBy(call)
            .filter(each -> each.role() != Mark.HANDLER && !limit.wasFull(each.id()))
            .isPresent()
        && limit.isReached(call);
  }

  /** Returns whether the first result must be delivered, because waits hold the other permits. */
  boolean mustMakeRoom(StepCall first) {
    if (first.isStep()) {
      return isCrowded(first)
          || pass.calls.stream().anyMatch(each -> !each.isStep() && maySuspend(each));
    }
    if (isAddedStepRunning()) {
      return false;
    }
    // A new wait may merely be late, which must not decide a race between other waits.
    return isCrowded(first)
        || pass.calls(Phase.WAITING).stream()
            .anyMatch(each ->
                isOutOfTurn(each)
                    && (each.isBranch ? !each.isNew || limit.isReached(first) : each.isAdded));
  }

  /** Returns whether the pass may suspend without the missing calls, which can wake it. */
  boolean maySuspend(StepCall wait) {
    return isOutOfTurn(wait)
        || isCrowded(wait)
        || (limit.isReached(wait)
            && (wait.isAdded
                || awaitedBy(wait).anyMatch(each -> marks.has(Mark.ADDED, each.id()))));
  }

  boolean isAddedStepRunning() {
    return pass.calls.stream().anyMatch(each -> each.isAdded && each.phase == Phase.ACTIVE);
  }

  /** Returns whether an added step runs. One that may await a stored result gets the period. */
  boolean awaitsAddedStep(long idle) {
    return pass.calls(Phase.ACTIVE).stream()
        .anyMatch(each ->
            each.isAdded && (idle < PassTimer.PERIOD_MS || !pass.timer.isJoining(each.thread)));
  }

  /** Returns whether a branch's result would be delivered before one that has finished earlier. */
  boolean couldOvertake(StepCall call) {
    return call.isBranch
        && !(call.isAdded && call.isStep())
        && awaitedBy(call).anyMatch(each -> each.rank().compareTo(call.rank) < 0);
  }

  boolean wasCancelled(StepCall call) {
    boolean isFree = marks.has(Mark.FREE, call.markId());
    return call.isStep() ? isFree : !isFree && marks.has(Mark.CANCELLED, call.markId());
  }

  /** Returns whether a wait is withheld until it is cancelled again. */
  boolean isLoser(StepCall call) {
    return call.isBranch
        && !call.isStep()
        && wasCancelled(call)
        && !expired.contains(call.markId());
  }

  /** Stops waiting for what withholds a call. */
  void expire(StepCall call) {
    List<String> ids =
        isLoser(call) ? List.of(call.markId()) : requiredBy(call).map(PastCall::id).toList();
    ids.forEach(id -> expired.add(id, call));
  }

  /** Frees the calls that a failure may have caused or cancelled, because its step runs again. */
  void revoke(StepId failure) {
    long order = pass.stored.rank(failure).order();
    for (StepCall call : pass.hasBranches ? pass.made.values() : List.<StepCall>of()) {
      boolean isCancelled =
          marks.has(Mark.CANCELLED, call.markId()) && pass.stored.rank(call.id).order() >= order;
      if (isCancelled || (call.since >= order && call.serial >= serialOf(failure))) {
        marks.add(Mark.FREE, call.markId());
      }
    }
  }

  private int serialOf(StepId id) {
    return pass.made.containsKey(id) ? pass.made.get(id).serial : 0;
  }
}
