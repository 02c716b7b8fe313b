package io.scheduleddb.api.store;

import io.scheduleddb.api.step.StepOperation;
import org.jspecify.annotations.Nullable;

/// The pending [StepOperation]s, such as the cancellation of an execution's children. The steps and
/// the records of children are in the [NoteStore].
public interface StepOperationStore {
  /// Stores an operation, replacing the one with the same key.
  void put(StepOperation operation);

  void remove(StepOperation.Key key);

  /// Returns the lowest number above `after` of a job whose [ParentLink#LABEL] is `parent`, or
  /// null.
  @Nullable Long nextChild(String parent, long after);
}
