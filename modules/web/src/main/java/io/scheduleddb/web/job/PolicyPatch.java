package io.scheduleddb.web.job;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.web.json.MergePatch;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Handles the policies whose defaults depend on other fields. A job's representation shows them
/// resolved, so a patch would otherwise take them for the user's choice.
public final class PolicyPatch {
  /// The fields that give a job the short retry policy by default.
  private static final List<String> SHORTEN_RETRIES = List.of("concurrency_key", "fixed_delay");

  private PolicyPatch() {}

  /// Removes the defaults from `job` that `patch` may change.
  static void removeDefaults(Map<String, Object> job, Map<String, Object> patch, JobSpec spec) {
    if (patch.containsKey("overlap_policy")) {
      job.remove("triggered_runs");
    }
    if (spec.policies().queuesTriggeredRuns()) {
      job.remove("overlap_policy");
    }
    if (shortensRetries(patch, spec) && job.get(JobSchema.RETRIES) instanceof Map<?, ?> retry) {
      JobSchema.RETRY_TIMING.forEach(field -> retry.remove(field.name()));
    }
  }

  /// Returns `draft` with the rule of the default retry policy that its values no longer imply
  /// after `patch`.
  public static JobDraft keepRetryRule(JobDraft draft, String patch, JobSpec before) {
    if (!before.retry().isDefault() || draft.get(JobSchema.UNTIL_NEXT_EXECUTION) != null) {
      return draft;
    }
    Map<String, Object> changes = MergePatch.read(patch);
    return changes.get(JobSchema.RETRIES) instanceof Map<?, ?> && !shortensRetries(changes, before)
        ? draft.with(JobSchema.UNTIL_NEXT_EXECUTION, true)
        : draft;
  }

  /// Returns whether a draft spells out the default retry policy with one field changed, as it does
  /// if a client has read the job and edited that field.
  public static boolean editsDefaultRetry(JobDraft draft) {
    JobValues defaults = new JobValues();
    defaults.complete(RetryPolicy.DEFAULT);
    return draft.get(JobSchema.UNTIL_NEXT_EXECUTION) == null
        && JobSchema.RETRY_TIMING.stream()
                .filter(field -> !Objects.equals(draft.get(field), defaults.get(field)))
                .count()
            == 1;
  }

  private static boolean shortensRetries(Map<String, Object> patch, JobSpec spec) {
    return spec.retry().isDefault()
        && JobSchema.CONCURRENCY_KEY.of(spec) == null
        && JobSchema.FIXED_DELAY.of(spec) == null
        && SHORTEN_RETRIES.stream().anyMatch(name -> SchedulePatch.isSet(patch, name));
  }
}
