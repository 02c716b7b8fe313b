package io.scheduleddb.api.step;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The steps of an execution, in the order of creation.
///
/// @param restarts how often its steps have been discarded
/// @param values the JSON text of the value of each step and event, by name. A completed execution
///   has none
/// @param failures the first unsuccessful children of each group that has any, without results
/// @param lastOrder the highest [StoredStep#order] so far. Only a lease has it, once all nodes
///   support concurrent waits
/// @param replay only a lease has it, once all nodes support marks
public record StepList(
    int restarts,
    List<StoredStep> steps,
    Map<String, String> values,
    Map<String, List<ChildResult>> failures,
    @Nullable Integer lastOrder,
    @Nullable Replay replay) {
  public static final StepList EMPTY = new StepList(0, List.of(), Map.of(), Map.of());

  /// What a worker needs to check that a pass takes the path of the earlier ones.
  ///
  /// @param failedStep the first step that has failed an attempt and hasn't been stored since
  public record Replay(List<String> marks, @Nullable String failedStep) {}

  /// Creates a list that isn't part of a lease.
  public StepList(
      int restarts,
      List<StoredStep> steps,
      Map<String, String> values,
      Map<String, List<ChildResult>> failures) {
    this(restarts, steps, values, failures, null, null);
  }

  public StepList forLease(int lastOrder, @Nullable Replay replay) {
    return new StepList(restarts, steps, values, failures, lastOrder, replay);
  }
}
