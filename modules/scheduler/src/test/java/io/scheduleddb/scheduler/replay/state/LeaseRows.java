package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StopReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.LeaseStore;
import java.time.Instant;
import java.util.Set;

/// Leases, including the closed ones that carry a checkpoint, and the work that awaits a lease.
final class LeaseRows {
  private LeaseRows() {}

  static void add(long job, Set<Instant> dues, Rows rows) {
    for (Instant due : dues) {
      StoredLease lease = rows.reader().leases().lease(job, due);
      if (lease != null) {
        rows.put("lease " + key(lease), fields(lease));
      }
    }
  }

  static void addIndexes(Set<String> queues, Rows rows) {
    LeaseStore.Reader leases = rows.reader().leases();
    rows.put("lease_key", new Fields().add("key", leases.tokenKey()));
    rows.put(
        "deadlines",
        new Fields()
            .addAll("leases", leases.expiring(Rows.ALL), LeaseRows::key)
            .addAll("tickets", leases.ticketDeadlines(Rows.ALL), QueueRows::key));
    for (String queue : queues) {
      rows.put(
          "work " + queue,
          new Fields()
              .add("leased", leases.count(queue))
              .add("first_ready", leases.firstReady(queue), QueueRows::key));
    }
  }

  static Fields fields(StoredLease lease) {
    StoredLease.Holder holder = lease.holder();
    StoredLease.Timing timing = lease.timing();
    return new Fields()
        .add("execution", key(lease))
        .add("attempt", lease.attempt())
        .add("fence", lease.fence())
        .add("phase", text(lease.phase()))
        .add("cancel_reason", lease.cancelReason())
        .add("node", holder.node())
        .add("queue", holder.queue())
        .add("handler", holder.handler())
        .add("worker", holder.worker())
        .add("request", holder.requestId())
        .add("awaits_response", holder.awaitsResponse())
        .add("work_timeout", timing.terms().workTimeout())
        .add("heartbeat_timeout", timing.terms().heartbeatTimeout())
        .add("lateness", timing.lateness())
        .add("waited", timing.waited())
        .add("leased", timing.leasedAt())
        .add("heartbeat", timing.heartbeatAt())
        .add("expires", timing.expiresAt())
        .add("progress", lease.progress().fraction(), fraction -> Double.toString(fraction))
        .add("message", lease.progress().message())
        .add("checkpoint", lease.progress().checkpoint());
  }

  static Fields fields(ReportResult result) {
    Fields fields = new Fields();
    return switch (result) {
      case ReportResult.StepSaved saved -> fields(saved.lease()).add("applied", saved.applied());
      case ReportResult.WaitsBegun begun ->
          fields(begun.lease()).add("check_after", begun.checkAfter());
      case ReportResult.Truncated _ ->
          throw new AssertionError("only the service returns " + result);
      case ReportResult.Extended it ->
          fields.add("extended", it.expiresAt()).add("stop", it.stop(), StopReason::text);
      case ReportResult.Accepted it ->
          fields
              .add("accepted", true)
              .add("applied", it.applied())
              .add("outcome", it.outcome(), Outcome::text)
              .add("next_attempt", it.nextAttemptAt());
      case ReportResult.Ended it ->
          fields.add("ended", true).add("outcome", it.outcome(), Outcome::text);
      case ReportResult.UnknownToken _ -> fields.add("unknown_token", true);
      case ReportResult.Rejected it -> fields.add("rejected", it.problem().kind().slug());
    };
  }

  private static String key(StoredLease lease) {
    return Rows.key(lease.job(), lease.due());
  }

  private static String text(StoredLease.Phase phase) {
    return switch (phase) {
      case SUSPENDED -> "suspended";
      case OPEN -> "open";
      case CANCELLING -> "cancelling";
      case REPLACING -> "replacing";
      case EXPIRED -> "expired";
      case FAILED -> "failed";
      case RELEASED -> "released";
    };
  }
}
