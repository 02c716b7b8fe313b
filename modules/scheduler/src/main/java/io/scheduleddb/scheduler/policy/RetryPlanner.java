package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Plans the next attempt of an execution. It reads nothing, so [RetryRules] can schedule attempts
/// with it, and [RetrySummary] can predict them.
///
/// Retries end at the first of three limits: `max_attempts`, the deadline and the next execution.
///
/// @param deadline null if no time limit applies
record RetryPlanner(JobSpec spec, @Nullable RetryDeadline deadline, Backoff backoff) {

  /// How long before its deadline an execution's last retry is due, so that it starts in time.
  private static final Duration LAST_RETRY_MARGIN = Duration.ofSeconds(1);

  /// The margin is at most this fraction of a short time limit.
  private static final int MARGIN_DIVISOR = 10;

  /// The execution for which the retries must make way.
  sealed interface Successor {
    record None() implements Successor {}

    /// It is waiting already, or may be due at any moment.
    ///
    /// @param attempts all attempts so far, even throttled ones, which bounds its wait
    record Waiting(int attempts) implements Successor {}

    /// @param interval the time between the two executions
    record At(Instant start, Duration interval) implements Successor {}
  }

  /// The decision after a failed attempt.
  sealed interface Next {
    record Retry(Instant at) implements Next {}

    /// @param reason null if the policy's own limits need no explanation
    record Stop(@Nullable String reason) implements Next {}
  }

  /// Returns the decision after an attempt, given the number of `failures` so far.
  Next next(int failures, Attempt.Result result, Successor successor) {
    return switch (successor) {
      case Successor.None _ ->
          inTime(backoff.next(spec.retry(), failures, result), failures, result);
      case Successor.Waiting(int attempts) when attempts >= RetryPolicy.QUICK_ATTEMPTS ->
          new Next.Stop(null);
      case Successor.Waiting _ ->
          inTime(backoff.next(spec.retry().shortened(), failures, result), failures, result);
      case Successor.At following -> before(following, failures, result);
    };
  }

  /// Returns the time to which a backoff is shortened if it would exceed the deadline. The default
  /// backoffs triple, so giving up instead could leave most of the time unused. Returns null if
  /// there is no deadline, or only a `max_age` for backoffs that the user chose.
  @Nullable Instant lastRetry() {
    RetryPolicy policy = spec.retry();
    return deadline != null
            && (!deadline.isMaxAge() || policy.giveUpAfter() != null || policy.hasDefaultBackoffs())
        ? deadline.at().minus(margin())
        : null;
  }

  private Duration margin() {
    Duration length = Objects.requireNonNull(deadline).length();
    return Collections.min(
        List.of(LAST_RETRY_MARGIN, Duration.ofMillis(length.toMillis() / MARGIN_DIVISOR)));
  }

  /// @param at null if the attempts are used up
  private Next inTime(@Nullable Instant at, int failures, Attempt.Result result) {
    if (at == null) {
      return new Next.Stop(null);
    }
    Instant last = lastRetry();
    if (deadline == null || (last == null ? !at.isAfter(deadline.at()) : at.isBefore(last))) {
      return new Next.Retry(at);
    }
    Duration requested = Objects.requireNonNullElse(result.retryAfter(), Duration.ZERO);
    // Without the margin, a node whose clock is slightly behind would repeat the last retry.
    Instant earliest = result.endedAt().plus(requested).plus(margin());
    return last != null && earliest.isBefore(last)
        ? new Next.Retry(last)
        : new Next.Stop(pastDeadline(deadline, failures, result));
  }

  /// Explains an end at the deadline, unless the execution has had the retries that users expect.
  private static @Nullable String pastDeadline(
      RetryDeadline deadline, int failures, Attempt.Result result) {
    boolean wasLate = failures <= 1 && !result.endedAt().isBefore(deadline.at());
    if (result.retryAfter() != null && !wasLate) {
      return "not retried, because the requested delay ends after " + deadline.field();
    }
    return deadline.isMaxAge() && failures <= 1
        ? "not retried, because retry.max_age counts from the scheduled time; to count from the first failure, set retry.give_up_after instead"
        : null;
  }

  private Next before(Successor.At following, int failures, Attempt.Result result) {
    Instant at = backoff.next(spec.retry(), failures, result);
    boolean expiresFirst = deadline != null && deadline.at().isBefore(following.start);
    if (at == null || (expiresFirst && lastRetry() != null)) {
      return inTime(at, failures, result);
    }
    Instant fitting = notAfter(following.start.minus(reserve(following)), at, result);
    // Backoffs that the user chose keep their attempts, even if one could outlast the time that is
    // left.
    boolean keeps = !spec.retry().hasDefaultBackoffs() && at.isBefore(following.start);
    Instant chosen =
        fitting != null ? fitting : keeps ? at : soon(following.start, failures, result);
    return chosen != null
        ? inTime(chosen, failures, result)
        : new Next.Stop(
            "not retried, because the %snext execution starts at %s"
                .formatted(spec.schedule().recurring() ? "" : "parent's ", following.start));
  }

  /// Returns the time that the last attempt gets before the next execution starts. The default
  /// `work_timeout` is no estimate of a job's duration, so it takes at most half of the interval.
  private Duration reserve(Successor.At following) {
    LeaseTerms lease = spec.target().lease();
    Duration limit = spec.target().attemptLimit();
    return lease != null
            && lease.workTimeout().equals(LeaseTerms.DEFAULT_WORK_TIMEOUT)
            && spec.retry().hasDefaultBackoffs()
        ? Collections.min(
            List.of(limit, Duration.ofMillis(Math.max(0, following.interval.toMillis() / 2))))
        : limit;
  }

  /// Returns `at` or an earlier time that isn't after `latest`, or null if there is none.
  private @Nullable Instant notAfter(Instant latest, Instant at, Attempt.Result result) {
    Instant now = result.endedAt();
    if (!at.isAfter(latest)) {
      return at;
    }
    // A delay that the receiver requested is never shortened.
    return result.retryAfter() == null && latest.isAfter(now)
        ? backoff.shortened(spec.retry(), Duration.between(now, at), now, latest)
        : null;
  }

  /// Returns the time of the next attempt if it is one of the first five, or null otherwise. Such
  /// an attempt must start before `following` unless overlap is allowed, but it may still be
  /// running then.
  private @Nullable Instant soon(Instant following, int failures, Attempt.Result result) {
    Instant at = backoff.next(spec.retry().shortened(), failures, result);
    // A group or a run can outlast many periods, so a child or a dependent job that fails just
    // before one ends keeps these attempts.
    boolean mayOverlap =
        spec.schedule().recurring() && !(spec.schedule() instanceof Schedule.After)
            ? spec.policies().overlap() == Overlap.ALLOW
            : result.retryAfter() == null;
    return at != null && (mayOverlap || at.isBefore(following)) ? at : null;
  }
}
