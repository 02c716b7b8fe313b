package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobSpec;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A pause doesn't protect one-time work that is older than both of its job's maximum ages.
final class PauseExpiry {
  private PauseExpiry() {}

  /// Returns whether this rule explains why an execution was missed at `age`.
  static boolean explains(@Nullable String reason, Duration age, JobSpec spec) {
    return reason != null
        && reason.endsWith("after a pause")
        && !spec.schedule().recurring()
        && Stream.of(spec.policies().misfireMaxAge(), spec.retry().maxAge())
            .allMatch(max -> max != null && age.compareTo(max) >= 0);
  }
}
