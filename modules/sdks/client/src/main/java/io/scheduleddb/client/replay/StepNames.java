package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Numbers the uses of each step name in one pass, and rejects calls that can't be stored. */
final class StepNames {
  private static final int MAX_NAME_LENGTH = 128;

  private final PassState pass;
  private final Map<String, Integer> finishedUses = new HashMap<>();

  /** A retry keeps its idempotency key, so keys count only the uses that have succeeded. */
  private final Map<String, Integer> successes = new HashMap<>();

  private final Set<String> pending = new HashSet<>();

  /** Later passes skip the steps inside a stored step, so they would count differently. */
  private final Set<String> usedInsideSteps = new HashSet<>();

  /** The names whose idempotency key was read after their latest use. */
  private final Set<String> keysReadOutside = new HashSet<>();

  StepNames(PassState pass) {
    this.pass = pass;
  }

  void checkLength(String subject, String name) {
    checkLength(subject, name, "");
  }

  /** Leaves room for a suffix, with which the name of a related wait ends. */
  void checkLength(String subject, String name, String suffix) {
    int limit = MAX_NAME_LENGTH - suffix.length();
    if (name.isEmpty() || name.length() > limit) {
      throw pass.reject(
          "%s \"%.200s\" has %d characters; expected 1 to %d", subject, name, name.length(), limit);
    }
  }

  StepId next(String name) {
    StepId id = new StepId(name, finishedUses.getOrDefault(name, 0) + 1);
    while (pass.stored.notes.isRetried(id)) {
      id = id.plus(1);
    }
    return id;
  }

  /** Begins a use, and fails the pass if a later one could number it differently. */
  void begin(StepCall call, boolean isInsideStep) {
    String name = call.id.name();
    checkLength("the step name", name);
    if (!pending.add(name)) {
      boolean isRaced = call.kind.equals("event") || call.kind.equals("sleep");
      throw usedTwice(
          name,
          "concurrently, or after it lost a race; add an ID to the name"
              + (isRaced
                  ? ", or race events and a deadline with waitForAny, which can be repeated"
                  : ""));
    }
    if (isInsideStep) {
      usedInsideSteps.add(name);
    }
    if (call.id.use() > 1 && call.kind.equals("event")) {
      StepEntry before = pass.stored.get(call.id.plus(-1));
      if (before == null || !before.is("event") || !before.has("timed_out")) {
        throw usedTwice(name, "but an event has one value; use a new name, such as \"reply-2\"");
      }
    }
    if (successes.containsKey(name) && usedInsideSteps.contains(name)) {
      throw usedTwice(name, "at least once inside another step; add an ID to the name");
    }
    if (keysReadOutside.contains(name)) {
      throw usedTwice(
          name,
          "and its idempotency key was read between the uses; call idempotencyKey inside the step, where each use has its own");
    }
    admit(call, pass.stored);
  }

  private void admit(StepCall call, StoredSteps stored) {
    StepEntry before = stored.get(call.id);
    if (before != null && before.is("event") && call.isStep()) {
      throw pass.reject(
          "the step %s has the name of the event \"%s\"; rename the step, and redeliver",
          call.id, call.id.name());
    }
    if (before != null
        && !before.is(call.storedKind())
        && !(call.isStep() && before.is("failure"))) {
      throw pass.reject(
          "the step %s was stored with the kind %s, but is now used with the kind %s; choose another name",
          call.id, String.valueOf(before.json().get("kind")), call.storedKind());
    }
    if (stored.named.add(call.id) && stored.named.size() > StoredSteps.MAX_STEPS) {
      throw pass.reject(
          "the step %s exceeds the limit of %d steps; use children for more work",
          call.id, StoredSteps.MAX_STEPS);
    }
  }

  private RuntimeException usedTwice(String name, String advice) {
    return pass.reject("the step name \"%s\" is used twice, %s", name, advice);
  }

  /** Records a success, and that of the steps inside it, which a replay skips. */
  void succeed(StepCall call) {
    successes.merge(call.id.name(), 1, Integer::sum);
    finish(call.id);
    for (String name : pass.stored.notes.inside.getOrDefault(call.id.name(), List.of())) {
      if (call.inside.add(name)) {
        usedInsideSteps.add(name);
        successes.putIfAbsent(name, 1);
      }
    }
    for (StepCall outer : pass.calls) {
      if (outer.encloses(call) && outer.isWorking.get()) {
        outer.inside.add(call.id.name());
        outer.inside.addAll(call.inside);
      }
    }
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

  /** Returns the text for the idempotency key of the running use, or else of the latest. */
  String keyText(String name) {
    int use = successes.getOrDefault(name, 0);
    if (use == 0 || pending.contains(name)) {
      use++;
    } else {
      keysReadOutside.add(name);
    }
    return use == 1 ? name : name + '\0' + use;
  }
}
