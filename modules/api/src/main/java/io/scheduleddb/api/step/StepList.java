package io.scheduleddb.api.step;

import java.util.List;
import java.util.Map;

/// The steps of an execution, in the order of creation.
///
/// @param restarts how often its steps have been discarded
/// @param values the JSON text of each step's value, by name. A completed execution has none
public record StepList(int restarts, List<StoredStep> steps, Map<String, String> values) {
  public static final StepList EMPTY = new StepList(0, List.of(), Map.of());
}
