package io.scheduleddb.api.delivery;

import org.jspecify.annotations.Nullable;

/// How a finished execution is repeated.
///
/// @param reason the user's reason, or null
/// @param resume whether it continues from its last checkpoint instead of starting over
/// @param includesDependents whether the jobs that depend on it run again too
public record RedeliveryOptions(
    @Nullable String reason, boolean resume, boolean includesDependents, Steps steps) {
  /// What happens to the execution's steps.
  public enum Steps {
    /// They are kept, unless it has completed.
    KEEP,
    /// They are discarded.
    RESTART,
    /// They are kept, and the unsuccessful children of its last incomplete group run again.
    REDELIVER_CHILDREN
  }

  public RedeliveryOptions(@Nullable String reason, boolean resume, boolean includesDependents) {
    this(reason, resume, includesDependents, Steps.KEEP);
  }

  /// Returns the default options.
  public static RedeliveryOptions because(@Nullable String reason) {
    return new RedeliveryOptions(reason, false, false);
  }
}
