package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;

/// No call starts before its due time, by the calling node's clock. No retry starts before its
/// backoff has elapsed, unless the job was replaced and may have another retry policy.
final class NeverEarly extends Promise {
  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

  @Override
  void started(SeenCall call, JobHistory history) {
    check(!call.clock().isBefore(call.due()), "early", call);
    Instant retryAt =
        call.attempt() == 1 ? history.startOf(call.due()) : history.attempts().retryAt(call.due());
    check(!call.clock().isBefore(retryAt), "before the pause is over", retryAt, call);
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Instant clocks = call.now().plusMillis(SimulationSettings.CLOCK_OFF_MS);
    check(!clocks.isBefore(call.due()), "early by any clock", call);
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof Command.RecordAttempt record
        && record.verdict() instanceof Command.Verdict.Retry(Instant at)
        && record.attempt().result().errorType() != ErrorType.CANCELLED
        && !history.requests().replaced()) {
      Duration pause = pause(record, history);
      Instant earliest = record.attempt().result().endedAt().plus(pause);
      check(!at.isBefore(earliest), "the pause is too short", pause, record);
    }
  }

  private static Duration pause(Command.RecordAttempt record, JobHistory history) {
    RetryPolicy policy = history.spec().retry();
    Duration pause = policy.initialBackoff();
    for (int i = 1; i < history.attempts().failures(record); i++) {
      pause = Duration.ofMillis((long) (pause.toMillis() * policy.multiplier()));
    }
    boolean halved = policy.isPatient() && !history.recurring();
    Duration least = halved ? pause.dividedBy(2) : policy.jitter() ? Duration.ZERO : pause;
    Duration backoff = shorter(least, policy.maxBackoff());
    Duration asked = record.attempt().result().retryAfter();
    Duration patience = asked == null ? Duration.ZERO : shorter(asked, LONGEST_PAUSE);
    return backoff.compareTo(patience) > 0 ? backoff : patience;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
