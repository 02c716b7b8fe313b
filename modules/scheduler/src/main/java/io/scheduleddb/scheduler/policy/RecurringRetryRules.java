package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// When recurring jobs under a patient policy are tried again ([RetryPolicy#isPatient]): over hours
/// or days, but never so that an occurrence is skipped because of an earlier one that fails.
record RecurringRetryRules(Backoff backoff, FollowingOccurrences followers) {
  /// What is to follow a failure.
  ///
  /// @param at when the next attempt is to start; null: there is none
  /// @param reason why there is none, when it isn't for the number of attempts
  record Next(@Nullable Instant at, @Nullable String reason) {}

  /// What is to follow an attempt, after so many `failures`.
  Next next(JobSpec spec, SlotEntry entry, int failures, Attempt.Result result) {
    Instant now = result.endedAt();
    if (entry.cause().origin().isRepair() || followers.areWaiting(entry, now)) {
      return quickRetry(entry, result);
    }
    Instant following;
    try {
      following = followers.start(entry, now);
    } catch (SearchDeferredException e) {
      // The job hasn't advanced past now yet, so the next occurrence may be due at any moment.
      return quickRetry(entry, result);
    }
    Instant at = backoff.next(spec.retry(), failures, result);
    if (at == null || following == null) {
      return new Next(at, null);
    }
    Instant fitting = before(following, at, spec, result);
    Instant chosen = fitting != null ? fitting : soon(following, failures, spec, result);
    return new Next(chosen, "not tried again, because the next occurrence starts at " + following);
  }

  /// Keeps other occurrences waiting for at most five attempts, whatever their results.
  private Next quickRetry(SlotEntry entry, Attempt.Result result) {
    int made = entry.attempt() - entry.cause().before();
    return new Next(backoff.next(RetryPolicy.DEFAULT, made, result), null);
  }

  /// An attempt at `at`, or earlier, that is over before the next occurrence starts, however long
  /// the receiver takes; null when there is no time for one.
  private @Nullable Instant before(
      Instant following, Instant at, JobSpec spec, Attempt.Result result) {
    Instant now = result.endedAt();
    Instant latest = following.minus(spec.target().timeout());
    if (!at.isAfter(latest)) {
      return at;
    }
    // What a receiver asked for isn't shortened.
    return result.retryAfter() == null && latest.isAfter(now)
        ? backoff.shortened(Duration.between(now, at), now, latest)
        : null;
  }

  /// One of the first five attempts, which needn't be over by then.
  private @Nullable Instant soon(
      Instant following, int failures, JobSpec spec, Attempt.Result result) {
    Instant at = backoff.next(RetryPolicy.DEFAULT, failures, result);
    boolean mayOverlap = spec.policies().overlap() == Overlap.ALLOW;
    return at != null && (mayOverlap || at.isBefore(following)) ? at : null;
  }
}
