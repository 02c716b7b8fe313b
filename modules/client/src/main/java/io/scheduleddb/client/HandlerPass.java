package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass of a handler through its steps, which any of its threads can call.
 *
 * <p>A handler can catch anything, so a wait or a misuse is recorded here before it is thrown. From
 * then on, no step starts, and the record decides the outcome.
 */
final class HandlerPass {
  private static final int MAX_NAME_LENGTH = 128;
  private static final int MAX_STEPS = 1000;

  private final Map<String, Step> stored = new HashMap<>();
  private final Set<String> used = new HashSet<>();
  private int added;
  private int running;
  private boolean isUnwinding;
  private volatile @Nullable LeaseReport suspension;
  private volatile @Nullable Throwable failure;

  HandlerPass(List<JsonObject> steps) {
    steps.stream().map(Step::new).forEach(step -> stored.put(step.name(), step));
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
    if (step != null && step.kind() != kind) {
      throw reject(
          "the step \"%s\" was stored by %s(), but is now used by %s(); choose another name"
              .formatted(name, EnumNames.of(step.kind()), EnumNames.of(kind)));
    }
    if (step == null && stored.size() + ++added > MAX_STEPS) {
      throw reject(
          "the step \"%s\" exceeds the limit of %d steps; use children for more work"
              .formatted(name, MAX_STEPS));
    }
    running++;
    return step;
  }

  synchronized void leave() {
    running--;
    notifyAll();
  }

  /** Frees the name of a step that stored nothing, so that the handler can retry it. */
  synchronized void failed(String name, Throwable error) {
    used.remove(name);
    added -= stored.containsKey(name) ? 0 : 1;
    if ((suspension != null || isUnwinding) && !isSuspension(error)) {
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
  synchronized JobSuspension suspend(LeaseReport report) {
    suspension = suspension == null ? report : suspension;
    return new JobSuspension();
  }

  @Nullable LeaseReport suspension() {
    return failure == null ? suspension : null;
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
    boolean isOwnFailure = thrown != null && failure == null && suspension == null;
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
    if (isOwnFailure) {
      failure = null;
      suspension = null;
      return thrown;
    }
    if (thrown != null && failure == null && !isSuspension(thrown)) {
      BackgroundLog.log(
          Level.WARNING, "A handler threw after its suspension, which still applies", thrown);
    }

    return failure;
  }

  static boolean isSuspension(Throwable error) {
    return ErrorText.chain(error).stream().anyMatch(JobSuspension.class::isInstance);
  }
}
