package io.scheduleddb.api.delivery;

import org.jspecify.annotations.Nullable;

/// Where to look for the cause of an attempt's result.
///
/// @param traceId null unless the attempt's trace was sampled
/// @param failedStep the name of the step that threw, on one line, or null. For a successful
///   attempt, it is a step that failed an earlier one and wasn't reached again
public record AttemptDiagnostics(@Nullable String traceId, @Nullable String failedStep) {
  public static final AttemptDiagnostics NONE = new AttemptDiagnostics(null, null);
}
