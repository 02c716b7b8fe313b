package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Stores the steps, waits, marks and retry budget of one execution, as a node does. */
final class ModelServer {
  final Set<String> marks = new TreeSet<>();
  int maxAttempts = 1000;
  private final Map<StepId, Map<String, Object>> steps = new LinkedHashMap<>();
  private final Map<StepId, Instant> deadlines = new LinkedHashMap<>();
  private final List<Event> unsent = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private int attempt = 1;
  private int failures;
  private long lastOrder;
  private String failedStep;

  private record Event(Instant time, String name, String value) {}

  synchronized Map<String, Object> lease() {
    Map<String, Object> lease =
        new HashMap<>(Map.of("attempt", attempt, "failures", failures, "last_order", lastOrder));
    lease.put("execution_id", "a@0");
    lease.put("steps", steps.values().stream().map(HashMap::new).toList());
    lease.put("marks", List.copyOf(marks));
    lease.put("scheduled_at", Instant.EPOCH.toString());
    lease.put("expires_at", now.plusSeconds(60).toString());
    lease.put("work_timeout", "PT1M");
    return lease;
  }

  synchronized List<String> names() {
    return steps.keySet().stream()
        .map(id -> id.name() + (id.use() == 1 ? "" : " " + id.use()))
        .toList();
  }

  synchronized Object valueOf(String name, int use) {
    return steps.get(new StepId(name, use)).get("result");
  }

  synchronized boolean isLastAttempt() {
    return failures + 1 >= maxAttempts;
  }

  /** Counts a failed attempt, and returns whether another follows. */
  synchronized boolean retry(String step) {
    failedStep = step;
    attempt++;
    return ++failures < maxAttempts;
  }

  synchronized void redeliver() {
    failures = 0;
  }

  /** Sends an event with an ID after a delay. */
  synchronized void send(Duration delay, String name, String value) {
    unsent.add(new Event(now.plus(delay), name, value));
    advance(Duration.ZERO);
  }

  /** Ends the waits and sends the events that become due, in the order of their times. */
  synchronized void advance(Duration span) {
    Instant end = now.plus(span);
    while (next().filter(time -> !time.isAfter(end)).isPresent()) {
      now = Collections.max(List.of(now, next().orElseThrow()));
      for (Event event : List.copyOf(unsent)) {
        if (!event.time.isAfter(now) && unsent.remove(event)) {
          deliver(event);
        }
      }
      for (StepId id : List.copyOf(deadlines.keySet())) {
        if (!deadlines.get(id).isAfter(now)) {
          finish(id, Map.of("timed_out", steps.get(id).get("kind").equals("event")));
        }
      }
    }
    now = end;
  }

  private Optional<Instant> next() {
    return Stream.concat(deadlines.values().stream(), unsent.stream().map(Event::time))
        .min(Comparator.naturalOrder());
  }

  private void deliver(Event event) {
    StepId id = new StepId(event.name, 1);
    while (steps.containsKey(id) && !deadlines.containsKey(id)) {
      id = id.plus(1);
    }
    entry(id, "event");
    finish(id, Map.of("result", event.value));
  }

  /** Applies a suspension, and advances the clock until one of its waits is over. */
  synchronized void suspend(Map<String, Object> report) {
    apply(report);
    if (report.get("delay") instanceof String delay) {
      advance(Duration.parse(delay));
      return;
    }
    List<StepId> listed = waitsOf(report).stream().map(StepId::ofWait).toList();
    assertFalse(listed.isEmpty(), "the execution would never resume");
    while (deadlines.keySet().containsAll(listed)) {
      advance(Duration.between(now, next().orElseThrow()));
    }
  }

  synchronized Map<String, Object> apply(Map<String, Object> report) {
    ((List<?>) report.getOrDefault("marks", List.of())).forEach(mark -> marks.add((String) mark));
    assertTrue(marks.stream().allMatch(each -> each.length() <= 64), marks::toString);
    waitsOf(report).forEach(this::begin);
    advance(Duration.ZERO);
    Map<String, Object> response = new HashMap<>(Map.of("check_after_ms", 1));
    if (report.get("action").equals("step")) {
      response.putAll(store(report));
    }
    long after = StepEntry.number(report, "after", lastOrder);
    response.put(
        "steps",
        steps.values().stream()
            .filter(each -> each.containsKey("until") || each.get("kind").equals("event"))
            .filter(each -> StepEntry.number(each, "order", 0) > after)
            .map(HashMap::new)
            .toList());
    return response;
  }

  @SuppressWarnings("unchecked")
  static List<Map<String, Object>> waitsOf(Map<String, Object> report) {
    return (List<Map<String, Object>>) report.getOrDefault("waits", List.of());
  }

  private Map<String, Object> store(Map<String, Object> report) {
    StepId id = new StepEntry(report).id();
    assertFalse(steps.containsKey(id), () -> id + " is stored twice");
    boolean isFailure = report.containsKey("failure");
    entry(id, isFailure ? "failure" : "step")
        .put("result", JsonReader.read(JsonWriter.write(report.get("result"))));
    finish(id, Map.of());
    if (!isFailure && (id.name().equals(failedStep) || id.name().endsWith(" (failed)"))) {
      failures = 0;
    }
    return steps.get(id);
  }

  private void begin(Map<String, Object> wait) {
    StepId id = StepId.ofWait(wait);
    if (!steps.containsKey(id)) {
      boolean isEvent = wait.containsKey("event");
      assertFalse(isEvent && deadlines.containsKey(id.plus(-1)), () -> id + " begins too early");
      Instant until = now.plus(Duration.parse((String) wait.get(isEvent ? "timeout" : "delay")));
      entry(id, isEvent ? "event" : "sleep").put("until", until.toString());
      deadlines.put(id, until);
    }
  }

  private Map<String, Object> entry(StepId id, String kind) {
    Map<String, Object> entry = steps.computeIfAbsent(id, _ -> id.fields("name"));
    entry.putAll(Map.of("kind", kind, "attempt", attempt));
    return entry;
  }

  private void finish(StepId id, Map<String, Object> fields) {
    failures = deadlines.remove(id) == null ? failures : 0;
    steps.get(id).putAll(fields);
    steps.get(id).putAll(Map.of("done", true, "order", ++lastOrder, "ended_at", now.toString()));
  }
}
