package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import io.scheduleddb.client.replay.StepFailure.Status;
import io.scheduleddb.client.replay.WorkerNotes.Note;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that steps have thrown in one pass. A handler that starts other work or waits has
 * acted on them, so they are stored first, and later passes take the same branches. They are also
 * stored before a later use of their name succeeds: a retry looks the same as the next round of a
 * loop, so later passes must repeat the same tries.
 */
final class CaughtFailures {
  private final PassState pass;
  private final StepNames names;

  /** In the order in which they were last thrown. */
  private final Map<StepId, StepFailure> thrown = new LinkedHashMap<>();

  /** The stored failures without a number of tries, which are thrown until the next wait. */
  private final Set<StepId> uncounted = new HashSet<>();

  /** The number of steps and groups that this pass has started. */
  int started;

  /** The exceptions of other calls than steps, which a retry would get again. */
  final List<Throwable> permanent = new ArrayList<>();

  /** Whether a step has succeeded after a failure. */
  boolean hasLaterStep;

  /** Whether the handler was suspended in a call that outlasts a failed branch. */
  private boolean outlastsFailures;

  /** The most recent failure. */
  @Nullable StepFailure latest;

  CaughtFailures(PassState pass, StepNames names) {
    this.pass = pass;
    this.names = names;
  }

  Stream<StepFailure> all() {
    return thrown.values().stream();
  }

  Stream<StepFailure> with(Status status) {
    return all().filter(each -> each.status == status);
  }

  /** Notes that the current thread is about to make a call. */
  void calling(boolean isBranch, boolean isWait) {
    Thread thread = Thread.currentThread();
    for (StepFailure each : thrown.values()) {
      each.isSeen |= !isBranch || each.call.thread.equals(thread);
      each.siblings = each.siblings.contains(thread) ? each.siblings : Set.of();
    }
    if (isWait) {
      uncounted.forEach(names::finish);
      uncounted.clear();
    }
  }

  /** Returns whether a thread is at work outside calls, perhaps on a branch's exception. */
  boolean mayStillBeCaught() {
    return hidden()
        .filter(each ->
            each.call.probe.get() == Activity.WORKING
                || (pass.calls.stream().allMatch(call -> call.isBranch)
                    && !pass.timer.isJoining(pass.threads.own())))
        .isPresent();
  }

  /** Notes where the handler is, before the suspension unwinds it. */
  void suspending() {
    outlastsFailures = hidden().isPresent() && pass.threads.isIn("invokeAll", "invokeAny");
  }

  /** Returns a branch's failure that a wait would hide from the handler until it ends. */
  Optional<StepFailure> hidden() {
    return all().filter(each -> !outlastsFailures && !each.siblings.isEmpty()).findFirst();
  }

  /** Returns the unstored failure of the previous use, if any. */
  @Nullable StepFailure previousTry(StepCall call) {
    StepFailure before = thrown.get(call.id.plus(-1));
    return before != null && before.status == Status.UNSTORED ? before : null;
  }

  /** Adds a try whose work has thrown. */
  void add(StepCall call, Throwable error, boolean isCancelled) {
    StepFailure before = previousTry(call);
    boolean isAlike = before != null && StoredFailures.areAlike(before.error, error);
    StepFailure failure = put(isAlike ? before : null, call, error);
    failure.isLast = pass.host.isLastAttempt();
    names.finish(failure.id);
    if (call.isBranch && !isCancelled && !pass.calls.stream().allMatch(StepCall::isStep)) {
      failure.siblings =
          pass.calls.stream()
              .map(each -> each.thread)
              .filter(each -> !each.equals(call.thread))
              .collect(Collectors.toSet());
    }
  }

  private StepFailure put(@Nullable StepFailure before, StepCall call, Throwable error) {
    StepFailure failure = before == null ? new StepFailure(call, error) : before;
    failure.hasVaryingMessages |=
        before != null && !Objects.equals(before.error.getMessage(), error.getMessage());
    failure.call = call;
    failure.error = error;
    failure.tries++;
    failure.startedBefore = started;
    failure.isSeen = !call.isBranch;
    thrown.remove(failure.id);
    thrown.put(failure.id, failure);
    latest = failure;
    return failure;
  }

  /** Returns how often a stored failure will still be thrown, or at most 0 if that is unknown. */
  long triesLeft(StepEntry entry) {
    StepFailure before = thrown.get(entry.id());
    return StepEntry.number(entry.details(), "tries", 0) - (before == null ? 0 : before.tries);
  }

  /** Adds a stored failure that is thrown again. */
  void addReplay(StepCall call, StepEntry entry, Throwable error) {
    if (triesLeft(entry) == 1) {
      names.finish(call.id);
    } else if (triesLeft(entry) < 1) {
      uncounted.add(call.id);
    }
    Map<?, ?> details = entry.details();
    StepFailure failure = put(thrown.get(call.id), call, error);
    boolean isProvisional =
        details.containsKey("unseen")
            || (details.containsKey("provisional") && !pass.stored.precedesWait(call.id));
    failure.status = isProvisional ? Status.PROVISIONAL : Status.PERMANENT;
    failure.isLast = details.containsKey("last");
    failure.isOld = StepEntry.number(entry.json(), "attempt", Long.MAX_VALUE) < pass.stored.attempt;
  }

  void succeeded(StepCall call) {
    hasLaterStep |= call.isStep() && (latest != null || !permanent.isEmpty());
    all()
        .filter(each -> each.id.name().equals(call.id.name()))
        .forEach(each -> each.status = Status.OBSOLETE);
  }

  /** Returns the failures to store before a call's work, or with null before a wait begins. */
  List<Note> takeBefore(@Nullable StepCall call) {
    List<Note> notes = new ArrayList<>();
    for (StepFailure each : with(Status.UNSTORED).toList()) {
      boolean isRetry = call != null && call.id.name().equals(each.id.name());
      boolean isInScope = !each.call.isNested || (call != null && call.isBeside(each.call));
      if (isRetry || !isInScope) {
        continue;
      }
      if (pass.stored.hasRoomForFailure() && StoredFailures.canRecreate(each.error)) {
        notes.add(take(each, true));
      } else {
        pass.host.warn(
            "unstored",
            "continues after a failure of the step %s that isn't stored, because the execution has 100 failures or 900 steps, or its class can't be created. A retry runs that step again; use tryStep, or catch the exception inside the step and return a value"
                .formatted(each.id));
      }
    }
    return notes;
  }

  /** Returns the matching failures, which the caller must store. */
  List<Note> take(Predicate<StepFailure> filter, boolean isProvisional) {
    return with(Status.UNSTORED).filter(filter).map(each -> take(each, isProvisional)).toList();
  }

  private Note take(StepFailure failure, boolean isProvisional) {
    if (!StoredFailures.canRecreate(failure.error)) {
      throw pass.reject(
          "the step %s threw a %s, which a later pass couldn't create again; catch it inside the step, or add the module jdk.unsupported",
          failure.id, failure.error.getClass().getName());
    }
    Map<String, Object> value = StoredFailures.describe(failure.error);
    value.putAll(Map.of("after", failure.call.rank.order(), "tries", failure.tries));
    if (isProvisional || !failure.isSeen) {
      value.put(failure.isSeen ? "provisional" : "unseen", true);
    }
    if (failure.isLast || failure.isReadAsLast) {
      value.put("last", true);
    }
    List<String> lost = StoredFailures.differences(failure.error);
    if (failure.hasVaryingMessages) {
      lost.add("the messages of earlier tries");
    }
    if (!lost.isEmpty()) {
      pass.host.warn(
          "copy of " + failure.error.getClass().getName(),
          "catches an exception from the step %s whose copy in later passes differs in %s; if it depends on them, catch the exception inside the step and return a value"
              .formatted(failure.id, lost));
    }
    failure.status = Status.PROVISIONAL;
    return new Note(failure.id, "failure", value);
  }
}
