package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Stores the steps, waits, marks and retry budget of one execution, as a node does. */
final class SimulatedStepServer {
  final Set<String> marks = new TreeSet<>();
  final List<Map<String, Object>> requests = new ArrayList<>();

  /** How long after its first wait each event is sent. */
  final Map<String, Long> eventDelays = new HashMap<>();

  int maxAttempts = 100;
  int attempt = 1;
  int failures;

  private final SimulatedThreads time;
  private final Map<StepId, Map<String, Object>> steps = new LinkedHashMap<>();
  private final Map<StepId, Long> ends = new LinkedHashMap<>();
  private final Map<String, Long> eventTimes = new HashMap<>();
  private long lastOrder;
  private String failedStep;
  private boolean hasCrashed;

  SimulatedStepServer(SimulatedThreads time) {
    this.time = time;
  }

  Map<String, Object> lease() {
    endWaits();
    Map<String, Object> lease =
        new HashMap<>(Map.of("attempt", attempt, "failures", failures, "last_order", lastOrder));
    lease.put("steps", steps.values().stream().map(HashMap::new).toList());
    lease.put("marks", List.copyOf(marks));
    lease.put("failed_step", failedStep);
    return lease;
  }

  void sendEarly(String event) {
    finish(entry(new StepId(event, 1), "event"), time.now);
  }

  /** Returns when the next wait ends. */
  long nextEnd() {
    return ends.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  /** Counts a failed attempt, and returns whether another follows. */
  boolean retry(String step, boolean isCrash) {
    failedStep = isCrash ? failedStep : step;
    hasCrashed = isCrash;
    attempt++;
    return ++failures < maxAttempts;
  }

  Map<String, Object> apply(Map<String, Object> report) {
    requests.add(report);
    ((List<?>) report.getOrDefault("marks", List.of())).forEach(mark -> marks.add((String) mark));
    List<StepId> listed =
        ((List<?>) report.getOrDefault("waits", List.of()))
            .stream().map(wait -> begin((Map<?, ?>) wait)).toList();
    endWaits();
    Map<String, Object> response = new HashMap<>();
    if (report.get("action").equals("step")) {
      response.putAll(store(report));
    }
    long after = StepEntry.number(report, "after", lastOrder);
    response.put(
        "steps",
        steps.values().stream()
            .filter(each -> each.containsKey("until") && StepEntry.number(each, "order", 0) > after)
            .toList());
    response.put("budget_reset", failures == 0);
    response.put("check_after_ms", 1000);
    response.put("has_ended", !ends.keySet().containsAll(listed));
    return response;
  }

  private Map<String, Object> store(Map<String, Object> report) {
    boolean isFailure = report.containsKey("failure");
    StepId id = new StepEntry(report).id();
    assertFalse(steps.containsKey(id), () -> id + " is stored twice");
    Map<String, Object> entry = entry(id, isFailure ? "failure" : "step");
    entry.put("result", JsonReader.read(JsonWriter.write(report.get("result"))));
    finish(entry, time.now);
    hasCrashed &= !isFailure;
    failures = !isFailure && (hasCrashed || id.name().equals(failedStep)) ? 0 : failures;
    failedStep = id.name().equals(failedStep) ? null : failedStep;
    return Map.of("result", entry.get("result"), "order", lastOrder);
  }

  private StepId begin(Map<?, ?> wait) {
    StepId id = new StepEntry(wait).id();
    if (!steps.containsKey(id)) {
      long until = time.now + (Long) wait.get("millis");
      long sentAt =
          eventTimes.computeIfAbsent(
              id.name(),
              name ->
                  eventDelays.containsKey(name)
                      ? time.now + eventDelays.get(name)
                      : Long.MAX_VALUE);
      entry(id, (String) wait.get("kind"))
          .putAll(Map.of("until", until, "timed_out", until < sentAt));
      ends.put(id, Math.max(time.now, Math.min(until, sentAt)));
    }
    return id;
  }

  private void endWaits() {
    while (nextEnd() <= time.now) {
      StepId id = Collections.min(ends.keySet(), Comparator.comparing(ends::get));
      finish(steps.get(id), ends.remove(id));
      failures = 0;
    }
  }

  private Map<String, Object> entry(StepId id, String kind) {
    Map<String, Object> entry = id.fields("name");
    entry.putAll(
        Map.of(
            "kind",
            kind,
            "attempt",
            attempt,
            "started_at",
            Instant.ofEpochMilli(time.now).toString()));
    steps.put(id, entry);
    return entry;
  }

  private void finish(Map<String, Object> entry, long at) {
    entry.putAll(
        Map.of(
            "done", true, "order", ++lastOrder, "ended_at", Instant.ofEpochMilli(at).toString()));
  }
}
