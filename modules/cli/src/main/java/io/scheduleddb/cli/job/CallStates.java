package io.scheduleddb.cli.job;

import io.scheduleddb.api.step.CallConventions;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Describes the steps and waits of `tryStep` and `waitForAny` whose stored state would mislead: a
/// failed try is a step that is done, and a wait that has lost stays open. The final failure of a
/// plain step is described like a last try.
final class CallStates {
  private static final int MAX_REASON_LENGTH = 80;

  private final Map<JsonObject, String> states = new HashMap<>();
  private final Set<JsonObject> leftOver = new HashSet<>();

  /// @param execution the execution together with its `steps`
  CallStates(JsonObject execution) {
    List<JsonObject> steps = JsonFields.objects(execution, "steps");
    addTries(steps);
    addChoices(steps, execution);
  }

  @Nullable String of(JsonObject step) {
    return states.get(step);
  }

  /// Returns whether a wait is open although no call depends on it.
  boolean isLeftOver(JsonObject step) {
    return leftOver.contains(step);
  }

  /// Completion deletes the values. Then only the step or sleep after a try shows that it has
  /// failed.
  private void addTries(List<JsonObject> steps) {
    Map<String, JsonObject> triesBySuccessor = new HashMap<>();
    for (JsonObject step : steps) {
      String key = JsonFields.number(step, "use") + " " + JsonFields.text(step, "name");
      JsonObject failed = triesBySuccessor.get(JsonFields.text(step, "kind") + key);
      if (failed != null) {
        states.putIfAbsent(failed, "failed");
        if (is(step, "step")) {
          states.put(step, "no more tries");
        }
      } else if (is(step, "step") || is(step, "failure")) {
        JsonObject result = JsonFields.object(step, "result");
        JsonObject failure =
            is(step, "failure") ? result : JsonFields.object(result, CallConventions.FAILED);
        if (failure.get("reason") instanceof JsonString text) {
          String reason = text.getString();
          states.put(step, "failed: " + JobListing.truncate(reason, MAX_REASON_LENGTH));
        }
        if (states.containsKey(step) || !step.containsKey("result")) {
          triesBySuccessor.put("sleep" + key + CallConventions.BACKOFF, step);
          triesBySuccessor.put("step" + key + CallConventions.GIVEN_UP, step);
        }
      }
    }
  }

  private void addChoices(List<JsonObject> steps, JsonObject execution) {
    Set<String> starts = new HashSet<>();
    Map<String, JsonObject> undecided = new HashMap<>();
    for (JsonObject step : steps) {
      String name = JsonFields.text(step, "name");
      String use = JsonFields.number(step, "use") + " ";
      String call = is(step, "sleep") ? CallConventions.callOfDeadline(name) : null;
      JsonObject deadline = is(step, "step") ? undecided.remove(use + name) : null;
      if (call != null) {
        starts.add(JsonFields.text(step, "started_at"));
        undecided.put(use + call + CallConventions.DECISION, step);
      } else if (deadline != null) {
        addDecision(step, deadline);
      }
    }
    Instant due = JsonFields.instant(execution, "scheduled_at");
    for (JsonObject step : steps) {
      if (is(step, "event")
          && !JsonFields.isTrue(step, "done")
          && starts.contains(JsonFields.text(step, "started_at"))
          && due != null
          && CallConventions.isOpenEnded(due, JsonFields.instant(step, "until"))) {
        if (undecided.isEmpty() || execution.containsKey("outcome")) {
          leftOver.add(step);
        }
        states.put(step, leftOver.contains(step) ? "did not arrive" : "waiting");
      }
    }
  }

  private void addDecision(JsonObject decision, JsonObject deadline) {
    JsonObject value = JsonFields.object(decision, "result");
    if (value.containsKey("event")) {
      states.put(
          decision,
          value.get("event") instanceof JsonString event
              ? "received "
                  + event.getString()
                  + (value.containsKey("use")
                      ? " (use " + JsonFields.number(value, "use") + ")"
                      : "")
              : "timed out");
    }
    if (!JsonFields.isTrue(deadline, "done")) {
      leftOver.add(deadline);
      states.put(deadline, "not reached");
    }
  }

  private static boolean is(JsonObject step, String kind) {
    return JsonFields.text(step, "kind").equals(kind);
  }
}
