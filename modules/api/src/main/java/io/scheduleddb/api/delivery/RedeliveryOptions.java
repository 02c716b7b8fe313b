package io.scheduleddb.api.delivery;

import org.jspecify.annotations.Nullable;

/// How a finished execution is repeated.
///
/// @param reason the user's reason, or null
/// @param resume whether it continues from its last checkpoint instead of starting over
/// @param includesDependents whether the jobs that depend on it run again too
public record RedeliveryOptions(
    @Nullable String reason, boolean resume, boolean includesDependents) {
  /// Returns the default options.
  public static RedeliveryOptions because(@Nullable String reason) {
    return new RedeliveryOptions(reason, false, false);
  }
}
