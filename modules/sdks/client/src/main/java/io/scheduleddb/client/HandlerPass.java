package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass of a handler through its steps, which any of its threads can call.
 *
 * <p>A handler can catch anything, so a wait or a misuse is recorded here before it is thrown. From
 * then on, no step starts, and the record decides the outcome.
 *
 * <p>A handler that reaches a sleep or a group has acted on the failures that it caught. They are
 * stored with the wait, so that later passes take the same branches.
 */
final class HandlerPass {
  private static final int MAX_NAME_LENGTH = 128;
  private static final int MAX_STEPS = 1000;

  private final Map<String, Step> stored = new HashMap<>();
  private final Set<String> used = new HashSet<>();

  /** The steps that have thrown in this pass, and haven't been retried. */
  private final Map<String, Throwable> caught = new LinkedHashMap<>();

  /** The stored failures that this pass has thrown again. */
  private final Map<String, Throwable> replayed = new HashMap<>();

  /** The waits that aren't over, by the thread that began each. */
  private final Map<Thread, Wait> waits = new HashMap<>();

  private final Set<String> names = new HashSet<>();
  private boolean isSnoozing;
  private int running;
  private boolean isUnwinding;
  private volatile @Nullable LeaseReport suspension;
  private volatile @Nullable Throwable failure;

  /** What a handler can wait for. */
  enum Wait {
    SLEEP,
    SNOOZE,
    CHILDREN
  }

  HandlerPass(List<JsonObject> steps) {
    steps.stream().map(Step::new).forEach(step -> stored.put(step.name(), step));
    names.addAll(stored.keySet());
  }

  /**
   * Starts a step, and returns what an earlier pass has stored for it. The caller must call {@link
   * #leave}.
   */
  synchronized @Nullable Step enter(String name, Step.Kind kind) {
    requireActive();
    checkLength("the step name", name);
    Step step = stored.get(name);
    if (!used.add(name)) {
      throw reject(
          "the step name \"" + name + "\" is used twice; in a loop, add an ID to the name");
    }
    if (step != null && (step.kind() == Step.Kind.FAILURE ? Step.Kind.STEP : step.kind()) != kind) {
      throw reject(
          "the step \"%s\" was stored with the kind %s, but is now used by %s(); choose another name"
              .formatted(name, EnumNames.of(step.kind()), EnumNames.of(kind)));
    }
    if (names.add(name) && names.size() > MAX_STEPS) {
      throw reject(
          "the step \"%s\" exceeds the limit of %d steps; use children for more work"
              .formatted(name, MAX_STEPS));
    }
    caught.remove(name);
    if (kind != Step.Kind.STEP) {
      // After a wait, the same name would mean another try, which could never succeed.
      used.addAll(replayed.keySet());
    }
    running++;
    return step;
  }

  /**
   * Rejects a sleep that is concurrent with another wait. Waits take turns, so it would end late.
   *
   * @param name null for a snooze
   * @param isHandlerThread whether the caller may merely have ignored the suspensions of its tasks
   */
  synchronized void beginWait(
      Wait wait, @Nullable String name, String call, boolean isHandlerThread) {
    Step step = name == null ? null : stored.get(name);
    if (step != null && step.isDone()) {
      return;
    }
    Thread current = Thread.currentThread();
    boolean isSequential =
        waits.containsKey(current)
            || (isHandlerThread && suspension != null && !waits.containsValue(Wait.SLEEP));
    if (isSequential) {
      return;
    }
    if (waits.containsValue(Wait.SLEEP) || (wait == Wait.SLEEP && !waits.isEmpty())) {
      throw reject(
          call
              + " is concurrent with another wait, and one of them is a sleep; use sequential sleeps, children with a delay, or the group's timeout");
    }
    waits.put(current, wait);
  }

  synchronized void leave() {
    running--;
    notifyAll();
  }

  /** Frees the name of a step that stored nothing, so that the handler can retry it. */
  synchronized void failed(String name, Throwable error) {
    used.remove(name);
    if (isSuspension(error)) {
      return;
    }
    Step step = stored.get(name);
    if (step == null) {
      caught.put(name, error);
    } else if (step.kind() == Step.Kind.FAILURE) {
      replayed.put(name, error);
      return;
    }
    if (suspension != null || isUnwinding) {
      // The handler no longer looks at this step.
      fail(error);
    }
  }

  void checkLength(String subject, String name) {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw reject(
          "%s \"%.200s\" has %d characters; expected 1 to %d"
              .formatted(subject, name, name.length(), MAX_NAME_LENGTH));
    }
  }

  /** Fails the execution, even if the handler catches the returned exception. */
  JobFailedException reject(String message) {
    return fail(JobFailedException.permanent(message));
  }

  synchronized <T extends Throwable> T fail(T error) {
    failure = failure == null ? error : failure;
    return error;
  }

  /** Records a wait. If another is pending, this one starts in a later pass. */
  synchronized JobSuspension suspend(Wait wait, LeaseReport report) {
    isSnoozing = suspension == null ? wait == Wait.SNOOZE : isSnoozing;
    suspension = suspension == null ? report : suspension;
    return new JobSuspension();
  }

  @Nullable LeaseReport suspension() {
    return failure == null ? suspension : null;
  }

  /**
   * Returns the failures to store with the pending wait. A snooze has none, because it is used to
   * retry.
   */
  synchronized Map<String, Throwable> caughtFailures() {
    return suspension() == null || isSnoozing ? Map.of() : new LinkedHashMap<>(caught);
  }

  void requireActive() {
    if (failure != null) {
      throw new IllegalStateException("the attempt has already failed", failure);
    }
    if (suspension != null) {
      throw new JobSuspension();
    }
  }

  /**
   * Waits for the running steps after a handler or an interceptor has ended. Their work must not
   * overlap with the next lease.
   *
   * @return the exception to continue with, or null after a success or a suspension
   */
  synchronized @Nullable Throwable settle(@Nullable Throwable thrown) {
    boolean isOwnFailure =
        thrown != null
            && failure == null
            && (suspension == null || stepThatThrew(thrown, caught) != null);
    boolean isInterrupted = false;
    isUnwinding = true;
    while (running > 0) {
      try {
        wait();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    isUnwinding = false;
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (thrown != null && isOwnFailure) {
      waits.clear();
      failure = null;
      suspension = null;
      String step = stepThatThrew(thrown, replayed);
      return step == null
          ? thrown
          : JobFailedException.permanent(
              "the step \"%s\" failed before a wait, so only a restart runs it again: %s"
                  .formatted(step, ErrorText.summary(thrown)));
    }
    if (thrown != null && failure == null && !isSuspension(thrown)) {
      BackgroundLog.log(
          Level.WARNING, "A handler threw after its suspension, which still applies", thrown);
    }

    return failure;
  }

  private static @Nullable String stepThatThrew(Throwable error, Map<String, Throwable> byStep) {
    List<Throwable> chain = ErrorText.chain(error);
    return byStep.keySet().stream()
        .filter(name -> chain.contains(byStep.get(name)))
        .findFirst()
        .orElse(null);
  }

  static boolean isSuspension(Throwable error) {
    return ErrorText.chain(error).stream().anyMatch(JobSuspension.class::isInstance);
  }
}
