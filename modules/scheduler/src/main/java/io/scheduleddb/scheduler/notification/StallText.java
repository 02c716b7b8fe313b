package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.BlockedKey;
import io.scheduleddb.scheduler.policy.OpenChildren;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Describes what holds an execution back at one moment, for health and notifications alike.
public record StallText(ProgressRules progress, WorkerPresence presence) {
  private record Open(Job job, SlotEntry entry) {}

  /// Returns a job's stall with a current detail, or null if it has none. The stored detail remains
  /// only if the execution has ended, or the server has paused the job.
  public @Nullable Stall current(Job job) {
    Stall stall = job.healthRecord().stall();
    if (stall == null || stall.reason() == JobHealth.Reason.PAUSED) {
      return stall;
    }
    String detail = at(job, successorOrSelf(job, stall.due()));
    return detail == null
        ? stall
        : new Stall(stall.reason(), stall.due(), detail, stall.notifies());
  }

  /// Returns the scheduled time of the open execution that has replaced the one at `due`, or `due`.
  public Instant successorOrSelf(Job job, Instant due) {
    SlotEntry entry =
        job.healthRecord().replacedSince() == null
            ? null
            : OpenExecutions.of(progress.store(), job.number())
                .regular()
                .after(due.minusMillis(1))
                .first();
    return entry == null ? due : entry.due();
  }

  /// Describes a job's execution at `due`. Returns null if it has ended.
  @Nullable String at(Job job, Instant due) {
    SlotEntry entry = progress.store().openExecutions().entry(job.number(), due);
    if (entry != null) {
      return of(job, entry);
    }
    OpenState state = OpenState.at(job, due, progress);
    return state == null ? null : OpenState.detail(due, state.activity());
  }

  /// Describes an open execution, or the first descendant that it waits for.
  public String of(Job job, SlotEntry entry) {
    Open own = new Open(job, entry);
    Open last = own;
    for (int depth = 0; depth < StepLimits.MAX_DEPTH; depth++) {
      Open child = firstAwaitedChild(last);
      if (child == null) {
        break;
      }
      last = child;
    }
    String activity =
        last.equals(own)
            ? activity(own)
            : "is waiting for its child \"%s\"%s"
                .formatted(
                    last.job.id().name(),
                    OpenState.isCoveredWith(job, last.job) ? ", which " + activity(last) : "");
    return OpenState.detail(entry.due(), withKey(own, activity));
  }

  /// Adds the key with which an execution blocks others, or the holder of the key that it needs.
  private String withKey(Open open, String activity) {
    JobStore.Reader reader = progress.store();
    QueuePlacement placement = open.job.spec().placement();
    QueueTicket ticket =
        placement.key() == null
            ? null
            : reader.queues().standing(placement, open.entry.job(), open.entry.due()).ticket();
    if (ticket == null) {
      return activity;
    }
    if (BlockedKey.blocksOthers(ticket, reader)) {
      return "blocks other jobs with concurrency_key \"%s\", and %s"
          .formatted(ticket.placement().key(), activity);
    }
    QueueTicket held =
        ticket.stage() == QueueTicket.Stage.KEY ? BlockedKey.holderFor(ticket, reader) : null;
    Job holder = held == null ? null : reader.job(held.job());
    SlotEntry entry = held == null ? null : reader.openExecutions().entry(held.job(), held.due());
    return holder == null || entry == null || !OpenState.isCoveredWith(open.job, holder)
        ? activity
        : "%s; job \"%s\" holds the key and %s"
            .formatted(activity, holder.id().name(), activity(new Open(holder, entry)));
  }

  private @Nullable Open firstAwaitedChild(Open parent) {
    JobStore.Reader reader = progress.store();
    SlotEntry entry = parent.entry;
    StepRecords records =
        entry.state() == ExecutionState.Untimed.LEASED && reader.leases().isSuspended(entry)
            ? StepRecords.of(reader.notes(), entry.job(), entry.due())
            : null;
    if (records == null
        || AwaitedWaits.of(records).stream().noneMatch(w -> w.kind() == StoredStep.Kind.CHILDREN)) {
      return null;
    }
    for (Job child : OpenChildren.of(parent.job, entry, reader, 1)) {
      SlotEntry first = OpenExecutions.of(reader, child.number()).first();
      ParentLink link = StepRecords.parentOf(reader.notes(), child);
      if (first != null && link != null && link.job() == entry.job()) {
        return new Open(child, first);
      }
    }
    return null;
  }

  private String activity(Open open) {
    boolean hasBusyWorkers =
        open.entry.state() == ExecutionState.Untimed.QUEUED
            && progress.obstacles().of(open.entry).getFirst() instanceof Obstacle.Worker worker
            && presence.isBusy(WorkerPresence.handlerOf(worker.ticket()));
    return OpenState.of(open.job, open.entry, progress).activity()
        + (hasBusyWorkers ? "; its workers are busy with other jobs" : "");
  }
}
