package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;

/// No call starts before its due time, by the calling node's clock. No retry starts before its
/// backoff has elapsed.
final class NeverEarly extends Promise {
  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  @Override
  void started(SeenCall call, JobHistory history) {
    check(!call.clock().isBefore(call.due()), "a call started before its due time", call);
    Instant retryAt =
        call.attempt() == 1 ? history.startOf(call.due()) : history.attempts().retryAt(call.due());
    check(
        !call.clock().isBefore(retryAt),
        "a call started before its jitter or backoff had elapsed",
        retryAt,
        call);
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Instant clocks = call.now().plusMillis(SimulationSettings.CLOCK_OFF_MS);
    check(!clocks.isBefore(call.due()), "a call arrived early, even allowing for clock skew", call);
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && record.verdict() instanceof ExecutionCommand.Verdict.Retry(Instant at)
        && record.attempt().result().errorType() != ErrorType.CANCELLED) {
      Duration delay = delay(record, history);
      Instant earliest = record.attempt().result().endedAt().plus(delay);
      check(!at.isBefore(earliest), "the backoff is too short", delay, record);
    }
  }

  private static Duration delay(ExecutionCommand.RecordAttempt record, JobHistory history) {
    RetryPolicy policy = history.specOf(record.attempt()).retry();
    Duration delay = policy.initialBackoff();
    for (int i = 1; i < history.attempts().failures(record); i++) {
      delay = Duration.ofMillis((long) (delay.toMillis() * policy.multiplier()));
    }
    // A backoff is shortened to fit before a deadline or the next execution.
    boolean mayBeShortened =
        (policy.stopsAtNextExecution() && history.recurring())
            || (policy.hasDefaultBackoffs() && policy.maxAge() != null);
    Duration capped = shorter(delay, policy.maxBackoff());
    Duration backoff = mayBeShortened ? Duration.ZERO : capped.dividedBy(policy.jitter() ? 2 : 1);
    Duration retryAfter = record.attempt().result().retryAfter();
    Duration requested = retryAfter == null ? Duration.ZERO : shorter(retryAfter, MAX_RETRY_AFTER);
    return backoff.compareTo(requested) > 0 ? backoff : requested;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
