package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.CallOrder.Interval;
import io.scheduleddb.client.replay.PassMarks.MarkType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the winner of a race in which several results were delivered before the handler continued.
 *
 * <p>Such a race looks like a join, and a call that follows another winner looks like one that a
 * deployment has added. So a pass that makes such a call is repeated before the call starts. Each
 * of these trials delivers only one of the results, from the last to the first, until the handler
 * continues. A trial without an unknown call has found the winner, and later passes do the same. If
 * all have one, the trial that got furthest applies. If the handler doesn't continue within the
 * period, or stays blocked after that branch has ended, it is joining.
 */
final class ContestedRaces {
  static final int MAX_RIVALS = 8;

  private final PassState pass;
  private final PassMarks marks;
  private final CallOrder order;
  private final BusyBranches branches;

  ContestedRaces(PassState pass, CallOrder order, BusyBranches branches) {
    this.branches = branches;
    this.pass = pass;
    this.order = order;
    marks = pass.marks;
    marks
        .find(MarkType.MISSED, "")
        .filter(words -> words.length > 1 && !isJoin(words[1]))
        .forEach(words -> order.withhold(words[0], words[1]));
    for (String next : races().filter(each -> trials(each) > 0 && !isJoin(each)).toList()) {
      List<String> rivals = rivals(next);
      int winner =
          trials(next) <= rivals.size()
              ? trials(next)
              : IntStream.rangeClosed(1, rivals.size())
                  .boxed()
                  .max(
                      Comparator.comparingLong((Integer trial) -> reach(next, trial))
                          .thenComparing(Comparator.naturalOrder()))
                  .orElseThrow();
      rivals.stream()
          .filter(each -> !each.equals(rivals.get(rivals.size() - winner)))
          .forEach(each -> order.withhold(each, next));
    }
  }

  /** Returns the calls that have followed races. */
  private Stream<String> races() {
    return marks.find(MarkType.CONTESTED, "").map(words -> words[0]).distinct();
  }

  private List<String> rivals(String next) {
    return marks
        .find(MarkType.CONTESTED, next)
        .map(words -> words[words.length - 1])
        .sorted(Comparator.comparingLong(order::orderOf))
        .toList();
  }

  private Stream<String> racesOf(StepCall rival) {
    return marks
        .find(MarkType.CONTESTED, "")
        .filter(words -> words[words.length - 1].equals(rival.markId))
        .map(words -> words[0]);
  }

  /** Returns the races in which the call's branch had got no further than its previous result. */
  private Stream<String> racesBefore(StepCall call) {
    return branches.previous(call).stream().flatMap(this::racesOf);
  }

  private long lastOrder(String next) {
    return rivals(next).stream().mapToLong(order::orderOf).max().orElseThrow();
  }

  /** Returns whether a call may be unknown only because its branch was too slow to make it. */
  boolean mayBeLoser(StepCall call) {
    return call.isBranch
        && !call.isNested
        && (branches.begins(call)
            || racesBefore(call).anyMatch(next -> rivals(next).size() > 1 && !isJoin(next)));
  }

  /** Returns whether a cancellation of the call may be the work of a wrong winner. */
  boolean mayHaveWon(StepCall call) {
    return races().anyMatch(next -> order.rank(call).order() <= lastOrder(next));
  }

  /** Returns whether a result came after a race whose winner may still be on its way. */
  boolean followsOpenRace(StepCall call) {
    return call.isBranch
        && !call.isAdded
        && races()
            .filter(order::isAhead)
            .anyMatch(next ->
                lastOrder(next) < call.rank.order()
                    && !rivals(next).stream().allMatch(branches::hasEnded));
  }

  private int trials(String next) {
    return (int) marks.find(MarkType.TRIED, next).count();
  }

  private long reach(String next, int trial) {
    return marks.numbers(MarkType.TRIED, next + " " + trial + " ", 2).max().orElse(0);
  }

  private boolean isJoin(String next) {
    return marks.has(MarkType.JOINED, next);
  }

  /** Records a race and the call that follows it, and returns whether it is new. */
  private boolean add(List<StepCall> rivals, String next) {
    List<String> ids = rivals.stream().map(each -> each.markId).toList();
    boolean isNew =
        marks.allowWakeUp()
            && !marks.has(MarkType.CONTESTED, next)
            && racesOf(rivals.get(0)).noneMatch(other -> rivals(other).containsAll(ids));
    if (isNew) {
      rivals.forEach(each -> marks.add(MarkType.CONTESTED, next + " " + each.markId));
    }
    return isNew;
  }

  /** Returns the last race of which a result has been received, unless its trials are over. */
  private Optional<String> undecided() {
    return races()
        .filter(
            next -> rivals(next).size() > 1 && order.orderOf(rivals(next).get(0)) <= pass.received)
        .max(
            Comparator.comparingLong(this::lastOrder).thenComparingInt(next -> rivals(next).size()))
        .filter(
            next -> marks.allowWakeUp() && !isJoin(next) && trials(next) <= rivals(next).size());
  }

  private Optional<Interval> skippedAfter(String next) {
    return order.firstSkipped(lastOrder(next));
  }

  /** Records the race before a call, and returns whether the call may follow another winner. */
  boolean needsTrial(StepCall call) {
    List<StepCall> rivals = branches.takeRivals(call);
    boolean isUnknown = order.isUnknown(call);
    if (!rivals.isEmpty()) {
      Optional<Interval> replaced =
          isUnknown
              ? order.firstSkipped(rivals.get(rivals.size() - 1).rank.order())
              : Optional.empty();
      pass.hasDecided |= add(rivals, replaced.map(Interval::id).orElse(call.markId));
      if (isUnknown && replaced.isEmpty() && marks.has(MarkType.CONTESTED, call.markId)) {
        order
            .bypassed()
            .filter(id -> !marks.has(MarkType.MISSED, id))
            .forEach(id -> marks.add(MarkType.MISSED, id + " " + call.markId));
      }
    }
    // A loser's call says nothing about the winner, unless the replay can't continue without it.
    return isUnknown && (!mayBeLoser(call) || continuedRace(call).isPresent()) && endsTrial(call);
  }

  private Optional<String> continuedRace(StepCall call) {
    return racesBefore(call)
        .filter(next -> order.isAhead(next) && undecided().equals(Optional.of(next)))
        .findFirst();
  }

  /** Ends a trial whose branch is blocked in a further call, which the winner wouldn't make. */
  boolean endsBlockedTrial(StepCall call, boolean isStuck) {
    boolean hasContinued =
        continuedRace(call)
            .filter(next ->
                trials(next) > 0
                    && (isStuck ? order.rank(call).order() : call.since) > lastOrder(next))
            .isPresent();
    return (hasContinued || (isStuck && call.awaitsReplay && !call.isStep())) && endsTrial(call);
  }

  /** Ends the current trial, if any, because of an unknown call. */
  boolean endsTrial(StepCall call) {
    return undecided()
        .filter(next -> !marks.has(MarkType.BESIDE, next + " " + call.markId))
        .map(next -> endTrial(next, "calls " + call.id, call.isBranch))
        .orElse(false);
  }

  /** Returns whether the handler may have ended early because of another winner. */
  boolean needsTrialAtEnd(boolean hasThrown) {
    return undecided()
        .filter(next -> !hasThrown || trials(next) > 0)
        .map(next -> endTrial(next, "ends", false))
        .orElse(false);
  }

  private boolean endTrial(String next, String action, boolean isBranch) {
    Interval skipped = skippedAfter(next).orElse(null);
    if (skipped == null) {
      return false;
    }
    if (isBranch
        ? rivals(next).stream().anyMatch(order::isWait)
        : !rivals(next).stream().allMatch(branches::isDelivered)) {
      marks.add(MarkType.RACED, next);
    }
    marks.add(MarkType.TRIED, next + " " + trials(next) + " " + skipped.since());
    pass.host.log(
        "The handler %s where an earlier pass made %s, so the pass is repeated to check that a race keeps its winner"
            .formatted(action, order.nameOf(skipped.id())));
    return true;
  }

  /** Keeps a call after the suspension from counting as another path in the next pass. */
  void arrivedLate(StepCall call) {
    undecided()
        .filter(next -> skippedAfter(next).isEmpty())
        .ifPresent(next -> marks.add(MarkType.BESIDE, next + " " + call.markId));
  }

  /** Returns whether the handler is still blocked, although the branch on trial has ended. */
  boolean isJoining(List<StepCall> held) {
    return held.stream()
            .flatMap(each -> order.awaitedSuccessor(each).stream())
            .anyMatch(next ->
                !marks.has(MarkType.RACED, next)
                    && rivals(next).stream().anyMatch(branches::hasEnded))
        && !branches.isAnyAtWork()
        && branches.isHandlerJoining();
  }

  /** Records that the handler needs the results that trials withhold, if they withhold any. */
  boolean abandonTrials(List<StepCall> held) {
    List<String> joins =
        held.stream().flatMap(each -> order.awaitedSuccessor(each).stream()).toList();
    joins.forEach(next -> marks.add(MarkType.JOINED, next));
    return !joins.isEmpty();
  }
}
