package io.scheduleddb.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Numbers the uses of each step name in one pass. It isn't thread-safe. */
final class StepNames {
  private static final int MAX_NAME_LENGTH = 128;

  private final Map<String, Integer> finishedUses = new HashMap<>();

  /** A retry keeps its idempotency key, so keys count only the uses that have succeeded. */
  private final Map<String, Integer> successes = new HashMap<>();

  private final Set<String> pending = new HashSet<>();

  /** Later passes skip the steps inside a stored step, so they would count differently. */
  private final Set<String> usedInsideSteps = new HashSet<>();

  /** The names whose idempotency key was read after their latest use. */
  private final Set<String> keysReadOutside = new HashSet<>();

  static void checkLength(String subject, String name) {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw JobFailedException.permanent(
          "%s \"%.200s\" has %d characters; expected 1 to %d"
              .formatted(subject, name, name.length(), MAX_NAME_LENGTH));
    }
  }

  /**
   * Begins the next use of a name.
   *
   * @throws JobFailedException if a later pass could number it differently
   */
  StepId begin(String name, Step.Kind kind, boolean isInsideStep, Predicate<StepId> isRetried) {
    checkLength("the step name", name);
    if (!pending.add(name)) {
      throw usedTwice(name, "concurrently, or after it lost a race; add an ID to the name");
    }
    if (isInsideStep) {
      usedInsideSteps.add(name);
    }
    int use = finishedUses.getOrDefault(name, 0) + 1;
    while (isRetried.test(new StepId(name, use))) {
      use++;
    }
    if (use > 1 && kind == Step.Kind.EVENT) {
      throw usedTwice(name, "but an event has one value; use a new name, such as \"reply-2\"");
    }
    if (successes.containsKey(name) && usedInsideSteps.contains(name)) {
      throw usedTwice(name, "at least once inside another step; add an ID to the name");
    }
    if (keysReadOutside.contains(name)) {
      throw usedTwice(
          name,
          "and its idempotency key was read between the uses; call idempotencyKey inside the step, where each use has its own");
    }
    return new StepId(name, use);
  }

  private static JobFailedException usedTwice(String name, String advice) {
    return JobFailedException.permanent("the step name \"" + name + "\" is used twice, " + advice);
  }

  void succeed(StepId id) {
    successes.merge(id.name(), 1, Integer::sum);
    finish(id);
  }

  /** Records that a step has succeeded inside one that this pass skips. */
  void skipInside(String name) {
    usedInsideSteps.add(name);
    successes.putIfAbsent(name, 1);
  }

  boolean isPending(String name) {
    return pending.contains(name);
  }

  /** Ends a use, so that the next one has a higher number. */
  void finish(StepId id) {
    pending.remove(id.name());
    finishedUses.put(id.name(), id.use());
  }

  /** Ends a try, so that the next one has the same number. */
  void allowRetry(StepId id) {
    pending.remove(id.name());
  }

  /** Returns the use whose idempotency key applies: the running one, or else the latest. */
  StepId forKey(String name) {
    int finished = successes.getOrDefault(name, 0);
    if (finished == 0 || pending.contains(name)) {
      return new StepId(name, finished + 1);
    }
    keysReadOutside.add(name);
    return new StepId(name, finished);
  }
}
