package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.lease.StopReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Explains the attempts that are leases.
final class LeaseExplainer {
  private LeaseExplainer() {}

  /// Explains an open lease: who holds it, and when it expires.
  static Reason open(StoredLease lease) {
    StoredLease.Holder holder = lease.holder();
    StoredLease.Timing timing = lease.timing();
    StopReason stop = lease.phase().stop();
    String stopText = stop == null ? null : stop.name().toLowerCase(Locale.ROOT);
    String who =
        !lease.isOfWorker()
            ? "the receiver"
            : holder.worker() == null ? "a worker" : "worker \"" + holder.worker() + "\"";
    String text =
        "%s has been working on attempt %d since %s, and its lease expires at %s"
            .formatted(who, lease.attempt(), timing.leasedAt(), timing.expiresAt());
    return Reason.of(
            Code.LEASE,
            stop == null
                ? text
                : text + "; it is asked to stop, because the execution was " + stopText)
        .with("attempt", lease.attempt())
        .with("worker", holder.worker())
        .with("leased_at", timing.leasedAt())
        .with("heartbeat_at", timing.heartbeatAt())
        .with("expires_at", timing.expiresAt())
        .with("stop", stopText);
  }

  /// Explains an execution that waits for a worker.
  static Reason waiting(QueueTicket ticket, QueueTicket.Work work) {
    String queue = ticket.placement().queue();
    String text =
        "it is waiting for a worker to poll queue \"%s\" for the handler \"%s\""
            .formatted(queue, work.handler());
    return Reason.of(
            Code.WORKER,
            work.deadline() == null ? text : text + ", and is missed at " + work.deadline())
        .with("queue", queue)
        .with("handler", work.handler())
        .with("since", ticket.asked())
        .with("missed_at", work.deadline());
  }

  /// Describes how a lease ended. Returns null for a call, and for a completed callback, whose
  /// record is that of a call with a 202 response.
  static @Nullable String ending(Attempt.Result result) {
    ErrorType error = result.errorType();
    if (error == null) {
      return result.httpStatus() == 0 ? "was completed by a worker" : null;
    }
    if (error == ErrorType.WORK_FAILED
        && result.httpStatus() == ThrottledReceivers.TOO_MANY_REQUESTS) {
      return "was rate limited";
    }
    return error.isOfLease() ? "ended with " + error.text() : null;
  }
}
