package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;

/// Keeps a checkpoint from accompanying the payload of another request.
final class LeaseCheckpoints {
  private LeaseCheckpoints() {}

  /// Clears the checkpoints that were saved for the job's own payload.
  static void clear(Job job, ApplyContext context) {
    LeaseStore.Writer leases = context.writer().leases();
    for (StoredLease lease : leases.ofJob(job.number())) {
      if (lease.progress().checkpoint() != null
          && usesJobPayload(job, lease.due(), context)
          && context.has(LogFeature.EXECUTION_PHASES)) {
        leases.put(lease.withoutCheckpoint());
      }
    }
    for (Instant due : context.notes().resumable(job.number())) {
      if (usesJobPayload(job, due, context)) {
        context.putNote(job.number(), due, ExecutionNote.CHECKPOINT, null);
      }
    }
  }

  /// Ensures that what a running attempt saves from now on is cleared too.
  static void outdate(Job job, SlotEntry running, ApplyContext context) {
    if ((running.state() == LEASED || job.spec().target().lease() != null)
        && !context.isSuspended(running)
        && usesJobPayload(job, running.due(), context)) {
      context.putNote(running, ExecutionNote.OUTDATED_PAYLOAD, true);
    }
  }

  /// Called when an attempt has failed or was released, after its lease has been stored.
  static void attemptEnded(SlotEntry entry, ApplyContext context) {
    if (KeptPayloads.leaseEnded(entry, context)
        || context.note(entry, ExecutionNote.OUTDATED_PAYLOAD) != null) {
      context.putNote(entry, ExecutionNote.OUTDATED_PAYLOAD, null);
      StoredLease lease = context.writer().leases().lease(entry.job(), entry.due());
      if (lease != null) {
        context.writer().leases().put(lease.withoutCheckpoint());
      }
    }
  }

  private static boolean usesJobPayload(Job job, Instant due, ApplyContext context) {
    return context.notes().payload(job.number(), due) == null;
  }
}
