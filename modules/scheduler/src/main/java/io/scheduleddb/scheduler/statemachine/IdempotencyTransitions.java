package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Handles idempotency keys: a repeated request gets the same reply and isn't applied again.
///
/// A command that isn't naturally idempotent carries its key. Its transition first calls
/// [#repeatedRequestReply], and finally calls [#note] to record what it did.
final class IdempotencyTransitions {
  private IdempotencyTransitions() {}

  /// Returns the reply to a repeated request, or a refusal if the key can't be used. `again` builds
  /// the reply from the job and the key's recorded use. Returns null if the key is new or null.
  static @Nullable Reply repeatedRequestReply(
      @Nullable IdempotencyKey key, ReadContext context, BiFunction<Job, KeyUse, Reply> again) {
    return key == null
        ? null
        : repeatedRequestReply(key.value(), key.fingerprint(), context, again);
  }

  static @Nullable Reply repeatedRequestReply(
      String key,
      @Nullable String fingerprint,
      ReadContext context,
      BiFunction<Job, KeyUse, Reply> again) {
    KeyUse use = context.store().idempotencyKey(key);
    if (use == null) {
      return null;
    }
    if (!Objects.equals(use.fingerprint(), fingerprint)) {
      return reused(key);
    }
    Job job = context.store().job(use.job());
    return job == null
        ? Refusals.refused(
            Problem.Code.JOB_DELETED,
            "the job of the request with this Idempotency-Key was deleted, or has completed and was purged")
        : again.apply(job, use);
  }

  /// Returns whether a request with this key has been applied, so that another one stores nothing.
  static boolean isUsed(@Nullable IdempotencyKey key, ApplyContext context) {
    return key != null && context.writer().idempotencyKey(key.value()) != null;
  }

  /// Records what the request with this key did.
  ///
  /// @param due the affected execution, or null for the job as a whole
  static void note(
      @Nullable IdempotencyKey key, Job job, @Nullable Instant due, ApplyContext context) {
    if (key != null) {
      put(key.value(), new KeyUse(job.number(), due, key.fingerprint()), context);
    }
  }

  /// Stores a key. A short-lived one is backdated, so that one cutoff purges all keys.
  static void put(String key, KeyUse use, ApplyContext context) {
    Instant usedAt =
        RequestRecords.areBounded(context)
            ? context.now().plus(IdempotencyKey.lifetime(key)).minus(IdempotencyKey.RETENTION)
            : context.now();
    context.writer().putIdempotencyKey(key, use, usedAt);
    RequestRecords.charge(
        IdempotencyKey.namespace(key), RecordUsageStore.Kind.IDEMPOTENCY_KEY, key, usedAt, context);
  }

  /// Reserves the key of a request that is split into several commands, each of which has its own
  /// key.
  static Reply use(IdempotencyKey key, ApplyContext context) {
    Reply.Refused rejectionReason = rejectionReason(key, context);
    if (rejectionReason != null) {
      return rejectionReason;
    }
    if (context.writer().idempotencyKey(key.value()) == null) {
      put(key.value(), new KeyUse(0, key.fingerprint()), context);
    }
    return new Reply.Done();
  }

  /// Returns a refusal if the key was used for a different request, or null.
  static Reply.@Nullable Refused rejectionReason(IdempotencyKey key, ReadContext context) {
    KeyUse use = context.store().idempotencyKey(key.value());
    return use == null || key.fingerprint().equals(use.fingerprint()) ? null : reused(key.value());
  }

  private static Reply.Refused reused(String key) {
    String own = IdempotencyKey.local(key);
    return new Reply.Refused(
        Problem.of(
            Problem.Kind.KEY_REUSED,
            "Idempotency-Key \"" + own + "\" was already used for a different request"));
  }
}
