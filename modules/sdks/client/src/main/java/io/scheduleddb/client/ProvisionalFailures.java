package io.scheduleddb.client;

import io.scheduleddb.client.CaughtFailures.Failure;
import io.scheduleddb.client.WorkerNotes.Note;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The stored failures of one pass that can still be revoked. A failure that a wait follows is
 * permanent. One that only a step follows is provisional, because that step may be in a {@code
 * finally} block. If the handler then throws the failure or snoozes, a note revokes it, and its
 * step runs again. It isn't thread-safe.
 */
final class ProvisionalFailures {
  private final StoredSteps stored;
  private final long attempt;
  private final List<Thrown> thrown = new ArrayList<>();
  private boolean hasProgress;

  /**
   * A provisional failure that this pass has thrown.
   *
   * @param isOld whether an earlier attempt stored it
   * @param precedesWait whether it stays despite a snooze
   */
  private record Thrown(StepId id, Throwable error, boolean isOld, boolean precedesWait) {}

  /**
   * The failures to revoke.
   *
   * @param isOld whether the pass has only replayed an earlier attempt's failure
   */
  record Revocation(Note note, StepId first, boolean isOld) {}

  ProvisionalFailures(StoredSteps stored, long attempt) {
    this.stored = stored;
    this.attempt = attempt;
  }

  void markProgress() {
    hasProgress = true;
  }

  /** Adds a failure that is about to be stored, and returns false if there is no room for it. */
  boolean add(Failure failure) {
    boolean hasRoom = stored.hasRoom() && stored.failures() + thrown.size() < WorkerNotes.MAX_NOTES;
    return hasRoom && thrown.add(new Thrown(failure.id(), failure.error(), false, false));
  }

  /** Adds a stored failure that is thrown again, and returns false if it is permanent. */
  boolean addReplay(Step step, Throwable error) {
    StepId id = StepId.of(step);
    Map<?, ?> value = step.result() instanceof Map<?, ?> map ? map : Map.of();
    boolean isOld = step.json().integer("attempt").orElse(attempt) < attempt;
    boolean isProvisional =
        value.containsKey("unseen")
            || (value.containsKey("provisional") && !stored.precedesWait(id));
    return isProvisional && thrown.add(new Thrown(id, error, isOld, stored.precedesWait(id)));
  }

  boolean isFreshCauseOf(List<Throwable> chain) {
    return thrown.stream().anyMatch(each -> !each.isOld() && chain.contains(each.error()));
  }

  /**
   * Revokes the failures that have caused an exception. One of the handler's own can be a reaction
   * to them, as in "3 items failed", or be unrelated. It counts as a reaction if it is final, or
   * once a later attempt gets no further.
   */
  @Nullable Revocation onThrow(List<Throwable> chain, boolean isOwn, boolean isFinal) {
    Predicate<Thrown> isReaction = each -> isOwn && (isFinal || (!hasProgress && each.isOld()));
    return revoke(isReaction.or(each -> chain.contains(each.error())));
  }

  @Nullable Revocation onSnooze() {
    return revoke(each -> !each.precedesWait());
  }

  private @Nullable Revocation revoke(Predicate<Thrown> isCause) {
    List<Thrown> causes =
        thrown.stream().filter(isCause).filter(each -> !lastFailures(each).isEmpty()).toList();
    if (causes.isEmpty()) {
      return null;
    }
    thrown.removeAll(causes);
    Set<StepId> ids = new LinkedHashSet<>();
    causes.forEach(each -> ids.addAll(lastFailures(each)));
    boolean isOld = causes.stream().anyMatch(Thrown::isOld);
    return new Revocation(stored.notes().ofRetry(ids), causes.get(0).id(), isOld);
  }

  /** Returns the uses of a name from this one on if all are failures, and otherwise none. */
  private List<StepId> lastFailures(Thrown from) {
    List<StepId> ids = new ArrayList<>();
    for (StepId id = from.id(); ; id = new StepId(id.name(), id.use() + 1)) {
      Step step = stored.get(id);
      if (step == null || step.kind() != Step.Kind.FAILURE) {
        return step == null ? ids : List.of();
      }
      ids.add(id);
    }
  }
}
