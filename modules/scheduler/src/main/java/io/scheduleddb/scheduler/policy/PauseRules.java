package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides what a pause means for an execution that has a start time.
public final class PauseRules {
  /// How many of a job's executions are searched for a stand-in.
  private static final int MAX_EXAMINED = 100;

  private PauseRules() {}

  /// Returns whether a trigger [replaces][#standIn] the time `due`, or will if it succeeds.
  public static boolean expectsStandIn(Job job, Instant due, JobStore.Reader reader) {
    return standIn(job, due, reader) != null
        || (job.spec().schedule().recurring()
            && OpenExecutions.of(reader, job.number()).regular().after(due).stream()
                .limit(MAX_EXAMINED)
                .anyMatch(open -> isPlainTrigger(job, open.due(), reader.notes())));
  }

  /// Returns the scheduled time of a trigger that has done the work of a recurring job's time
  /// `due`, or null. It came later, during a pause, had no payload of its own, and has succeeded.
  static @Nullable Instant standIn(Job job, Instant due, JobStore.Reader reader) {
    if (!job.spec().schedule().recurring()) {
      return null;
    }
    return reader.executions(job.number(), null, MAX_EXAMINED).stream()
        .filter(each -> each.due().isAfter(due) && each.outcome() == Outcome.COMPLETED)
        .map(Execution::due)
        .filter(each -> isPlainTrigger(job, each, reader.notes()))
        .findFirst()
        .orElse(null);
  }

  /// Returns those of a job's consecutive held times that a successful trigger has replaced,
  /// although a later time followed. Each trigger replaces the last time before it.
  ///
  /// @param times includes the time after the last held one
  public static Set<Instant> replacedByTriggers(Job job, List<Instant> times, JobStore.View store) {
    if (times.size() < 2 || job.pausePolicy() != Misfire.FIRE_LAST) {
      return Set.of();
    }
    NavigableSet<Instant> sorted = new TreeSet<>(times);
    return store.completedAfter(job.number(), sorted.first(), MAX_EXAMINED).stream()
        .filter(due -> due.isBefore(sorted.last()) && isPlainTrigger(job, due, store.notes()))
        .map(sorted::lower)
        .collect(Collectors.toSet());
  }

  private static boolean isPlainTrigger(Job job, Instant due, NoteStore.Reader notes) {
    return notes.note(job.number(), due, ExecutionNote.IGNORES_PAUSE) != null
        && notes.payload(job.number(), due) == null;
  }

  /// Returns whether its call must not start, although an earlier call of the attempt may have.
  public static boolean stops(Job job, SlotEntry entry, NoteStore.Reader notes) {
    return holdsRetry(job, entry, notes)
        || (job.status() == JobStatus.PAUSED
            && entry.isFirst()
            && notes.note(entry.job(), entry.due(), ExecutionNote.PAUSED) != null);
  }

  /// Returns whether an entry is a retry that must not start before its job is resumed.
  public static boolean holdsRetry(Job job, SlotEntry entry, NoteStore.Reader notes) {
    if (job.status() != JobStatus.PAUSED || entry.isFirst()) {
      return false;
    }
    Integer allowed = notes.note(entry.job(), entry.due(), ExecutionNote.RETRIES_HELD_AFTER);
    return allowed != null && entry.attempt() > allowed;
  }

  /// Returns whether a pause may have let an execution overtake another, or be overtaken.
  static boolean mayBeOutOfOrder(SlotEntry entry, NoteStore.Reader notes) {
    return notes.note(entry.job(), entry.due(), ExecutionNote.IGNORES_PAUSE) != null
        || notes.note(entry.job(), entry.due(), ExecutionNote.RETRY_WAS_HELD) != null;
  }
}
