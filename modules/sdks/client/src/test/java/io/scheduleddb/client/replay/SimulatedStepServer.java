package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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
  private final Map<StepId, Long> unawaited = new LinkedHashMap<>();
  private final Set<StepId> timingOut = new HashSet<>();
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
    lease.put("scheduled_at", Instant.EPOCH.toString());
    lease.put("expires_at", Instant.ofEpochMilli(time.now + SimulatedJob.HOUR).toString());
    lease.put("work_timeout", "PT1H");
    return lease;
  }

  void sendEarly(String event) {
    finish(entry(new StepId(event, 1), "event"), time.now);
  }

  /** Sends an event at this time, whether or not it is awaited. Its value is its name. */
  void sendAt(String event, long at) {
    eventTimes.put(event, at);
    unawaited.put(new StepId(event, 1), at);
  }

  /** Returns a time of a stored step or wait, or -1. */
  long timeOf(StepId id, String field) {
    return new StepEntry(steps.getOrDefault(id, Map.of())).millis(field, -1);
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
    endWaits();
    List<StepId> listed =
        ((List<?>) report.getOrDefault("waits", List.of()))
            .stream().map(wait -> begin((Map<?, ?>) wait)).toList();
    assertEquals(listed.size(), Set.copyOf(listed).size(), "a wait is listed twice");
    endWaits();
    Map<String, Object> response = new HashMap<>();
    if (report.get("action").equals("step")) {
      response.putAll(store(report));
    }
    long after = StepEntry.number(report, "after", lastOrder);
    response.put(
        "steps",
        steps.values().stream()
            .filter(each -> each.containsKey("until") || each.get("kind").equals("event"))
            .filter(each -> StepEntry.number(each, "order", 0) > after)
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
    Map<String, Object> response = new HashMap<>(Map.of("order", lastOrder));
    response.put("result", entry.get("result"));
    return response;
  }

  private StepId begin(Map<?, ?> wait) {
    StepId id =
        wait.get("event") instanceof String event
            ? new StepId(event, (int) StepEntry.number(wait, "use", 1))
            : new StepEntry(wait).id();
    if (!steps.containsKey(id)) {
      long until = deadline(wait);
      unawaited.remove(id);
      long sentAt =
          eventTimes.computeIfAbsent(
              id.name(),
              name ->
                  eventDelays.containsKey(name)
                      ? time.now + eventDelays.get(name)
                      : Long.MAX_VALUE);
      String kind = wait.containsKey("event") ? "event" : "sleep";
      entry(id, wait.get("kind") instanceof String given ? given : kind)
          .put("until", Instant.ofEpochMilli(until).toString());
      if (until < sentAt) {
        timingOut.add(id);
      }
      ends.put(id, Math.max(time.now, Math.min(until, sentAt)));
    }
    return id;
  }

  private long deadline(Map<?, ?> wait) {
    if (wait.get(wait.containsKey("event") ? "timeout" : "delay") instanceof String duration) {
      return time.now + Duration.parse(duration).toMillis();
    }
    return new StepEntry(wait).millis("until", time.now + StepEntry.number(wait, "millis", 0));
  }

  private void endWaits() {
    Map<StepId, Long> due = new LinkedHashMap<>(ends);
    due.putAll(unawaited);
    due.values().removeIf(at -> at > time.now);
    for (StepId id : due.keySet().stream().sorted(Comparator.comparing(due::get)).toList()) {
      failures = ends.remove(id) == null ? failures : 0;
      Map<String, Object> entry = unawaited.remove(id) == null ? steps.get(id) : entry(id, "event");
      entry.putAll(
          timingOut.contains(id) ? Map.of("timed_out", true) : Map.of("result", id.name()));
      finish(entry, due.get(id));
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
