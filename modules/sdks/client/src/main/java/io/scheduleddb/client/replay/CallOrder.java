package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.PassMarks.MarkType;
import io.scheduleddb.client.replay.StepCall.Phase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which results are withheld, so that a race has the same winner in every pass.
 *
 * <p>A call is pending from the last result that the handler had received before it until its own
 * rank. A result is withheld while a call whose interval overlaps its own hasn't been made in this
 * pass. An earlier pass has made that call without the result, so unchanged code will too, however
 * long it takes. Sequential calls never overlap.
 */
final class CallOrder {
  private final PassState pass;
  private final PassMarks marks;

  /** The calls that an earlier pass has made, but this one hasn't, by the IDs of their marks. */
  private final Map<String, Interval> unclaimed = new HashMap<>();

  /** The calls of this pass, in order. */
  private final Set<String> made = new LinkedHashSet<>();

  private final List<Interval> steps;
  private final Map<String, StepId> ids = new HashMap<>();
  private final Map<String, String> successors = new HashMap<>();

  /** The calls that have expired in this pass, and whether new work has started since. */
  private final Map<String, Boolean> expired = new HashMap<>();

  /** The highest {@code since} among the calls from which each thread has returned. */
  private final Map<Thread, Long> positions = new HashMap<>();

  /** The highest order that an earlier pass is known to have received. */
  final long horizon;

  private boolean followsBranch;

  record Interval(String id, long since, Rank rank, boolean isMarked, boolean isWait) {
    boolean overlaps(StepCall call) {
      boolean sharesPlace = isMarked && rank.offset() > 0 && rank.order() == call.rank.order();
      return sharesPlace
          ? !isWait && call.isStep() && rank.offset() < call.rank.offset()
          : since < call.rank.order()
              && call.since < rank.order() + (isMarked && rank.offset() > 0 ? 1 : 0);
    }
  }

  CallOrder(PassState pass) {
    this.pass = pass;
    marks = pass.marks;
    marks
        .find(MarkType.CONCURRENT, "")
        .forEach(words -> expect(words[0], 0, Rank.UNFINISHED, false));
    Set<String> nested = new HashSet<>();
    pass.stored.notes.inside.values().forEach(nested::addAll);
    NavigableMap<Long, Long> ordersByEnd = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
    long gap = pass.stored.firstGap();
    for (StepEntry entry : pass.stored.leased) {
      StepId step = entry.id();
      String id = step.markId();
      Rank rank = pass.stored.rank(step);
      ids.put(id, step);
      if (WorkerNotes.isNote(step)
          || pass.stored.notes.isRetried(step)
          || nested.contains(step.name())) {
        unclaimed.remove(id);
      } else if (entry.isWait()) {
        expect(id, ordersByEnd.floorEntry(entry.millis("started_at", 0)).getValue(), rank, true);
      } else if (!entry.is("event") || unclaimed.containsKey(id)) {
        expect(id, rank.offset() > 0 ? rank.order() : rank.order() - 1, rank, entry.is("event"));
      }
      if (StepEntry.number(entry.json(), "attempt", 1) < pass.stored.firstAttempt) {
        // The successors of a reopened group only seem to overlap it.
        unclaimed.computeIfPresent(id, (key, each) -> each.since < gap ? each : null);
      }
      if (entry.has("done")) {
        long end = entry.millis("ended_at", 0);
        ordersByEnd.put(end, Math.max(rank.order(), ordersByEnd.floorEntry(end).getValue()));
      }
    }
    steps = unclaimed.values().stream().filter(each -> !each.isWait).toList();
    horizon = unclaimed.values().stream().mapToLong(Interval::since).max().orElse(0);
  }

  private void expect(String id, long derivedSince, Rank rank, boolean isWait) {
    OptionalLong marked = marks.numbers(MarkType.CONCURRENT, id, 1).min();
    long since = marks.numbers(MarkType.ADDED, id, 1).min().orElse(marked.orElse(derivedSince));
    unclaimed.put(
        id,
        new Interval(
            id,
            since,
            place(id, since, rank),
            marked.isPresent() || marks.has(MarkType.ADDED, id),
            isWait));
  }

  /** Moves an added step or an early event to where the handler has called it. */
  Rank place(String id, long since, Rank rank) {
    boolean isMoved = marks.has(MarkType.ADDED, id) || rank.order() <= since;
    return isMoved && !rank.equals(Rank.UNFINISHED)
        ? new Rank(since, Math.max(rank.order(), rank.offset()))
        : rank;
  }

  Rank rank(StepCall call) {
    return place(call.markId, call.since, pass.stored.rank(call.id));
  }

  /** Registers a call. A further try of a step isn't marked, because it may not get its own use. */
  void enter(StepCall call, boolean mayBeLoser, boolean isRetry) {
    Interval known = unclaimed.remove(call.markId);
    call.since = known == null ? pass.received : known.since;
    call.isNew = made.add(call.markId) && known == null && !isRetry && !call.isSnooze();
    call.isAdded = marks.has(MarkType.ADDED, call.markId);
    if (call.isNested && pass.hasBranches) {
      marks.add(MarkType.FREE, call.markId);
    }
    call.awaitsReplay =
        known == null && mayBeLoser && !pass.stored.isDone(call.id) && !isReplayed();
    if (!call.isNested && !(call.awaitsReplay && call.isStep())) {
      classify(call, known == null);
    }
  }

  /** Decides whether a deployment has added a call, and marks it unless it is sequential. */
  void classify(StepCall call, boolean isUnknown) {
    call.since = isUnknown ? pass.received : call.since;
    call.isAdded |=
        isUnknown
            && !pass.stored.isDone(call.id)
            && (call.isStep() || !call.isBranch)
            && !isReplayed();
    if (call.isBranch
        || followsBranch
        || pass.calls.size() > 1
        || (call.isAdded && marks.has(MarkType.CONCURRENT, ""))) {
      pass.calls.stream()
          .filter(each ->
              (each.equals(call) || !each.isBranch)
                  && (each.isAdded || each.isNew)
                  && !each.isNested)
          .forEach(each ->
              marks.add(
                  each.isAdded ? MarkType.ADDED : MarkType.CONCURRENT,
                  each.markId + " " + each.since));
      followsBranch = call.isBranch;
    }
  }

  /** Returns whether this pass has caught up with the earlier ones. */
  boolean isReplayed() {
    long oldest =
        pass.calls.stream().mapToLong(each -> each.since).reduce(pass.received, Math::min);
    return holders().noneMatch(each -> each.rank.order() > oldest);
  }

  private boolean isExpired(String id) {
    return expired.containsKey(id)
        || (marks.has(MarkType.EXPIRED, id) && !marks.has(MarkType.BACK, id));
  }

  private boolean holds(String id) {
    return !isExpired(id) && !marks.has(MarkType.FREE, id) && !marks.has(MarkType.CANCELLED, id);
  }

  private Stream<Interval> holders() {
    return unclaimed.values().stream().filter(each -> holds(each.id));
  }

  /** Returns whether an earlier pass has cancelled the call or has continued without it. */
  boolean isLoser(StepCall call) {
    return awaitedSuccessor(call).isPresent()
        || (call.isBranch
            && marks.has(MarkType.CANCELLED, call.markId)
            && !marks.has(MarkType.FREE, call.markId)
            && !isExpired(call.markId));
  }

  boolean isUnknown(StepCall call) {
    return !unclaimed.containsKey(call.markId) && !pass.stored.isDone(call.id);
  }

  /** Returns the first call that an earlier pass has made after an order, and this one hasn't. */
  Optional<Interval> firstSkipped(long since) {
    return holders()
        .filter(each -> each.since >= since && each.rank.order() > pass.received)
        .min(Comparator.comparingLong(Interval::since));
  }

  /** Returns whether this pass has neither made a known call nor passed its place. */
  boolean isAhead(String id) {
    Interval known = unclaimed.get(id);
    return known != null && known.rank.order() > pass.received && holds(id);
  }

  boolean isWait(String id) {
    return steps.stream().noneMatch(each -> each.id.equals(id));
  }

  /** Returns the concurrent calls whose results this pass has gone past without repeating them. */
  Stream<String> bypassed() {
    return unclaimed.values().stream()
        .filter(each -> each.isMarked && each.rank.order() <= pass.received)
        .map(Interval::id);
  }

  long orderOf(String id) {
    return ids.containsKey(id) ? pass.stored.rank(ids.get(id)).order() : 0;
  }

  /** Withholds a result until the handler has made a call. */
  void withhold(String result, String until) {
    successors.put(result, until);
  }

  Optional<String> awaitedSuccessor(StepCall call) {
    return Optional.ofNullable(successors.get(call.markId))
        .filter(next -> unclaimed.containsKey(next) && holds(next));
  }

  /** Returns the calls that must be made before a result is delivered, or a wait suspends. */
  private Stream<Interval> missing(StepCall call) {
    if (call.isAdded || (!call.isBranch && !marks.has(MarkType.CONCURRENT, ""))) {
      return Stream.empty();
    }
    // The rivals of an early event must arrive before it first wins, to be known as its losers.
    boolean isEarlyEvent = call.isNew && call.isBranch && !call.isStep() && call.rank.offset() > 0;
    // An added step may await the first result of a race, and so delay the calls that follow it.
    boolean mayBeAwaited = call.since >= pass.received && isAddedStepRunning();
    return unclaimed.values().stream()
        .filter(each ->
            (each.overlaps(call) || (isEarlyEvent && each.isWait && each.since == call.since))
                && holds(each.id))
        .filter(each -> call.phase == Phase.READY || each.since <= pass.received)
        .filter(each -> !mayBeAwaited || each.rank.compareTo(call.rank) < 0)
        // Steps that ran within one of the handler's own may have been nested on pooled threads.
        .filter(each -> call.isBranch || (each.isMarked && (each.isWait || !call.isStep())));
  }

  boolean isHeld(StepCall call) {
    return isLoser(call) || missing(call).findAny().isPresent();
  }

  /**
   * Returns whether as many steps are blocked as ever ran beside this one. A semaphore or a pool
   * has then given the places of the missing steps to others, so they can't arrive.
   */
  boolean isCrowdedOut(StepCall call, long blockedSteps) {
    List<Interval> beside = steps.stream().filter(each -> each.overlaps(call)).toList();
    LongStream widths =
        beside.stream()
            .mapToLong(Interval::since)
            .distinct()
            .map(at ->
                beside.stream().filter(each -> each.since <= at && at < each.rank.order()).count());
    return !marks.has(MarkType.FREE, call.markId)
        && holders().anyMatch(each -> !each.isWait && each.since < call.rank.order())
        && (marks.has(MarkType.CROWDED, "")
            || (blockedSteps > 1 && widths.allMatch(width -> width <= blockedSteps)));
  }

  boolean isAddedStepRunning() {
    return pass.calls.stream().anyMatch(each -> each.isAdded && each.phase == Phase.ACTIVE);
  }

  /** Returns whether a result that this one would skip is unclaimed, even without an overlap. */
  boolean skipsResult(StepCall call) {
    Stream<Rank> ranks =
        ids.entrySet().stream()
            .filter(each -> !made.contains(each.getKey()) && holds(each.getKey()))
            .map(Map.Entry::getValue)
            .filter(id -> !WorkerNotes.isNote(id) && !pass.stored.isFailure(id))
            .map(pass.stored::rank);
    return call.rank.order() > pass.received + 1
        && ranks.anyMatch(rank -> rank.order() > pass.received && rank.compareTo(call.rank) < 0);
  }

  /** Returns whether a wait may be a loser that began only after its missing rival had won. */
  boolean mayHaveLost(StepCall call) {
    return call.isBranch
        && !call.isStep()
        && call.rank.offset() == 0
        && holders().anyMatch(each -> each.isMarked && each.rank.compareTo(call.rank) < 0);
  }

  boolean expectsCalls(StepCall wait) {
    return !wait.isAdded && holders().anyMatch(each -> each.overlaps(wait));
  }

  private Stream<Interval> overdue() {
    return marks.has(MarkType.EXPIRED, "")
        ? unclaimed.values().stream().filter(each -> isExpired(each.id))
        : Stream.empty();
  }

  /** Stops waiting for what holds a call back. */
  void expire(StepCall call) {
    for (String id :
        isLoser(call) ? List.of(call.markId) : missing(call).map(Interval::id).toList()) {
      expired.put(id, false);
      marks.add(MarkType.EXPIRED, id + " " + (call.phase == Phase.READY ? call.markId : "-"));
      pass.host.log(
          "The call %s continues without %s, which this pass hasn't repeated in time; that is expected if a deployment has removed it"
              .formatted(call.id, id.equals(call.markId) ? "its cancellation" : nameOf(id)));
    }
  }

  String nameOf(String id) {
    return ids.containsKey(id) ? "the call " + ids.get(id) : "a concurrent call";
  }

  void delivered(StepCall call) {
    pass.received = Math.max(pass.received, call.rank.order());
    positions.merge(call.thread, call.since, Math::max);
    pass.hasDecided |= call.rank.offset() > 0 && pass.calls.size() > 1;
    followsBranch |= call.isBranch;
    ids.put(call.markId, call.id);
    overdue()
        .filter(each ->
            each.overlaps(call) && each.rank.compareTo(call.rank) < 0 && overtaker(each).isEmpty())
        .forEach(each -> marks.add(MarkType.EXPIRED, each.id + " " + call.markId));
  }

  private Optional<StepId> overtaker(Interval call) {
    return marks
        .find(MarkType.EXPIRED, call.id)
        .flatMap(words -> Stream.ofNullable(ids.get(words[words.length - 1])))
        .filter(other -> pass.stored.rank(other).compareTo(call.rank) > 0)
        .findFirst();
  }

  void workStarts() {
    expired.replaceAll((id, hasWork) -> true);
  }

  /** Returns the failure for a call whose result another has overtaken, or else null. */
  @Nullable RuntimeException lateClaim(StepCall call) {
    String id =
        marks.find(MarkType.DIVERGED, "").map(words -> words[0]).findFirst().orElse(call.markId);
    Interval known = unclaimed.get(id);
    // A thread that has already passed the call's successor has reordered its own steps.
    if (known == null
        || !(isExpired(id) || marks.has(MarkType.DIVERGED, id))
        || overtaker(known).isEmpty()
        || positions.getOrDefault(call.thread, -1L) >= known.rank.order()) {
      return null;
    }
    // A call that keeps arriving after the suspension would wake the execution forever.
    boolean isFinal =
        expired.getOrDefault(id, true) || (pass.suspension != null && marks.has(MarkType.BACK, id));
    expired.keySet().forEach(each -> marks.add(MarkType.BACK, each));
    marks.add(MarkType.BACK, id);
    if (isFinal) {
      marks.add(MarkType.DIVERGED, id);
    }
    return pass.host.newFailure(
        "%s finished before %s, but was repeated too late to be received first, so the handler could take both paths; move slow work into steps, and give each branch its own thread"
            .formatted(nameOf(id), overtaker(known).orElseThrow()),
        isFinal);
  }

  /** Frees the calls that a failure may have caused or cancelled, because its step runs again. */
  void revoke(StepId failure) {
    String first = failure.markId();
    long order = pass.stored.rank(failure).order();
    made.stream()
        .dropWhile(id -> !id.equals(first))
        .filter(id ->
            pass.hasBranches
                && marks.numbers(MarkType.CONCURRENT, id, 1).allMatch(since -> since >= order))
        .forEach(id -> marks.add(MarkType.FREE, id));
    made.stream()
        .filter(id ->
            marks.has(MarkType.CANCELLED, id)
                && pass.stored.rank(ids.getOrDefault(id, failure)).order() >= order)
        .forEach(id -> marks.add(MarkType.FREE, id));
  }
}
