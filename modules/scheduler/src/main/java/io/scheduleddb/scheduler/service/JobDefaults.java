package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.schema.RetryDefaults;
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

  private void completeRetry(JobValues all) {
    retries(all).complete(all);
    Duration initial = all.get(JobSchema.INITIAL_BACKOFF, Duration.ZERO);
    Duration max = all.get(JobSchema.MAX_BACKOFF, initial);
    if (initial.compareTo(max) > 0) {
      throw JobAdmission.bad(
          "/retry/max_backoff", max + " must be at least initial_backoff " + initial);
    }
  }

  /// Returns the retry defaults of the job with these values.
  RetryDefaults retries(JobValues all) {
    String key = all.get(JobSchema.CONCURRENCY_KEY);
    Queue queue = key == null ? null : queues.apply(all.get(JobSchema.QUEUE, ""));
    boolean holdsKey = RetryDefaults.holdsKey(key, queue, all.get(JobSchema.HOLD_KEY, false));
    return new RetryDefaults(options.maxAttempts(), holdsKey, all.get(JobSchema.FIXED_DELAY));
  }
}
