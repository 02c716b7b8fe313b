package io.scheduleddb.web.job;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import java.util.List;
import java.util.Map;

/// Handles the policies whose defaults depend on other fields. A job's representation shows them
/// resolved, so a patch would otherwise take them for the user's choice.
final class PolicyPatch {
  /// The fields on which the retry defaults depend.
  private static final List<String> DECIDE_RETRIES =
      List.of(JobSchema.RETRIES, "concurrency_key", "hold_key", "queue", "fixed_delay");

  private PolicyPatch() {}

  /// Removes the defaults from `job` that `patch` may change. A schedule that it replaces has
  /// already been removed.
  static void removeDefaults(
      Map<String, Object> job, Map<String, Object> patch, JobSpec spec, List<JobField<?>> derived) {
    if (spec.policies().queuesTriggeredRuns()) {
      job.remove("overlap_policy");
    }
    boolean decidesRetries =
        DECIDE_RETRIES.stream().anyMatch(patch::containsKey)
            || (job.get("fixed_delay") == null && JobSchema.FIXED_DELAY.of(spec) != null);
    if (decidesRetries && job.get(JobSchema.RETRIES) instanceof Map<?, ?> retry) {
      derived.forEach(field -> retry.remove(field.name()));
    }
  }
}
