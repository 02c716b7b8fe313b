package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.LocalNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes leases and workers.
///
/// @param jobs provides the `execution_id` of an execution
public record LeaseWriter(JobService jobs) {

  /// Writes a lease for the worker that holds it.
  public void write(GrantedLease lease, JsonBuffer out) {
    out.open('{').name("token").text(lease.token());
    execution(lease.job(), lease.due(), lease.attempt(), out);
    out.maybeInstant("moved_from", lease.movedFrom());
    out.name("handler").text(lease.handler()).name("fence").number(lease.fence());
    out.name("data").raw(Objects.requireNonNullElse(lease.payload(), "null"));
    out.name("checkpoint").raw(Objects.requireNonNullElse(lease.checkpoint(), "null"));
    out.name("expires_at").instant(lease.expiresAt());
    Duration heartbeatTimeout = lease.terms().heartbeatTimeout();
    text("heartbeat_timeout", heartbeatTimeout == null ? null : heartbeatTimeout.toString(), out);
    out.name("work_timeout").text(lease.terms().workTimeout().toString());
    out.name("shutdown_returns").number(lease.shutdownReturns());
    out.name("failures").number(lease.failures());
    out.name("priority").number(lease.placement().priority());
    out.maybeText("concurrency_key", lease.placement().key());
    if (lease.isLastAttempt()) {
      out.name("last_attempt").bool(true);
    }
    if (lease.isAtMostOnce()) {
      out.name("at_most_once").bool(true);
    }
    out.name("max_log_bytes").number(AttemptOutput.MAX_TEXT_BYTES);
    if (lease.steps() != null) {
      StepWriter.write(lease.steps(), out);
    }
    if (lease.after() != null) {
      out.name("after").raw(lease.after());
    }
    text("traceparent", lease.trace() == null ? null : lease.trace().traceparent(), out);
    out.close('}');
  }

  /// Writes a lease for a reader.
  public void write(LeaseStatus lease, JsonBuffer out) {
    execution(lease.job(), lease.due(), lease.attempt(), out.open('{'));
    String queue = lease.queue() == null ? "" : NamespaceName.local(lease.queue());
    text("queue", queue.isEmpty() ? null : queue, out);
    text("handler", lease.handler(), out);
    text("worker", lease.worker(), out);
    out.name("fence").number(lease.fence()).name("leased_at").instant(lease.leasedAt());
    out.maybeInstant("heartbeat_at", lease.heartbeatAt());
    out.name("expires_at").instant(lease.expiresAt());
    if (lease.progress() != null) {
      out.name("progress").number(lease.progress());
    }
    text("message", lease.message(), out);
    text("stop", lease.stop() == null ? null : lease.stop().text(), out);
    out.close('}');
  }

  private void execution(JobId job, Instant due, int attempt, JsonBuffer out) {
    ExecutionIds.write(jobs.executionId(job, due), LocalNames.write("job_id", job.value(), out));
    out.name("scheduled_at").instant(due).name("attempt").number(attempt);
  }

  /// Writes a worker, and leaves its object open.
  public static JsonBuffer open(WorkerStatus worker, JsonBuffer out) {
    text("worker", worker.name().isEmpty() ? null : worker.name(), out.open('{'));
    out.name("handlers").open('[');
    worker.handlers().stream().map(ResumableHandlers::plain).distinct().forEach(out::text);
    out.close(']').name("leased").number(worker.leased());
    return out.name("last_seen").instant(worker.lastSeen());
  }

  private static void text(String name, @Nullable String value, JsonBuffer out) {
    out.maybeText(name, value);
  }
}
