package io.scheduleddb.client;

import io.scheduleddb.client.StoredSteps.Rank;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that steps have thrown in one pass. A handler that reaches a wait has acted on
 * them, so they are stored, and later passes take the same branches. They are also stored before a
 * later step's result, as {@link ProvisionalFailures}, and before a later use of their name
 * succeeds: a retry looks the same as the next round of a loop, so later passes must repeat the
 * same tries. It isn't thread-safe.
 */
final class CaughtFailures {
  private final Map<StepId, Failure> unstored = new LinkedHashMap<>();

  /**
   * The failures that may only sit in a future, with the threads that were in other calls then. A
   * call from any other thread shows that the handler has moved on.
   */
  private final Map<StepId, Set<Thread>> unobserved = new HashMap<>();

  /** The failures of steps inside other steps, which may throw something else for them. */
  private final Set<StepId> nested = new HashSet<>();

  /** The exceptions that a retry would get again, with the beginning of the error to report. */
  private final Map<Throwable, String> permanent = new LinkedHashMap<>();

  /** How often each stored failure has been thrown. */
  private final Map<StepId, Integer> replays = new HashMap<>();

  /** The stored failures without a number of tries, which are thrown until the next wait. */
  private final Set<StepId> uncounted = new HashSet<>();

  /** The exception of consecutive tries of a step that failed alike. */
  record Failure(StepId id, Throwable error, Rank rank, int tries) {}

  /** Returns whether a branch was interrupted, as the losers of {@code invokeAny} are. */
  static boolean isCancellation(Throwable error) {
    return Thread.currentThread().isInterrupted()
        || ErrorText.chain(error).stream()
            .anyMatch(each ->
                each instanceof InterruptedException
                    || each.getClass() == InterruptedIOException.class);
  }

  /**
   * Adds a try that has failed.
   *
   * @param isNumbered false if the server has no numbered names, so that only the last try counts
   */
  void add(Failure failure, Set<Thread> siblings, StepNames names, boolean isNumbered) {
    StepId id = failure.id();
    Failure before = unstored.get(new StepId(id.name(), id.use() - 1));
    if (before != null && StoredFailures.areAlike(before.error(), failure.error())) {
      id = before.id();
      unstored.put(id, new Failure(id, failure.error(), failure.rank(), before.tries() + 1));
    } else {
      unstored.put(id, failure);
    }
    if (isNumbered) {
      names.finish(id);
    }
    if (HandlerThreads.isInsideStep()) {
      nested.add(id);
    }
    if (!siblings.isEmpty()) {
      unobserved.put(id, siblings);
    }
  }

  /** Adds a stored failure that is thrown again. */
  void addReplay(Step stored, StepNames names) {
    StepId id = StepId.of(stored);
    long left = triesLeft(stored);
    replays.merge(id, 1, Integer::sum);
    if (left == 1) {
      names.finish(id);
    } else if (left < 1) {
      uncounted.add(id);
    }
  }

  /** Returns how often a stored failure will still be thrown, or 0 if that isn't stored. */
  long triesLeft(Step stored) {
    return stored.result() instanceof Map<?, ?> value && value.get("tries") instanceof Long tries
        ? tries - replays.getOrDefault(StepId.of(stored), 0)
        : 0;
  }

  void addPermanent(Throwable error, String prefix) {
    permanent.put(error, prefix);
  }

  void calledBy(Thread thread) {
    unobserved.values().removeIf(siblings -> !siblings.contains(thread));
  }

  /** Forgets a failure that has been stored, or whose use is retried. */
  void remove(StepId id) {
    unstored.remove(id);
    unobserved.remove(id);
    uncounted.remove(id);
  }

  /** Ends the uses of uncounted failures. After a wait, their names mean new steps. */
  void finishUncounted(StepNames names) {
    uncounted.forEach(names::finish);
    uncounted.clear();
  }

  boolean hasUnstored() {
    return !unstored.isEmpty();
  }

  List<Failure> unstored() {
    return List.copyOf(unstored.values());
  }

  /** Returns the failures that the handler's code outside steps has seen. */
  List<Failure> observed() {
    return unstored.values().stream()
        .filter(each -> isObserved(each.id()) && !nested.contains(each.id()))
        .toList();
  }

  boolean isObserved(StepId id) {
    return !unobserved.containsKey(id);
  }

  Optional<Failure> firstUnobserved() {
    return unstored.values().stream().filter(each -> unobserved.containsKey(each.id())).findFirst();
  }

  boolean isUnstoredCauseOf(Throwable thrown) {
    List<Throwable> chain = ErrorText.chain(thrown);
    return unstored.values().stream().anyMatch(each -> chain.contains(each.error()));
  }

  /** Returns a permanent failure if a retry would throw the same exception, or else null. */
  @Nullable JobFailedException asPermanent(Throwable thrown) {
    return ErrorText.chain(thrown).stream()
        .filter(permanent::containsKey)
        .findFirst()
        .map(
            cause -> JobFailedException.permanent(permanent.get(cause) + ErrorText.summary(thrown)))
        .orElse(null);
  }
}
