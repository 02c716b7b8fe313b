package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Supplies the defaults for the delivery settings that a client omits.
///
/// @param options the operator's settings
/// @param queues returns the settings of a queue, or null
record JobDefaults(SchedulerOptions.Defaults options, Function<String, @Nullable Queue> queues) {
  /// The only payload that is accepted for a method without a request body.
  private static final String NULL = "null";

  private static final Duration SHORT_TOTAL = RetryPolicy.SHORT.totalBackoff();
  private static final Duration SHORT_LONGEST =
      RetryPolicy.SHORT.backoff(RetryPolicy.SHORT.maxAttempts() - 1);

  /// Fills in missing values, and rejects values that conflict.
  ///
  /// @param dropsMisfires whether a newer execution makes an overdue one unnecessary
  void complete(boolean dropsMisfires, JobValues all) {
    all.complete(
        JobSchema.MISFIRE_POLICY, () -> dropsMisfires ? Misfire.FIRE_LAST : Misfire.FIRE_ALL);
    completeOverlap(all);
    all.complete(JobSchema.DELIVERY, () -> Guarantee.AT_LEAST_ONCE);
    completeTarget(all);
    completeRetry(all);
  }

  private static void completeOverlap(JobValues all) {
    Overlap requested = all.get(JobSchema.OVERLAP_POLICY);
    all.complete(JobSchema.OVERLAP_POLICY, () -> Overlap.SKIP);
    if (all.get(JobSchema.AFTER) == null || (requested != null && requested != Overlap.SKIP)) {
      // The field has no effect here. It isn't rejected, because clients send it back from
      // responses.
      all.set(JobSchema.TRIGGERED_RUNS, null);
    }
  }

  private void completeTarget(JobValues all) {
    all.complete(JobSchema.WEBHOOK_METHOD, () -> "POST");
    all.complete(JobSchema.WEBHOOK_BODY, () -> Target.Body.ENVELOPE);
    all.complete(JobSchema.TIMEOUT, options::timeout);
    String method = all.get(JobSchema.WEBHOOK_METHOD, "");
    if (method.equals("GET") || method.equals("HEAD")) {
      if (!NULL.equals(all.get(JobSchema.PAYLOAD, NULL))) {
        throw JobAdmission.bad("/payload", "a " + method + " request can't have a payload");
      }
      if (all.get(JobSchema.PAYLOAD_BASE64) != null) {
        throw JobAdmission.bad("/payload_base64", "a " + method + " request can't have a payload");
      }
      all.set(JobSchema.PAYLOAD, null);
    }
  }

  private boolean hasLimitedKey(JobValues all) {
    if (all.get(JobSchema.CONCURRENCY_KEY) == null) {
      return false;
    }
    Queue queue = queues.apply(all.get(JobSchema.QUEUE, ""));
    return queue == null || queue.keepsKeyInBackoff(all.get(JobSchema.HOLD_KEY, false));
  }

  /// Returns whether the only timing fields are limits that the short policy would never reach.
  private static boolean suitsDefaultRetries(JobValues all) {
    for (JobField<?> field : JobSchema.RETRY_TIMING) {
      if (field != JobSchema.MAX_AGE && field != JobSchema.MAX_BACKOFF && all.get(field) != null) {
        return false;
      }
    }
    Duration age = all.get(JobSchema.MAX_AGE);
    Duration backoff = all.get(JobSchema.MAX_BACKOFF);
    // The exact default can't run past the next execution.
    boolean conflicts =
        age == null
            && RetryPolicy.DEFAULT.maxBackoff().equals(backoff)
            && !all.get(JobSchema.UNTIL_NEXT_EXECUTION, true);
    return !conflicts
        && (age == null || age.compareTo(SHORT_TOTAL) > 0)
        && (backoff == null || backoff.compareTo(SHORT_LONGEST) > 0);
  }

  private boolean holdsBackOthers(JobValues all) {
    return hasLimitedKey(all) || all.get(JobSchema.FIXED_DELAY) != null;
  }

  /// Returns `max_age` if it is the only timing field, and otherwise null.
  private static @Nullable Duration ageAlone(JobValues all) {
    Duration age = all.get(JobSchema.MAX_AGE);
    return age != null
            && JobSchema.RETRY_TIMING.stream()
                .allMatch(field -> field == JobSchema.MAX_AGE || all.get(field) == null)
        ? age
        : null;
  }

  /// Returns `spec` with the stored retry policy if release 1.3 derived that from the same fields,
  /// so that repeating a declaration changes nothing.
  JobSpec keepStoredRetry(JobDraft draft, JobSpec spec, @Nullable Job stored) {
    if (stored == null || ageAlone(draft.values()) == null) {
      return spec;
    }
    JobValues all = draft.values().copy();
    completeAttempts(all);
    return all.retry().equals(stored.spec().retry())
        ? spec.copy(it -> it.retry = all.retry())
        : spec;
  }

  private void completeRetry(JobValues all) {
    Duration giveUpAfter = all.get(JobSchema.GIVE_UP_AFTER);
    if (giveUpAfter != null) {
      if (spellsOutDefaults(all)) {
        JobSchema.RETRY_ATTEMPTS.forEach(field -> all.set(field, null));
      }
      // Only the time limits the attempts, so that retrying by hand can't use them up.
      all.complete(JobSchema.MAX_ATTEMPTS, () -> (long) RetryPolicy.MOST_ATTEMPTS);
    }
    Duration limit = giveUpAfter != null ? giveUpAfter : ageAlone(all);
    if (limit == null) {
      completeAttempts(all);
    } else {
      completeLasting(all, limit);
    }
  }

  /// Returns whether the attempts and backoffs are exactly those of a job without `retry`, as they
  /// are if a client has read such a job and added a field.
  private static boolean spellsOutDefaults(JobValues all) {
    return JobSchema.RETRY_ATTEMPTS.stream().allMatch(field -> all.get(field) != null)
        && (all.retry().hasTimingOf(RetryPolicy.DEFAULT)
            || all.retry().hasTimingOf(RetryPolicy.SHORT));
  }

  /// Completes a policy so that its attempts last for `limit`, as far as its fields allow.
  private void completeLasting(JobValues all, Duration limit) {
    // A long backoff would keep the other executions waiting after the outage has ended.
    RetryPolicy standard = holdsBackOthers(all) ? RetryPolicy.SHORT : RetryPolicy.DEFAULT;
    all.complete(JobSchema.UNTIL_NEXT_EXECUTION, () -> true);
    RetryPolicy lasting =
        RetryPolicy.lasting(
            limit, standard.maxBackoff(), all.get(JobSchema.UNTIL_NEXT_EXECUTION, true));
    completeBackoffs(all, lasting);
    all.complete(lasting);
  }

  /// Returns the policy that a draft would get without any retry fields.
  RetryPolicy standardRetry(JobDraft draft) {
    JobValues all = draft.values().copy();
    JobSchema.RETRY_TIMING.forEach(field -> all.set(field, null));
    all.set(JobSchema.UNTIL_NEXT_EXECUTION, null);
    completeAttempts(all);
    return all.retry();
  }

  /// Completes a policy with a fixed number of attempts. A job without retry settings retries long
  /// enough to outlast an outage of the receiver. A job with a limited concurrency key or a fixed
  /// delay gets the short policy, because long retries would block the following executions for
  /// days.
  private void completeAttempts(JobValues all) {
    Integer attempts = options.maxAttempts();
    boolean longRetries = attempts == null && !holdsBackOthers(all);
    if (longRetries && suitsDefaultRetries(all)) {
      all.complete(RetryPolicy.DEFAULT);
      all.complete(JobSchema.UNTIL_NEXT_EXECUTION, () -> true);
      return;
    }
    completeBackoffs(all, RetryPolicy.SHORT);
    if (attempts != null) {
      all.complete(JobSchema.MAX_ATTEMPTS, () -> (long) attempts);
    }
    all.complete(RetryPolicy.SHORT);
  }

  /// Completes `max_backoff`, which must not be below `initial_backoff`.
  private static void completeBackoffs(JobValues all, RetryPolicy standard) {
    Duration initial = all.get(JobSchema.INITIAL_BACKOFF, standard.initialBackoff());
    all.complete(
        JobSchema.MAX_BACKOFF,
        () -> initial.compareTo(standard.maxBackoff()) > 0 ? initial : standard.maxBackoff());
    Duration max = all.get(JobSchema.MAX_BACKOFF, initial);
    if (initial.compareTo(max) > 0) {
      throw JobAdmission.bad(
          "/retry/max_backoff", max + " must be at least initial_backoff " + initial);
    }
  }
}
