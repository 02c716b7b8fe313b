package io.scheduleddb.api.schema;

import static io.scheduleddb.api.job.RetryPolicy.DEFAULT;
import static io.scheduleddb.api.job.RetryPolicy.MOST_ATTEMPTS;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Supplies the retry fields that a job omits, from [RetryPolicy#DEFAULT].
///
/// `max_attempts` and `max_backoff` would undo other fields if they were constant: 14 attempts
/// can't last a month, or half an hour with short backoffs. They are therefore raised as needed.
/// Retries that hold back other work get shorter backoffs, so that it continues soon after an
/// outage.
///
/// @param maxAttempts the operator's default for a job without its own time limit, or null
/// @param holdsKey whether the job keeps a limited concurrency key between attempts
/// @param fixedDelay the job's `fixed_delay`, or null
public record RetryDefaults(
    @Nullable Integer maxAttempts, boolean holdsKey, @Nullable Duration fixedDelay) {
  /// The default `give_up_after` of a job that holds a key.
  private static final Duration KEY_LIMIT = Duration.ofDays(1);

  /// The outage that the default number of attempts outlasts with any backoffs, if it can.
  private static final Duration SHORTEST_OUTAGE = Duration.ofMinutes(30);

  /// The default `max_backoff` is never below this.
  private static final Duration LOWEST_MAX_BACKOFF = Duration.ofMinutes(5);

  /// The first backoffs are short and jitter can halve the others, so attempts last for a time
  /// limit if their number times `max_backoff` is this multiple of it.
  private static final int BACKOFF_RESERVE = 4;

  /// The fields whose defaults depend on the job.
  private static final List<JobField<?>> DERIVED =
      List.of(JobSchema.GIVE_UP_AFTER, JobSchema.MAX_BACKOFF, JobSchema.MAX_ATTEMPTS);

  /// Returns whether a job keeps a limited concurrency key between attempts.
  ///
  /// @param queue null if the job's queue has no settings
  /// @param hasHoldKey whether the job has `hold_key: true`
  public static boolean holdsKey(@Nullable String key, @Nullable Queue queue, boolean hasHoldKey) {
    return key != null && (queue == null || queue.keepsKeyInBackoff(key, hasHoldKey));
  }

  /// Sets the omitted retry fields of `all`.
  public void complete(JobValues all) {
    if (addsLimitToDefaults(all)) {
      JobSchema.RETRY_ATTEMPTS.forEach(field -> all.set(field, null));
    }
    Duration giveUpAfter = all.get(JobSchema.GIVE_UP_AFTER);
    Duration limit = giveUpAfter != null ? giveUpAfter : all.get(JobSchema.MAX_AGE);
    if (limit == null && maxAttempts != null) {
      all.complete(JobSchema.MAX_ATTEMPTS, maxAttempts::longValue);
    }
    if (limit == null && holdsKey) {
      all.set(JobSchema.GIVE_UP_AFTER, KEY_LIMIT);
    }
    all.complete(JobSchema.INITIAL_BACKOFF, DEFAULT::initialBackoff);
    all.complete(JobSchema.MULTIPLIER, DEFAULT::multiplier);
    all.complete(JobSchema.RETRY_JITTER, DEFAULT::jitter);
    all.complete(JobSchema.UNTIL_NEXT_EXECUTION, DEFAULT::stopsAtNextExecution);
    all.complete(JobSchema.MAX_BACKOFF, () -> maxBackoff(all, limit));
    if (all.get(JobSchema.MAX_ATTEMPTS) == null) {
      all.set(JobSchema.MAX_ATTEMPTS, (long) MOST_ATTEMPTS);
      all.set(JobSchema.MAX_ATTEMPTS, attempts(all.retry(), limit));
    }
  }

  /// @param policy has [RetryPolicy#MOST_ATTEMPTS]
  /// @param limit the job's own time limit, or null
  private static long attempts(RetryPolicy policy, @Nullable Duration limit) {
    // With backoffs below a second, further attempts would only add load.
    if (limit == null
        && policy.backoff(DEFAULT.maxAttempts()).compareTo(DEFAULT.initialBackoff()) < 0) {
      return DEFAULT.maxAttempts();
    }
    // With give_up_after, only the time limits the attempts, so retrying by hand can't use them up.
    // max_age gets no more than it needs, because a redelivery ignores it.
    return policy.giveUpAfter() != null
        ? MOST_ATTEMPTS
        : attemptsToLast(Objects.requireNonNullElse(limit, SHORTEST_OUTAGE), policy);
  }

  /// Returns the values of a job without retry fields.
  public JobValues standard() {
    JobValues all = new JobValues();
    complete(all);
    return all;
  }

  /// Returns whether a client has read a job without retry fields, and set `give_up_after`.
  private boolean addsLimitToDefaults(JobValues all) {
    Duration limit = all.get(JobSchema.GIVE_UP_AFTER);
    if (limit == null || all.get(JobSchema.MAX_ATTEMPTS) == null) {
      return false;
    }
    JobValues standard = standard();
    return !limit.equals(standard.get(JobSchema.GIVE_UP_AFTER))
        && JobSchema.RETRY_ATTEMPTS.stream()
            .allMatch(field -> Objects.equals(all.get(field), standard.get(field)));
  }

  /// @param limit the job's own time limit, or null
  private Duration maxBackoff(JobValues all, @Nullable Duration limit) {
    Duration needed = limit == null ? Duration.ZERO : backoffToLast(limit, MOST_ATTEMPTS);
    Duration longest = max(DEFAULT.maxBackoff(), needed);
    if (holdsKey) {
      long attempts = all.get(JobSchema.MAX_ATTEMPTS, (long) MOST_ATTEMPTS);
      longest = min(longest, backoffToLast(Objects.requireNonNullElse(limit, KEY_LIMIT), attempts));
    }
    if (fixedDelay != null) {
      longest = min(longest, max(fixedDelay, needed));
    }
    Duration lowest = max(LOWEST_MAX_BACKOFF, all.get(JobSchema.INITIAL_BACKOFF, Duration.ZERO));
    return min(max(longest, lowest), RetryPolicy.LONGEST_BACKOFF);
  }

  private static Duration backoffToLast(Duration limit, long attempts) {
    return Duration.ofMinutes(
        limit.multipliedBy(BACKOFF_RESERVE).dividedBy(attempts).toMinutes() + 1);
  }

  /// Returns the attempts that last for `length` under any jitter, and at least the default number.
  private static long attemptsToLast(Duration length, RetryPolicy policy) {
    int attempts = 1;
    for (Duration left = length; left.isPositive() && attempts < MOST_ATTEMPTS; attempts++) {
      left = left.minus(policy.shortestBackoff(attempts));
    }
    return Math.max(attempts, DEFAULT.maxAttempts());
  }

  /// Returns the fields of a stored policy that it would also have if its job had omitted them, so
  /// that a change to the job can derive them again.
  ///
  /// @param maxAttempts the operator's default, or null
  public static List<JobField<?>> derivedFields(JobSpec spec, @Nullable Integer maxAttempts) {
    JobValues stored = new JobValues();
    JobSchema.RETRY_TIMING.forEach(field -> copy(field, spec, stored));
    boolean hasKey = spec.placement().key() != null;
    List<JobField<?>> most = List.of();
    // The settings of the queue may have changed since the job was stored.
    for (boolean holdsKey : List.of(false, hasKey)) {
      RetryDefaults defaults =
          new RetryDefaults(maxAttempts, holdsKey, JobSchema.FIXED_DELAY.of(spec));
      for (int subset = 1; subset < 1 << DERIVED.size(); subset++) {
        int mask = subset;
        List<JobField<?>> omitted =
            DERIVED.stream().filter(field -> (mask >> DERIVED.indexOf(field) & 1) == 1).toList();
        if (omitted.size() > most.size() && defaults.restores(stored, omitted)) {
          most = omitted;
        }
      }
    }
    return most;
  }

  private boolean restores(JobValues stored, List<JobField<?>> omitted) {
    JobValues all = stored.copy();
    omitted.forEach(field -> all.set(field, null));
    complete(all);
    return DERIVED.stream().allMatch(field -> Objects.equals(all.get(field), stored.get(field)));
  }

  private static <T> void copy(JobField<T> field, JobSpec spec, JobValues values) {
    values.set(field, field.of(spec));
  }

  private static Duration min(Duration first, Duration second) {
    return Collections.min(List.of(first, second));
  }

  private static Duration max(Duration first, Duration second) {
    return Collections.max(List.of(first, second));
  }
}
