package io.scheduleddb.cli.job;

import io.scheduleddb.api.step.CallConventions;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes the steps and waits of `tryStep` and `waitForAny` whose stored state would mislead: a
/// failed try is a step that is done, and a wait that has lost stays open.
final class CallStates {
  private static final int MAX_REASON_LENGTH = 80;

  private final Map<JsonObject, String> states = new HashMap<>();
  private final Set<JsonObject> leftOver = new HashSet<>();

  /// @param execution the execution together with its `steps`
  CallStates(JsonObject execution) {
    List<JsonObject> steps = JsonFields.objects(execution, "steps");
    addTries(steps);
    addLoggedFailures(steps, JsonFields.objects(execution, "attempts"));
    addChoices(steps, execution);
  }

  @Nullable String of(JsonObject step) {
    return states.get(step);
  }

  /// Returns whether a wait is open although no call depends on it.
  boolean isLeftOver(JsonObject step) {
    return leftOver.contains(step);
  }

  /// Completion deletes the values. Then only a backoff shows that the try before it has failed.
  private void addTries(List<JsonObject> steps) {
    Map<String, JsonObject> latestByBackoff = new HashMap<>();
    Set<String> retried = new HashSet<>();
    for (JsonObject step : steps) {
      String name = JsonFields.text(step, "name");
      if (is(step, "step")) {
        latestByBackoff.put(name + CallConventions.BACKOFF, step);
        boolean isRetry = retried.remove(name + CallConventions.BACKOFF);
        if (JsonFields.object(step, "result").get(CallConventions.FAILED)
            instanceof JsonObject failure) {
          addFailure(step, JsonFields.text(failure, "reason"));
        } else if (isRetry && !step.containsKey("result")) {
          states.put(step, "result no longer stored");
        }
      } else if (is(step, "sleep") && latestByBackoff.containsKey(name)) {
        JsonObject failed = latestByBackoff.get(name);
        retried.add(name);
        if (!failed.containsKey("result")) {
          states.put(failed, "failed");
        }
      }
    }
  }

  /// The log doesn't say which call of a repeated name it means, so those are left out.
  private void addLoggedFailures(List<JsonObject> steps, List<JsonObject> attempts) {
    Map<String, Long> uses =
        steps.stream()
            .collect(
                Collectors.groupingBy(
                    step -> JsonFields.text(step, "name"), Collectors.counting()));
    for (JsonObject step : steps) {
      String name = JsonFields.text(step, "name");
      long calls =
          uses.getOrDefault(name, 0L) - uses.getOrDefault(name + CallConventions.BACKOFF, 0L);
      if (is(step, "step") && !step.containsKey("result") && calls == 1) {
        String prefix =
            "Try %d of the step \"%s\" failed: "
                .formatted(Math.max(1, JsonFields.number(step, "use")), name);
        attempts.stream()
            .filter(
                each -> JsonFields.number(each, "attempt") == JsonFields.number(step, "attempt"))
            .flatMap(each -> each.get("log") instanceof JsonArray log ? log.stream() : Stream.of())
            .map(JsonFields::text)
            .filter(line -> line.contains(prefix))
            .forEach(
                line -> addFailure(step, line.substring(line.indexOf(prefix) + prefix.length())));
      }
    }
  }

  private void addFailure(JsonObject step, String reason) {
    states.put(step, "failed: " + JobListing.truncate(reason, MAX_REASON_LENGTH));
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
        undecided.put(use + call, step);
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
              ? "received " + event.getString()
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
