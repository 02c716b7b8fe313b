package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildGroup;
import org.jspecify.annotations.Nullable;

/// A parent's record of one child. It outlasts the child's job.
///
/// @param outcome the child's current outcome, or null while it is open
/// @param resolvedOutcome its outcome when the group resolved in `round`
/// @param round the [ChildGroup#round] after whose end the outcome last changed, or -1
/// @param position in the order of creation, from 1; 0 in a group that release 1.2 has begun
public record ChildRecord(
    JobId id,
    @Nullable Outcome outcome,
    @Nullable Outcome resolvedOutcome,
    int round,
    int position) {
  public static ChildRecord open(JobId id, int position) {
    return new ChildRecord(id, null, null, -1, position);
  }

  /// Returns the outcome that the parent sees, which doesn't change once the group has resolved.
  public @Nullable Outcome seenIn(ChildGroup group) {
    return round == group.round() ? resolvedOutcome : outcome;
  }

  public ChildRecord changed(@Nullable Outcome next, ChildGroup group) {
    return group.resolved() == null
        ? new ChildRecord(id, next, null, -1, position)
        : new ChildRecord(id, next, seenIn(group), group.round(), position);
  }
}
