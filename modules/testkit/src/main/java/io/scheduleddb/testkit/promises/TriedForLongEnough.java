package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Attempt.Result;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Command.Verdict;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// An occurrence fails permanently only when its retry policy ends: by the number of attempts, by
/// age, or by a non-retryable result. Under the default policy, it ends earlier only if the next
/// occurrence is near, and its retries never block that occurrence.
final class TriedForLongEnough extends Promise {
  /// The number of initial attempts that are made in quick succession.
  private static final int QUICK = 5;

  /// The maximum backoff between the [#QUICK] attempts, unless `Retry-After` is longer.
  private static final Duration LONGEST_QUICK = Duration.ofSeconds(8);

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    // After a replacement, a late record may still follow the previous policy.
    if (logged.command() instanceof Command.RecordAttempt record
        && logged.reply() instanceof Reply.Done
        && !history.requests().replaced()) {
      switch (record.verdict()) {
        case Verdict.Final(Outcome outcome, _)
            when outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT ->
            check(mayEnd(record, history), "given up early", record, history);
        case Verdict.Final _ -> {}
        case Verdict.Retry(Instant at) ->
            check(!isInTheWay(at, logged.time(), record, history), "in the way", record, history);
      }
    }
  }

  private static boolean mayEnd(Command.RecordAttempt record, JobHistory history) {
    Result result = record.attempt().result();
    RetryPolicy policy = history.spec().retry();
    boolean isFinal =
        !policy.on().includes(Objects.requireNonNull(result.errorType()), result.httpStatus())
            || history.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
    int failures = history.attempts().failures(record);
    int made = record.attempt().number() - record.entry().cause().before();
    boolean hurries = policy.isPatient() && history.recurring();
    return isFinal
        || failures >= policy.maxAttempts()
        || policy.maxAttempts() == 1
        || policy.maxAge() != null
        || (hurries && (made >= QUICK || isNear(result, history)));
  }

  private static boolean isNear(Result result, JobHistory history) {
    Duration asked = result.retryAfter();
    Duration pause = asked == null || asked.compareTo(LONGEST_QUICK) < 0 ? LONGEST_QUICK : asked;
    Instant next = history.dues().after(result.endedAt().minus(history.share()));
    return next != null && !next.plus(history.share()).isAfter(result.endedAt().plus(pause));
  }

  /// Returns whether the next occurrence, which isn't deferred yet, would become due before the
  /// retry. If another node made the call, it may have become due before the leader `heard` the
  /// result.
  private static boolean isInTheWay(
      Instant at, Instant heard, Command.RecordAttempt record, JobHistory history) {
    Instant due = history.nextAfter(record.entry().due());
    if (due == null) {
      return false;
    }
    Instant next = due.plus(history.share());
    return history.spec().retry().isPatient()
        && history.recurring()
        && !history.requests().disturbed()
        && history.spec().bounds().maxOccurrences() == 0
        && history.spec().policies().overlap() != Overlap.ALLOW
        && !history.deviations().isDeferred(due)
        && next.isAfter(heard)
        && next.isAfter(record.attempt().result().endedAt())
        && !at.isBefore(next);
  }
}
