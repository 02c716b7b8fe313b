package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a rule may read: the store, the time and the log format. A rule that takes this context
/// changes nothing, so it serves both a transition and the dry run of its command.
public interface ReadContext {

  JobStore.View store();

  Slots slots();

  Instant now();

  /// Returns the term of the leader that logs the command.
  long term();

  /// Returns whether the command is applied with `feature`.
  boolean has(LogFeature feature);

  /// Counts reads toward the work limit of the log entry, if there is one.
  void charge(int workUnits);

  default DependencyStore.Reader dependencies() {
    return store().dependencies();
  }

  default NoteStore.Reader notes() {
    return store().notes();
  }

  default boolean pausesFollowJobs() {
    return has(LogFeature.PAUSES_FOLLOW_JOB);
  }

  default boolean keepsWaitingTimes() {
    return has(LogFeature.WAITING_TIMES);
  }

  default boolean keepsOnePendingExecution() {
    return has(LogFeature.ONE_PENDING_EXECUTION);
  }

  default boolean keepsEarlyEvents() {
    return has(LogFeature.EARLY_EVENTS);
  }

  /// Returns the steps of an execution, or null if it has never stored one or suspended.
  default @Nullable StepRecords steps(long job, Instant due) {
    StepRecords records = StepRecords.of(notes(), job, due);
    return records == null ? null : upgraded(records);
  }

  /// Converts steps in memory to the form that the log format expects.
  default StepRecords upgraded(StepRecords records) {
    if (has(LogFeature.CONCURRENT_WAITS)) {
      records.state().upgrade();
    }
    return records;
  }

  /// Returns whether the latest lease of an execution has ended with a suspension.
  default boolean isSuspended(SlotEntry entry) {
    return store().leases().isSuspended(entry);
  }

  /// Returns the entries of a job's open executions, oldest first, for an operation on the whole
  /// job. A decision about one execution uses [#open].
  default List<SlotEntry> entries(Job job) {
    return store().entries(job.number());
  }

  default OpenExecutions open(long job) {
    return OpenExecutions.of(store(), job);
  }

  /// Returns whether a job has an open execution, without reading all of them.
  default boolean hasOpen(long job) {
    return !open(job).isEmpty();
  }

  /// Returns the entry of the job's execution at `due`, or null if that isn't open.
  default @Nullable SlotEntry entry(Job job, @Nullable Instant due) {
    return due == null ? null : store().entry(job.number(), due);
  }

  default boolean hasOutcome(Job job, Instant due) {
    return store().outcome(job.number(), due) != null;
  }

  default @Nullable QueueTicket ticket(SlotEntry entry) {
    return store().ticket(entry.job(), entry.due());
  }

  default <T> @Nullable T note(SlotEntry entry, ExecutionNote<T> note) {
    return notes().note(entry.job(), entry.due(), note);
  }

  /// Returns the first millisecond at or after `at` at which the job has no execution.
  default Instant freeDue(Job job, Instant at) {
    Instant due = at;
    while (entry(job, due) != null || hasOutcome(job, due)) {
      due = due.plusMillis(1);
    }
    return due;
  }
}
