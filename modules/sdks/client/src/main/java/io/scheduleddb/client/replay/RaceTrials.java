// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import io.scheduleddb.client.replay.CallHistory.PastCall;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a pass in which a race may have had another winner, before new work starts.
 *
 * <p>A race whose branches have all received their results looks like a join, and a call that
 * follows another winner looks like one that a deployment has added. The first trial therefore
 * withholds the last rival, to see whether the handler needs it. If not, each further trial
 * delivers only one rival. A trial that stays on the stored path has found the winner, and later
 * passes do the same. If none does, the one that got furthest applies.
 *
 * <p>A result that the handler didn't have when it first left the race needs no trial. No added,
 * removed or replaced step lets a loser win, so leaving the stored path then fails the attempt.
 */
final class RaceTrials {
  private static final int MAX_RIVALS = 8;
  private static final int JOIN_TRIAL = 1;

  private final PassState pass;
  private final PassMarks marks;
  private final CallOrder order;

  /** The recorded races that the handler hasn't left in this pass, in their order. */
  private final Deque<Race> ahead = new ArrayDeque<>();

  /** The last result of each branch since the handler's last call. */
  private final Map<Thread, String> finishers = new LinkedHashMap<>();

  private final Map<String, StepCall> delivered = new HashMap<>();

  /** The last race that the handler has left, if it could have had another winner. */
  private @Nullable Race contested;

  private @Nullable ChangedWinner changed;

  /**
   * The calls up to this serial were pending during an {@code invokeAll}, so they are no rivals.
   */
  private int joinedSerial;

  /** The rivals are sorted from the last result to the first, as they are tried. */
  private record Race(String next, List<String> rivals, long end, int trial) {
    int lastTrial() {
      return JOIN_TRIAL + rivals.size();
    }
  }

  /** A race, and the loser whose result this pass has delivered before the handler left it. */
  private record ChangedWinner(Race race, StepId loser) {}

  RaceTrials(PassState pass, CallOrder order) {
    this.pass = pass;
    this.order = order;
    marks = pass.marks;
    marks.subjects(Mark.RIVAL).stream()
        .map(this::read)
        .sorted(Comparator.comparingLong(Race::end))
        .forEach(ahead::add);
  }

  private Race read(String next) {
    CallHistory history = pass.history();
    Comparator<String> byRank = Comparator.comparing(history::rankOf);
    List<String> rivals = marks.objects(Mark.RIVAL, next).sorted(byRank.reversed()).toList();
    PastCall call = history.get(next);
    int trial = (int) marks.numbers(Mark.TRIED, next, 1).max().orElse(-1) + 1;
    return new Race(next, rivals, call == null ? 0 : call.since(), trial);
  }

  private String winner(Race race) {
    Comparator<Integer> byReach =
        Comparator.comparingLong(
            trial -> marks.numbers(Mark.TRIED, race.next + " " + trial + " ", 2).max().orElse(0));
    int best =
        IntStream.rangeClosed(JOIN_TRIAL + 1, race.lastTrial())
            .boxed()
            .max(byReach.thenComparing(Comparator.naturalOrder()))
            .orElseThrow();
    return race.rivals.get((race.trial > race.lastTrial() ? best : race.trial) - JOIN_TRIAL - 1);
  }

  private @Nullable Race onTrial() {
    Race race = ahead.peek();
    return race == null || race.trial == 0 || marks.has(Mark.JOINED, race.next) ? null : race;
  }

  /** Returns whether a trial blocks a call until the handler continues. */
  boolean withholds(StepCall call) {
    Race race = onTrial();
    if (race == null || !call.isBranch || marks.has(Mark.NEEDED, call.markId())) {
      return false;
    }
    String id = call.markId();
    if (race.trial == JOIN_TRIAL) {
      return race.rivals.contains(id)
          && race.rivals.stream().allMatch(each -> each.equals(id) || delivered.containsKey(each));
    }
    return race.rivals.contains(id) ? !id.equals(winner(race)) : call.rank.order() > race.end;
  }

  boolean favors(StepCall call) {
    Race race = onTrial();
    return race != null && race.trial > JOIN_TRIAL && call.markId().equals(winner(race));
  }

  /** Handles a trial in which no thread is at work, and returns whether the pass is repeated. */
  boolean stalled(boolean isOverdue) {
    Race race = onTrial();
    if (race == null) {
      return false;
    }
    boolean isBlocked =
        race.rivals.stream()
                .anyMatch(
                    marks.has(Mark.RACED, race.next) ? this::hasEnded : delivered::containsKey)
            && pass.timer.isJoining(pass.threads.own());
    boolean isLimited = !isBlocked && order.limit.wasFull("");
    boolean isStuck = isOverdue || isLimited;
    if (!isStuck && !isBlocked) {
      return false;
    }
    boolean isJoin =
        race.trial == JOIN_TRIAL
            && !pass.threads.isIn("invokeAny")
            && pass.calls.stream()
                .allMatch(
                    each -> each.previous == null || !race.rivals.contains(each.previous.markId()));
    if (isStuck || isJoin || race.trial > race.lastTrial()) {
      // The winner may need only an added step, most likely one that follows its result.
      pass.calls.stream()
          .filter(each ->
              !isLimited
                  && race.trial > JOIN_TRIAL
                  && each.isAdded
                  && each.isStep()
                  && withholds(each))
          .min(Comparator.comparing(each -> each.previous == null))
          .ifPresentOrElse(
              each -> marks.add(Mark.NEEDED, each.markId()),
              () -> marks.add(Mark.JOINED, race.next));
      return false;
    }
    marks.add(Mark.TRIED, race.next + " " + race.trial + " 0");
    return true;
  }

  private boolean hasEnded(String id) {
    StepCall call = delivered.get(id);
    return call != null
        && (!id.equals(finishers.get(call.thread)) || call.probe.get() == Activity.ENDED);
  }

  private void noteRace(String next, List<String> rivals) {
    if (rivals.size() > 1 && !rivals.stream().allMatch(this::hasEnded)) {
      marks.add(Mark.RACED, next);
    }
  }

  void delivered(StepCall call) {
    if (call.isBranch) {
      if (changed == null) {
        ahead.stream()
            .filter(each -> hasLost(call, each) && !pass.threads.isIn("invokeAll"))
            .findFirst()
            .or(() -> nestedRaceLostBy(call))
            .ifPresent(each -> changed = new ChangedWinner(each, call.id));
      }
      delivered.put(call.markId(), call);
      if (call.serial > joinedSerial
          && finishers.size() <= MAX_RIVALS
          && pass.threads.isIn("invokeAll")) {
        joinedSerial = pass.serial;
      }
      if (call.serial > joinedSerial) {
        finishers.put(call.thread, call.markId());
      }
    }
  }

  /** Returns whether a call was a pending loser when the handler first left a race. */
  private boolean hasLost(StepCall call, Race race) {
    if (call.since > race.end || call.rank.order() <= race.end) {
      return false;
    }
    if (order.wasCancelled(call)) {
      return true;
    }
    // A handler that is no longer in the race may merely join the call after a removed step.
    return order.expired.contains(race.next)
        && pass.made.values().stream().allMatch(each -> each.since <= race.end)
        && !(call.isAdded && call.since == race.end)
        && (pass.threads.isIn("invokeAny") || race.rivals.stream().allMatch(this::isAtWork));
  }

  /** Returns the race that a branch has left by cancelling this call. No mark records those. */
  private Optional<Race> nestedRaceLostBy(StepCall call) {
    if (!order.wasCancelled(call)) {
      return Optional.empty();
    }
    return pass.history()
        .unreached()
        .filter(each -> each.role() == Mark.FOLLOWER && order.expired.contains(each.id()))
        .filter(each -> call.since < each.since() && each.since() < call.rank.order())
        .min(Comparator.comparingLong(PastCall::since))
        .map(next -> new Race(next.id(), resultsAt(next.since()), next.since(), 0));
  }

  private List<String> resultsAt(long order) {
    return pass.history()
        .all()
        .filter(each -> each.rank().order() == order)
        .map(PastCall::id)
        .toList();
  }

  private boolean isAtWork(String id) {
    return delivered.containsKey(id) && delivered.get(id).probe.get() == Activity.WORKING;
  }

  /** Returns the failure if a loser has won and the handler makes a new call, or else null. */
  @Nullable RuntimeException changedWinner(StepCall call) {
    return changed != null && !call.isNested && isNew(call)
        ? changedWinner("calls " + call.id)
        : null;
  }

  /** Returns the failure if a loser has won and the handler has skipped a call, or else null. */
  @Nullable RuntimeException changedWinner(String action) {
    if (changed == null) {
      return null;
    }
    Race race = changed.race;
    CallHistory history = pass.history();
    PastCall skipped =
        history
            .unreached()
            .filter(each -> each.role() != Mark.BRANCH && each.since() >= race.end)
            .min(Comparator.comparingLong(PastCall::since))
            .orElse(null);
    if (skipped == null) {
      return null;
    }
    order.expired.awaitAgain();
    String winner =
        race.rivals.stream()
            .filter(id -> history.rankOf(id).order() <= race.end)
            .findFirst()
            .orElse("");
    return pass.host.newFailure(
        "%s won a race in an earlier pass, but the call %s has won it now, and the handler %s without %s; work outside steps in the earlier winner's branch failed or took too long, so move that work into a step"
            .formatted(history.nameOf(winner), changed.loser, action, history.nameOf(skipped.id())),
        false);
  }

  private boolean isNew(StepCall call) {
    return pass.history().get(call.markId()) == null && !pass.stored.isDone(call.id);
  }

  /** Returns whether a call may follow another winner, and otherwise records the race before it. */
  boolean needsTrial(StepCall call) {
    Race race = ahead.peek();
    boolean isNew = isNew(call);
    if (call.isBranch) {
      String previous = finishers.remove(call.thread);
      // A loser must not get further than it did before its cancellation.
      return isNew
          && race != null
          && race.rivals.size() > 1
          && race.rivals.contains(previous)
          && pass.threads.isIn("invokeAny")
          && endTrial(race, call);
    }
    boolean lacksWinner =
        race != null
            && race.next.equals(call.markId())
            && race.rivals.stream().noneMatch(delivered::containsKey);
    boolean isRecorded = leaveRace(isNew || lacksWinner);
    if (((isNew && order.nextOfHandler().isPresent()) || (lacksWinner && isRecorded))
        && endTrial(contested, call)) {
      return true;
    }
    if (isNew && !isRecorded && !finishers.isEmpty() && marks.allowWakeUp()) {
      record(call.markId());
    }
    ahead.removeIf(each -> each.next.equals(call.markId()));
    finishers.clear();
    return false;
  }

  private void record(String next) {
    Stream<String> bypassed =
        order
            .missing()
            .filter(each -> each.isBranch() && !each.endedAfter(pass.received))
            .map(PastCall::id);
    List<String> rivals =
        Stream.concat(finishers.values().stream(), bypassed).limit(MAX_RIVALS).toList();
    rivals.forEach(id -> marks.add(Mark.RIVAL, next + " " + id));
    noteRace(next, rivals);
    pass.hasDecided = true;
  }

  /** Returns whether the results since the handler's last call belong to the next recorded race. */
  private boolean leaveRace(boolean isOffPath) {
    Race race = ahead.peek();
    if (race == null
        || finishers.isEmpty()
        || !(isOffPath || race.rivals.stream().anyMatch(delivered::containsKey))) {
      return false;
    }
    if (race.rivals.size() > 1
        || !race.rivals.containsAll(finishers.values())
        || !delivered.keySet().containsAll(race.rivals)) {
      contested = race;
      noteRace(race.next, race.rivals);
    }
    return ahead.remove(race);
  }

  /** Returns whether the handler may have ended early because of another winner. */
  boolean needsTrialAtEnd(boolean hasThrown) {
    leaveRace(true);
    return contested != null && (!hasThrown || contested.trial > 0) && endTrial(contested, null);
  }

  /** Records that a call, or the handler's end if that is null, has left the stored path. */
  private boolean endTrial(@Nullable Race race, @Nullable StepCall call) {
    PastCall skipped = order.nextOfHandler().orElse(null);
    if (race == null
        || skipped == null
        || race.trial > race.lastTrial()
        || marks.has(Mark.JOINED, race.next)
        || !marks.allowWakeUp()) {
      return false;
    }
    int trial = race.rivals.size() > 1 ? race.trial : Math.max(race.trial, JOIN_TRIAL);
    marks.add(Mark.TRIED, race.next + " " + trial + " " + (skipped.since() + 1));
    String difference =
        call != null && call.markId().equals(skipped.id())
            ? "without the result that preceded it in an earlier pass"
            : "where an earlier pass made " + pass.history().nameOf(skipped.id());
    pass.host.log(
        "The handler %s %s, so the pass is repeated to check that a race keeps its winner"
            .formatted(call == null ? "ends" : "calls " + call.id, difference));
    return true;
  }
}
