package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Numbers the uses of each name in one pass, and rejects calls that can't be stored. */
final class StepNames {
  static final int MAX_NAME_LENGTH = 128;

  private final PassState pass;
  private final Map<String, ?> lease;
  private final Map<String, Uses> byName = new HashMap<>();

  private static final class Uses {
    /** The highest use that has ended. */
    int finished;

    /** The stored values, which include failed tries. */
    int values;

    /** The final failures of plain steps since the last value. */
    int failures;

    /** The text for the idempotency key of the running use, or else of the latest. */
    @Nullable String keyText;

    /** The key of the first try, which replaces it. */
    @Nullable String sharedKey;

    @Nullable Branch branch;
    boolean isPending;

    /** Later passes skip the steps inside a stored step, so they would count differently. */
    boolean wasInsideStep;

    boolean wasKeyReadAfterUse;
  }

  StepNames(PassState pass, Map<String, ?> lease) {
    this.pass = pass;
    this.lease = lease;
  }

  /** Returns a text that differs between executions, and after a restart. */
  static String identity(Map<String, ?> lease) {
    return lease.get("execution_id") + "\n" + StepEntry.number(lease, "restarts", 0);
  }

  /** Leaves room for a suffix, with which the name of a related step ends. */
  void checkLength(String subject, String name, String suffix) {
    int limit = MAX_NAME_LENGTH - suffix.length();
    if (name.isEmpty() || name.length() > limit) {
      throw pass.reject(
          "%s \"%.200s\" has %d characters; expected 1 to %d", subject, name, name.length(), limit);
    }
  }

  private Uses usesOf(String name) {
    return byName.computeIfAbsent(name, _ -> new Uses());
  }

  boolean hasCalls() {
    return !byName.isEmpty();
  }

  boolean isPending(String name) {
    return byName.containsKey(name) && usesOf(name).isPending;
  }

  StepId next(String name) {
    StepId id = new StepId(name, byName.containsKey(name) ? usesOf(name).finished + 1 : 1);
    while (pass.stored.notes.isRevoked(id)) {
      id = id.plus(1);
    }
    return id;
  }

  /** Begins a use, and fails the pass if a later one could number it differently. */
  StepId begin(Branch branch, String name, String kind) {
    checkLength("the step name", name, "");
    Uses uses = usesOf(name);
    uses.wasInsideStep |= !branch.steps.isEmpty();
    if (uses.branch != null && uses.branch.overlaps(branch)) {
      throw usedTwice(name, "in concurrent branches; add an ID to the name");
    } else if (uses.isPending || (uses.wasInsideStep && uses.values + uses.failures > 0)) {
      throw usedTwice(name, "at least once inside another step; add an ID to the name");
    } else if (uses.wasKeyReadAfterUse) {
      throw usedTwice(
          name,
          "and its idempotency key was read between the uses; call idempotencyKey inside the step, where each use has its own");
    }
    StepId id = next(name);
    admit(id, kind);
    uses.branch = branch;
    uses.isPending = true;
    // Release 1.5 counts only values, so a failure must not shift the keys after the next one.
    uses.keyText =
        name
            + (uses.values == 0 ? "" : "\0" + (uses.values + 1))
            + (uses.failures == 0 ? "" : "\0failed " + uses.failures);
    return id;
  }

  void admit(StepId id, String kind) {
    StoredSteps stored = pass.stored;
    StepEntry before = stored.get(id);
    boolean isStep = kind.equals("step");
    if (before != null && before.is("event") && isStep) {
      throw pass.reject(
          "the step %s has the name of the event \"%s\"; rename the step, and redeliver",
          id, id.name());
    } else if (before != null && !before.is(kind) && !(isStep && before.is("failure"))) {
      throw pass.reject(
          "the step %s was stored with the kind %s, but is now used with the kind %s; choose another name",
          id, String.valueOf(before.json().get("kind")), kind);
    } else if (stored.named.add(id) && stored.named.size() > StoredSteps.MAX_STEPS) {
      throw pass.reject(
          "the step %s exceeds the limit of %d steps; use children for more work",
          id, StoredSteps.MAX_STEPS);
    }
  }

  private RuntimeException usedTwice(String name, String advice) {
    return pass.reject("the step name \"%s\" is used twice, %s", name, advice);
  }

  /** Ends a call. Unless its use has ended, the next call gets the same one. */
  void release(StepId id) {
    synchronized (pass) {
      usesOf(id.name()).isPending = false;
    }
  }

  /** Ends a use with its result, and with the steps inside it, which a replay skips. */
  void succeed(Branch branch, StepId id) {
    synchronized (pass) {
      finish(id, true);
      branch.isHandlingFailure &= !branch.steps.isEmpty();
      List<String> inside = pass.stored.notes.inside.getOrDefault(id.name(), List.of());
      for (String name : inside) {
        Uses uses = usesOf(name);
        uses.wasInsideStep = true;
        uses.values = Math.max(1, uses.values);
      }
      for (RunningStep outer : branch.steps) {
        outer.inside.add(id.name());
        outer.inside.addAll(inside);
      }
    }
  }

  /**
   * Ends a use with a failure.
   *
   * @param key the key of a failed try, or null for a plain step
   */
  void fail(StepId id, @Nullable String key) {
    synchronized (pass) {
      finish(id, key != null);
      shareKey(id, key);
    }
  }

  private void finish(StepId id, boolean hasValue) {
    Uses uses = usesOf(id.name());
    uses.finished = id.use();
    uses.values += hasValue ? 1 : 0;
    uses.failures = hasValue ? 0 : uses.failures + 1;
  }

  /** Gives a use the key of an earlier try, or with null its own. */
  void shareKey(StepId id, @Nullable String key) {
    synchronized (pass) {
      usesOf(id.name()).sharedKey = key;
    }
  }

  /** Returns the idempotency key of the running use, or else of the latest. */
  String key(String name) {
    synchronized (pass) {
      Uses uses = byName.getOrDefault(name, new Uses());
      uses.wasKeyReadAfterUse |= !uses.isPending && uses.values + uses.failures > 0;
      return uses.sharedKey == null
          ? key(lease, Objects.requireNonNullElse(uses.keyText, name))
          : uses.sharedKey;
    }
  }

  static String key(Map<String, ?> lease, String text) {
    return StepId.digest(identity(lease) + "\n" + text, 16);
  }
}
