package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.log.OccurrenceCommand.Verdict;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.RetryRules;
import java.time.Duration;

/// Turns a finished call into an attempt and decides whether it is retried.
///
/// @param node the name of this node
public record AttemptEvaluator(String node, RetryRules retries, Telemetry.Deliveries telemetry) {
  /// Returns the attempt for a finished call and updates the metrics, even if the call belongs to
  /// an earlier epoch.
  Attempt attempt(Inbox.Message.Ended call, DeliveryState state) {
    InFlightAttempt flight = call.flight();
    Attempt.Result result = call.result();
    Attempt attempt =
        new Attempt(
            flight.entry().attempt(),
            call.node() == null ? node : call.node(),
            flight.recordedFence(),
            Duration.between(flight.entry().at(), result.startedAt()),
            result,
            flight.waited());
    if (state.heldBack(flight.entry().at())) {
      telemetry.attemptedAfterPause(attempt);
    } else {
      telemetry.attempted(attempt);
    }
    return attempt;
  }

  /// Returns whether the attempt is retried or final. [CallTracker#verdict] overrides the result if
  /// a newer occurrence has aborted the call.
  Verdict verdict(Inbox.Message.Ended call) {
    InFlightAttempt flight = call.flight();
    return retries.verdict(flight.job().spec(), flight.entry(), call.result(), call.sent());
  }
}
