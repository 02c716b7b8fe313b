package io.scheduleddb.web.job;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.web.json.MergePatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Handles the policies whose defaults depend on other fields. A job's representation shows them
/// resolved, so a patch would otherwise take them for the user's choice.
public final class PolicyPatch {
  /// The fields that give a job the short retry policy by default.
  private static final List<String> SHORTEN_RETRIES = List.of("concurrency_key", "fixed_delay");

  private static final String GIVE_UP_AFTER = JobSchema.GIVE_UP_AFTER.name();
  private static final String UNTIL_NEXT = JobSchema.UNTIL_NEXT_EXECUTION.name();

  private PolicyPatch() {}

  /// Removes the defaults from `job` that `patch` may change.
  static void removeDefaults(Map<String, Object> job, Map<String, Object> patch, JobSpec spec) {
    if (spec.policies().queuesTriggeredRuns()) {
      job.remove("overlap_policy");
    }
    if (shortensRetries(patch, spec) && job.get(JobSchema.RETRIES) instanceof Map<?, ?> retry) {
      JobSchema.RETRY_TIMING.forEach(field -> retry.remove(field.name()));
    }
    if (patch.get(JobSchema.RETRIES) instanceof Map<?, ?> changes
        && changes.containsKey(GIVE_UP_AFTER)
        && job.get(JobSchema.RETRIES) instanceof Map<?, ?> retry) {
      impliedFields(isValue(changes.get(GIVE_UP_AFTER)), spec.retry()).forEach(retry::remove);
    }
    if (patch.get(JobSchema.RETRIES) instanceof Map<?, ?> changes
        && changesOnlyLimits(changes, spec.retry())
        && hasDefaultAttempts(spec)
        && job.get(JobSchema.RETRIES) instanceof Map<?, ?> stored) {
      Map<Object, Object> retry = new LinkedHashMap<>(stored);
      attemptFields().forEach(retry::remove);
      boolean keepsLimit =
          limitFields()
              .map(name -> changes.containsKey(name) ? changes.get(name) : stored.get(name))
              .anyMatch(PolicyPatch::isValue);
      if (!keepsLimit) {
        retry.remove(UNTIL_NEXT);
      } else if (spec.retry().isLasting()) {
        retry.putIfAbsent(UNTIL_NEXT, "false");
      }
      job.put(JobSchema.RETRIES, retry);
    }
  }

  /// Returns the fields whose stored values follow from having `give_up_after`, or from lacking it,
  /// if a patch changes that.
  private static Stream<String> impliedFields(boolean isSet, RetryPolicy before) {
    String attempts = JobSchema.MAX_ATTEMPTS.name();
    if (before.giveUpAfter() == null) {
      return attemptFields()
          .filter(
              name -> isSet && !name.equals(attempts) && before.hasBackoffsOf(RetryPolicy.SHORT));
    }
    return !isSet && before.maxAttempts() == RetryPolicy.MOST_ATTEMPTS
        ? Stream.of(attempts)
        : Stream.empty();
  }

  /// Returns whether a patch changes how long a job keeps trying, but not its attempts or backoffs.
  private static boolean changesOnlyLimits(Map<?, ?> changes, RetryPolicy before) {
    return attemptFields().noneMatch(changes::containsKey)
        && (limitFields().map(changes::get).anyMatch(PolicyPatch::isValue)
            || (before.isLasting()
                && (limitFields().anyMatch(changes::containsKey)
                    || changes.containsKey(UNTIL_NEXT))));
  }

  private static boolean isValue(@Nullable Object json) {
    return json != null && !JobPatch.JSON_NULL.equals(json);
  }

  private static Stream<String> attemptFields() {
    return JobSchema.RETRY_ATTEMPTS.stream().map(JobField::name);
  }

  private static Stream<String> limitFields() {
    return JobSchema.RETRY_LIMITS.stream().map(JobField::name);
  }

  private static boolean hasDefaultAttempts(JobSpec spec) {
    RetryPolicy policy = spec.retry();
    return policy.isLasting()
        || (policy.hasTimingOf(RetryPolicy.DEFAULT) && policy.stopsAtNextExecution())
        || (policy.hasTimingOf(RetryPolicy.SHORT) && hasShortDefault(spec));
  }

  private static boolean hasShortDefault(JobSpec spec) {
    return JobSchema.CONCURRENCY_KEY.of(spec) != null || JobSchema.FIXED_DELAY.of(spec) != null;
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
        && !hasShortDefault(spec)
        && SHORTEN_RETRIES.stream().anyMatch(name -> SchedulePatch.isSet(patch, name));
  }
}
