package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Counter;
import io.helidon.metrics.api.Timer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/// The scheduler's metrics.
final class DeliveryMeters implements Telemetry.Deliveries {
  private static final String ATTEMPTS = "scheduled_db_attempts";
  private static final String ATTEMPTS_HELP =
      "Finished attempts, by error type; none means a 2xx response";

  private static final String NOTIFICATIONS = "scheduled_db_notifications";
  private static final String NOTIFICATIONS_HELP =
      "Notifications that were delivered or failed permanently";

  private static final String LEASES = "scheduled_db_leases";
  private static final String LEASES_HELP = "Leases that have ended, by result";

  private final Counter delivered;
  private final Counter leasesCompleted;
  private final Counter leasesFailed;
  private final Counter leasesExpired;
  private final Counter leasesSuspended;
  private final Timer leaseLateness;
  private final Map<ErrorType, Counter> failed = new EnumMap<>(ErrorType.class);
  private final Map<Outcome, Counter> outcomes;
  private final Timer lateness;
  private final Timer calls;
  private final HandlerMeters handlers;
  private final Counter notificationsDelivered;
  private final Counter notificationsFailed;
  private final Counter grants;
  private final Counter purged;
  private final Counter purgedEarly;
  private final Counter missedInOverload;

  DeliveryMeters(MeterFactory meterFactory) {
    handlers = new HandlerMeters(meterFactory);
    delivered = meterFactory.counter(ATTEMPTS, ATTEMPTS_HELP, "error_type", "none");
    for (ErrorType error : ErrorType.values()) {
      if (!error.isOfLease()) {
        failed.put(
            error, meterFactory.counter(ATTEMPTS, ATTEMPTS_HELP, "error_type", error.text()));
      }
    }
    leasesCompleted = meterFactory.counter(LEASES, LEASES_HELP, "result", "completed");
    leasesFailed = meterFactory.counter(LEASES, LEASES_HELP, "result", "failed");
    leasesExpired = meterFactory.counter(LEASES, LEASES_HELP, "result", "expired");
    leasesSuspended = meterFactory.counter(LEASES, LEASES_HELP, "result", "suspended");
    leaseLateness =
        meterFactory.timer(
            "scheduled_db_lease_lateness_seconds",
            "Time from when an execution was due or woken until a worker leased it",
            5,
            25,
            100,
            250,
            1000,
            5000,
            15_000,
            60_000,
            300_000,
            1_800_000);
    outcomes =
        meterFactory.counters(
            "scheduled_db_occurrences",
            "Finished executions without notifications, by outcome",
            "outcome",
            Outcome.class,
            Outcome::text);
    lateness =
        meterFactory.timer(
            "scheduled_db_lateness_seconds",
            "Time from when a call was due until it started",
            1,
            2,
            5,
            10,
            25,
            50,
            100,
            250,
            500,
            1000,
            2500,
            5000,
            10_000,
            30_000,
            60_000);
    calls =
        meterFactory.timer(
            "scheduled_db_call_duration_seconds",
            "Call duration",
            5,
            25,
            100,
            250,
            500,
            1000,
            2500,
            5000,
            10_000,
            30_000,
            60_000);
    notificationsDelivered =
        meterFactory.counter(NOTIFICATIONS, NOTIFICATIONS_HELP, "result", "delivered");
    notificationsFailed =
        meterFactory.counter(NOTIFICATIONS, NOTIFICATIONS_HELP, "result", "failed");
    grants =
        meterFactory.counter(
            "scheduled_db_grants", "Time slots that this node was granted to dispatch");
    purged = meterFactory.counter("scheduled_db_ledger_purged", "Jobs removed by retention");
    missedInOverload =
        meterFactory.counter(
            "scheduled_db_overload_missed", "Executions missed because of overload");
    purgedEarly =
        meterFactory.counter(
            "scheduled_db_history_purged_early", "Executions purged before their retention ended");
  }

  @Override
  public void attempted(Attempt attempt) {
    lateness.record(attempt.lateness());
    count(attempt);
  }

  @Override
  public void attemptedAfterPause(Attempt attempt) {
    count(attempt);
  }

  private void count(Attempt attempt) {
    ErrorType error = attempt.result().errorType();
    Objects.requireNonNull(error == null ? delivered : failed.get(error)).increment();
    calls.record(attempt.result().responseTime());
  }

  @Override
  public void leaseEnded(Attempt attempt) {
    switch (attempt.result().errorType()) {
      case null -> leasesCompleted.increment();
      case LEASE_EXPIRED -> leasesExpired.increment();
      default -> leasesFailed.increment();
    }
  }

  @Override
  public void recorded(Outcome outcome, int count) {
    Objects.requireNonNull(outcomes.get(outcome)).increment(count);
  }

  @Override
  public void notified(Outcome outcome) {
    switch (outcome) {
      case COMPLETED -> notificationsDelivered.increment();
      case FAILED, TIMEOUT, MISSED, UNKNOWN -> notificationsFailed.increment();
      case CANCELLED, SKIPPED -> {}
    }
  }

  @Override
  public void granted() {
    grants.increment();
  }

  @Override
  public void purged(int jobs) {
    purged.increment(jobs);
  }

  @Override
  public void purgedEarly(int executions) {
    purgedEarly.increment(executions);
  }

  @Override
  public void missedInOverload(int executions) {
    missedInOverload.increment(executions);
  }

  @Override
  public void handled(HandlerKey handler, Attempt attempt) {
    handlers.count(handler, attempt);
  }

  @Override
  public void handlerSuspended(HandlerKey handler) {
    handlers.countSuspension(handler);
  }

  @Override
  public void handlerResumed(HandlerKey handler) {
    handlers.countResumption(handler);
  }

  @Override
  public void handlerSeen(HandlerKey handler) {
    handlers.prepare(handler);
  }

  @Override
  public void leased(Duration late) {
    leaseLateness.record(late);
  }

  @Override
  public void leaseSuspended() {
    leasesSuspended.increment();
  }
}
