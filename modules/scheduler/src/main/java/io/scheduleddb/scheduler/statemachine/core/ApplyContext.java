package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The context in which one log entry is applied: the store to read and write, and the time.
///
/// @param effects the messages that the dispatcher receives after the commit
/// @param events the events that the current command has raised
/// @param deliveries records the calls that have ended
public record ApplyContext(
    JobStore.Writer writer,
    Slots slots,
    LogEntry entry,
    List<Inbox.Message> effects,
    Telemetry.Deliveries telemetry,
    ExecutionEvents events,
    RecentDeliveries deliveries,
    QueueCache queues)
    implements ReadContext {

  @Override
  public JobStore.View store() {
    return writer;
  }

  @Override
  public long term() {
    return position().term();
  }

  @Override
  public void charge(int workUnits) {
    events.workUnits -= workUnits;
  }

  public LogPosition position() {
    return entry.position();
  }

  /// Returns the leader's timestamp on the log entry, the only clock that a transition may use.
  @Override
  public Instant now() {
    return entry.time();
  }

  /// Returns whether the entry is applied with `feature`, which depends on its log format.
  @Override
  public boolean has(LogFeature feature) {
    return feature.isIn(entry.format());
  }

  /// Returns whether the entry is applied with [LogFeature#JOB_HEALTH].
  public boolean tracksHealth() {
    return has(LogFeature.JOB_HEALTH);
  }

  public boolean checksReplay() {
    return has(LogFeature.CHECKED_REPLAY);
  }

  /// Returns the IDs that the overflow jobs of a namespace can have.
  public List<JobId> overflowJobs(NamespaceName namespace) {
    return tracksHealth()
        ? Notification.overflowJobs(namespace)
        : List.of(Notification.overflowJob(namespace));
  }

  public ExecutionCounts counts() {
    return new ExecutionCounts(writer, entry, telemetry);
  }

  @Override
  public DependencyStore.Writer dependencies() {
    return writer.dependencies();
  }

  @Override
  public NoteStore.Writer notes() {
    return writer.notes();
  }

  public Quota quota(NamespaceName name) {
    Namespace namespace = writer.namespaces().namespace(name);
    return namespace == null ? Quota.NONE : namespace.quota();
  }

  /// Returns whether the `max_bytes` of a namespace allows `bytes` more. The leader learns of any
  /// need for the overdraft, because purging then helps even a namespace that stays above its
  /// quota.
  public boolean hasRoom(NamespaceName name, long bytes, Overdraft overdraft) {
    long limit = quota(name).maxBytes();
    if (limit == 0) {
      return true;
    }
    long needed = writer.namespaces().usage(name).total() + bytes;
    if (needed > limit) {
      effects.add(new Inbox.Message.BytesOverdrawn(name));
    }
    return needed <= granted(overdraft).bytes(limit);
  }

  /// Returns the overdraft that applies in this entry's format.
  public Overdraft granted(Overdraft wanted) {
    return has(LogFeature.QUOTA_OVERDRAFT) ? wanted : Overdraft.NONE;
  }

  /// Returns the steps of an execution. If it has none, they are empty and not stored yet.
  public StepRecords stepsOrEmpty(long job, Instant due) {
    StepRecords records = StepRecords.of(notes(), job, due);
    if (records == null) {
      records = new StepRecords(notes(), job, due, new StepState());
      records.state().generation = position().index();
    }
    return upgraded(records);
  }

  public TurnStore turns() {
    return writer.queues().turns();
  }

  public ExecutionLifecycle executions() {
    return new ExecutionLifecycle(this);
  }

  /// Stores a ticket, and notes whether it is the first that its handler's polls can lease.
  public void putTicket(QueueTicket ticket) {
    if (ticket.stage() == QueueTicket.Stage.READY) {
      beforeReady(ticket);
    }
    writer.queues().put(ticket);
  }

  /// Notes whether the handler of a ticket that is about to become ready has no other.
  public void beforeReady(QueueTicket ticket) {
    String queue = ticket.placement().name();
    if (events.readyHandlers.add(new QueueHandler(queue, ticket.handler()))
        && writer.leases().ready(queue, List.of(ticket.handler()), 1).isEmpty()) {
      events.queuesWithFirstTicket.add(queue);
    }
  }

  public <T> void putNote(SlotEntry entry, ExecutionNote<T> note, @Nullable T value) {
    putNote(entry.job(), entry.due(), note, value);
  }

  /// Stores a note, or removes it if `value` is null. Older formats have no notes, so the rules
  /// that read one need no gate of their own.
  public <T> void putNote(long job, Instant due, ExecutionNote<T> note, @Nullable T value) {
    if (has(LogFeature.EXECUTION_PHASES)) {
      notes().putNote(job, due, note, value);
    }
  }

  /// Records that capacity was freed, so that a waiting execution may be promoted.
  public void free(QueuePlacement placement) {
    events.freed.add(placement);
    offer(placement.name());
  }

  /// Records that workers may now be able to lease from a queue.
  public void offer(String queue) {
    events.offered.add(queue);
  }

  /// Asks the leader to send `Proceed` for a queue at `at`.
  public void proceedAt(String queue, Instant at) {
    effects.add(new Inbox.Message.Waiting(queue, at));
  }

  /// Notifies the dispatcher that an entry remains, but its job's state or spec has changed.
  public void changed(SlotEntry entry) {
    effects.add(new Inbox.Message.Changed(entry));
  }
}
