package io.scheduleddb.scheduler.restore;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.policy.OverlapRules;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.step.HolderLink;
import io.scheduleddb.scheduler.step.LegacyWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the open executions that the old cluster could have started or finished by `ranUntil`,
/// if it received no further request. An instance lasts for one transaction.
///
/// A selected execution may have ended, so it no longer holds back the others of its job, its key
/// or its parent. Selection is therefore repeated until nothing changes.
///
/// @param selectedChildren counts the selected children of each group, across transactions
record PossibleStarts(
    JobStore.Writer store, Instant ranUntil, Map<ParentLink.Ancestor, Integer> selectedChildren) {
  /// Selects an execution if it could have run, and returns whether that is a change. A pending
  /// notification is never selected, because repeating one is better than losing it.
  boolean select(Job job, SlotEntry entry) {
    if (job.id().isNotification() || isSelected(entry.job(), entry.due())) {
      return false;
    }
    QueueTicket ticket = store.queues().ticket(entry.job(), entry.due());
    if (isHeld(job, entry)
        || !(wasRunning(job, entry, ticket)
            || couldStart(job, entry, ticket)
            || couldFollow(job))) {
      return false;
    }
    store.notes().putNote(entry.job(), entry.due(), ExecutionNote.SELECTED_BY_RESTORE, true);
    if (ticket != null && Stage.WAITING.contains(ticket.stage())) {
      // Its queue must not admit it, or record it as missed, when another execution ends.
      store.queues().put(ticket.at(Stage.SUSPENDED));
    }
    ParentLink link = StepRecords.parentOf(store.notes(), job);
    if (link != null) {
      selectedChildren.merge(link.lineage().getLast(), 1, Integer::sum);
    }
    return true;
  }

  boolean isSelected(long job, Instant due) {
    return store.notes().note(job, due, ExecutionNote.SELECTED_BY_RESTORE) != null;
  }

  /// Returns whether the cluster or the job's queue started nothing.
  boolean isStopped(Job job) {
    Instant heldUntil = store.queues().settings().heldUntil(job.spec().placement().name());
    return store.deliveryState() instanceof DeliveryState.Paused
        || queue(job).paused()
        || (heldUntil != null && heldUntil.isAfter(ranUntil));
  }

  /// Returns whether the pause of its job holds an execution, or the children that its end would
  /// release.
  private boolean isHeld(Job job, SlotEntry entry) {
    return job.status() == JobStatus.PAUSED
        && store.notes().note(entry.job(), entry.due(), ExecutionNote.HELD_SINCE) != null
        && (store.leases().isSuspended(entry)
            || StepRecords.stateOf(store.notes(), entry).openChildren > 0);
  }

  private boolean wasRunning(Job job, SlotEntry entry, @Nullable QueueTicket ticket) {
    if (entry.state() == Untimed.LEASED) {
      return !store.leases().isSuspended(entry);
    }
    if (job.spec().target() instanceof Target.Worker || entry.at().isAfter(ranUntil)) {
      return false;
    }
    return store.deliveryState() instanceof DeliveryState.Paused pause
        ? pause.startedUntil() != null && !entry.at().isAfter(pause.startedUntil())
        : (ticket != null && ticket.stage() == Stage.ADMITTED)
            || store.notes().note(entry.job(), entry.due(), ExecutionNote.PAUSED) != null;
  }

  private boolean couldStart(Job job, SlotEntry entry, @Nullable QueueTicket ticket) {
    boolean isReady =
        switch (entry.state()) {
          case Timed(Instant at) -> !at.isAfter(ranUntil) && !waitsForEarlier(job, entry);
          case Untimed.QUEUED -> true;
          case Untimed.PARKED -> job.status() != JobStatus.PAUSED && !waitsForEarlier(job, entry);
          case Untimed.LEASED -> couldWake(entry);
          case Untimed.HELD -> false;
        };
    return isReady
        && !isStopped(job)
        && !PauseRules.stops(job, entry, store.notes())
        && !ParentRules.isBlocked(job, entry, store.notes())
        && ((ticket != null && ticket.stage().hasKey()) || !isKeyTaken(job));
  }

  /// Returns whether a job is a child that could have taken the outcome of its key's holder.
  private boolean couldFollow(Job job) {
    HolderLink holder = HolderLink.of(store.notes(), job);
    return holder != null
        && OpenExecutions.of(store, holder.job()).stream()
            .anyMatch(entry -> isSelected(entry.job(), entry.due()));
  }

  private boolean waitsForEarlier(Job job, SlotEntry entry) {
    if (entry.cause().origin().isRedeliveryOrBackfill()) {
      return entry.state() == Untimed.PARKED
          && store.redeliveries().started(entry.job()).stream()
              .noneMatch(other -> isSelected(other.job(), other.due()));
    }
    Overlap overlap = entry.cause().overlapOr(job.spec().policies().overlap());
    boolean isExclusive =
        overlap == Overlap.QUEUE || (overlap == Overlap.SKIP && job.spec().schedule().recurring());
    SlotEntry earlier =
        isExclusive && entry.isFirst()
            ? OpenExecutions.of(store, entry.job()).regular().before(entry.due()).first()
            : null;
    return earlier != null
        && !isSelected(earlier.job(), earlier.due())
        && !(earlier.state() instanceof Timed && OverlapRules.failsAtNextTime(earlier, job));
  }

  private boolean couldWake(SlotEntry entry) {
    StepRecords records =
        Objects.requireNonNull(StepRecords.of(store.notes(), entry.job(), entry.due()));
    List<StoredStep> waits = records.openWaits();
    Instant deadline =
        Objects.requireNonNull(store.leases().lease(entry.job(), entry.due())).timing().expiresAt();
    Instant snoozeEnd = LegacyWaits.snoozeEnd(records.state(), !waits.isEmpty(), deadline);
    return (snoozeEnd != null && !snoozeEnd.isAfter(ranUntil))
        || waits.stream().anyMatch(wait -> couldEnd(wait, records));
  }

  /// The deadline of a group with the default timeout ends nothing while its children are active.
  private boolean couldEnd(StoredStep wait, StepRecords records) {
    var group =
        new ParentLink.Ancestor(
            records.job(), records.due(), records.state().generation, wait.name());
    return (wait.group().activeAt() == null
            && !Objects.requireNonNull(wait.until()).isAfter(ranUntil))
        || (wait.kind() == StoredStep.Kind.CHILDREN
            && selectedChildren.getOrDefault(group, 0) >= wait.group().current().open());
  }

  /// Returns whether executions that stay in their backoff or wait have all shares of the job's
  /// key.
  private boolean isKeyTaken(Job job) {
    String key = job.spec().placement().jobKey();
    Queue queue = queue(job);
    int limit = queue.concurrencyOf(key);
    if (key == null || limit == 0) {
      return false;
    }
    ParentLink link = StepRecords.parentOf(store.notes(), job);
    List<ParentLink.Ancestor> lenders = link == null ? List.of() : link.lineage();
    return Stream.of(Stage.RETRY, Stage.LENDING)
            .flatMap(stage -> store.queues().first(queue.name(), key, stage, limit).stream())
            .filter(
                holder -> holder.job() != job.number() && !isSelected(holder.job(), holder.due()))
            .filter(holder -> lenders.stream().noneMatch(lender -> lender.job() == holder.job()))
            .count()
        >= limit;
  }

  private Queue queue(Job job) {
    String name = job.spec().placement().name();
    return Objects.requireNonNullElse(store.queues().settings().queue(name), Queue.unlimited(name));
  }
}
