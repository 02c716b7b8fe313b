package io.scheduleddb.client.replay;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An element of {@code steps} in a lease or a response. */
record StepEntry(Map<?, ?> json) {
  static List<StepEntry> listedIn(Map<String, ?> parent) {
    return parent.get("steps") instanceof List<?> steps
        ? steps.stream().map(each -> new StepEntry((Map<?, ?>) each)).toList()
        : List.of();
  }

  static long number(Map<?, ?> json, String field, long absent) {
    return json.get(field) instanceof Number number ? number.longValue() : absent;
  }

  StepId id() {
    return new StepId(String.valueOf(json.get("name")), (int) number(json, "use", 1));
  }

  boolean is(String kind) {
    return kind.equals(json.get("kind"));
  }

  boolean has(String flag) {
    return Boolean.TRUE.equals(json.get(flag));
  }

  /** Returns the fields of a failure or a note. */
  Map<?, ?> details() {
    return json.get("result") instanceof Map<?, ?> value ? value : Map.of();
  }

  long millis(String field, long absent) {
    return json.get(field) instanceof String time ? Instant.parse(time).toEpochMilli() : absent;
  }
}
