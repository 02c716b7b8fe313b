package io.scheduleddb.api.step;

import io.scheduleddb.api.job.Outcome;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The number of children in a group, and how many of them have each outcome.
public record ChildCounts(int total, Map<Outcome, Integer> outcomes) {
  public static final ChildCounts NONE = new ChildCounts(0, Map.of());

  public int of(Outcome outcome) {
    return outcomes.getOrDefault(outcome, 0);
  }

  public int open() {
    return total - outcomes.values().stream().mapToInt(Integer::intValue).sum();
  }

  public int unsuccessful() {
    return total - open() - of(Outcome.COMPLETED);
  }

  public boolean isComplete() {
    return of(Outcome.COMPLETED) == total;
  }

  /// Returns the counts with more open children.
  public ChildCounts plus(int children) {
    return new ChildCounts(total + children, outcomes);
  }

  /// Returns the counts after one child's outcome has changed. Null means open.
  public ChildCounts moved(@Nullable Outcome from, @Nullable Outcome to) {
    Map<Outcome, Integer> changed = new EnumMap<>(Outcome.class);
    for (Outcome each : Outcome.values()) {
      changed.put(each, of(each) + (each == to ? 1 : 0) - (each == from ? 1 : 0));
    }
    return new ChildCounts(total, changed);
  }
}
