package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore.KeyUse;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Requests with an idempotency key: one that comes again is answered again, not done again.
///
/// A command that isn't idempotent by nature carries its key, asks [#answeredBefore] first, and
/// [#note]s what it did.
final class IdempotencyTransitions {
  private IdempotencyTransitions() {}

  /// The reply to a request that was made before, or can't be met because of one: `again` makes it
  /// from the job and what was noted. Null for a new request, and for one without a key.
  static @Nullable Reply answeredBefore(
      @Nullable IdempotencyKey key, ApplyContext context, BiFunction<Job, KeyUse, Reply> again) {
    return key == null ? null : answeredBefore(key.value(), key.fingerprint(), context, again);
  }

  static @Nullable Reply answeredBefore(
      String key,
      @Nullable String fingerprint,
      ApplyContext context,
      BiFunction<Job, KeyUse, Reply> again) {
    KeyUse use = context.writer().idempotencyKey(key);
    if (use == null) {
      return null;
    }
    if (!Objects.equals(use.fingerprint(), fingerprint)) {
      return reused(key);
    }
    Job job = context.writer().job(use.job());
    return job == null
        ? refused(
            Problem.Kind.CONFLICT,
            "the job of the request with this Idempotency-Key was deleted, or has completed and was purged")
        : again.apply(job, use);
  }

  /// Notes what a request with this key did.
  ///
  /// @param due the occurrence that it was about; null for the job as a whole
  static void note(
      @Nullable IdempotencyKey key, Job job, @Nullable Instant due, ApplyContext context) {
    if (key != null) {
      put(key.value(), new KeyUse(job.number(), due, key.fingerprint()), context);
    }
  }

  static void put(String key, KeyUse use, ApplyContext context) {
    context.writer().putIdempotencyKey(key, use, context.now());
  }

  /// Lets a key stand for a request that consists of parts, each with a key of its own.
  static Reply use(IdempotencyKey key, ApplyContext context) {
    Reply.Refused objection = objection(key, context);
    if (objection != null) {
      return objection;
    }
    if (context.writer().idempotencyKey(key.value()) == null) {
      put(key.value(), new KeyUse(0, key.fingerprint()), context);
    }
    return new Reply.Done(0);
  }

  /// The refusal of a key that stands for another request; null when it may be used.
  static Reply.@Nullable Refused objection(IdempotencyKey key, ApplyContext context) {
    KeyUse use = context.writer().idempotencyKey(key.value());
    return use == null || key.fingerprint().equals(use.fingerprint()) ? null : reused(key.value());
  }

  private static Reply.Refused reused(String key) {
    // Before the client's own, and a quote, stands its namespace.
    String own = key.substring(key.lastIndexOf('"') + 1);
    return refused(
        Problem.Kind.KEY_REUSED, "Idempotency-Key \"" + own + "\" came with other content before");
  }

  private static Reply.Refused refused(Problem.Kind kind, String detail) {
    return new Reply.Refused(Problem.of(kind, detail));
  }
}
