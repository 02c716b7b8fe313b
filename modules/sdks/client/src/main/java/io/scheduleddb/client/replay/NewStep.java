package io.scheduleddb.client.replay;

import org.jspecify.annotations.Nullable;

/** A step to store. */
record NewStep(StepId id, boolean isFailure, @Nullable Object value) {
  NewStep(StepId id, @Nullable Object value) {
    this(id, false, value);
  }
}
