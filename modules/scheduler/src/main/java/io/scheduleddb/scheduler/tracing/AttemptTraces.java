package io.scheduleddb.scheduler.tracing;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Finds the traces of attempts. It reads nothing while tracing is disabled. Thread-safe.
public record AttemptTraces(Tracing tracing, JobStore.Reader reader, UnsampledLeases unsampled) {
  public AttemptTraces(Tracing tracing, JobStore.Reader reader) {
    this(tracing, reader, new UnsampledLeases());
  }

  /// Starts the span of a call.
  public Tracing.Sending sending(
      Job job, SlotEntry entry, long fence, @Nullable TraceContext granting) {
    return tracing.sending(job, entry, fence, granting, trigger(job, entry.due()));
  }

  /// Returns the ID to store with an attempt, or null if it isn't sampled.
  public @Nullable String id(Job job, Instant due, int attempt) {
    AttemptTrace trace = of(job, due, attempt);
    return trace == null ? null : trace.id();
  }

  /// Returns the span of a lease, or null if tracing is disabled.
  public @Nullable TraceContext context(Job job, LeaseId lease) {
    AttemptTrace trace = of(job, lease.due(), lease.attempt());
    if (trace != null && trace.id() == null) {
      unsampled.add(lease);
    }
    return trace == null ? null : trace.lease(lease.fence());
  }

  /// Returns false if a lease is known not to be sampled, without reading the store.
  public boolean mayBeSampled(LeaseId lease) {
    return tracing.isOn() && !unsampled.contains(lease);
  }

  /// Returns whether this node must catch up before it reads the [#spans] of a lease, because it
  /// lacks the lease, or because other nodes may have stored further steps.
  public boolean mayLackSpans(LeaseId id) {
    StoredLease lease = reader.leases().lease(id.job(), id.due());
    return lease == null
        || !lease.id().equals(id)
        || reader.notes().note(id.job(), id.due(), ExecutionNote.STEPS) != null;
  }

  /// Reads the spans of a lease that is about to end. Returns null unless it is a worker's lease
  /// that is open and sampled.
  public @Nullable LeaseSpans spans(Job job, LeaseId id) {
    AttemptTrace trace = id.isOfWorker() ? of(job, id.due(), id.attempt()) : null;
    if (trace == null || trace.id() == null) {
      return null;
    }
    StoredLease lease = reader.leases().lease(id.job(), id.due());
    return lease != null && lease.id().equals(id) && lease.phase().isOpen()
        ? LeaseSpans.read(trace, lease, reader)
        : null;
  }

  private @Nullable AttemptTrace of(Job job, Instant due, int attempt) {
    return tracing.attempt(job, due, attempt, trigger(job, due));
  }

  private @Nullable TraceContext trigger(Job job, Instant due) {
    return tracing.isOn()
        ? reader.notes().note(job.number(), due, ExecutionNote.REQUEST_TRACE)
        : null;
  }
}
