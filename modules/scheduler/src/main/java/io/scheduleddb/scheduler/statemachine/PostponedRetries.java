package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a request from running a one-time job twice because its execution is waiting for a retry.
///
/// A request for the same work moves that retry, which keeps its ID and its steps. A receiver that
/// has seen the ID might ignore another payload, so other work supersedes the retry instead. One
/// that has steps must finish them, and the new execution waits for it.
final class PostponedRetries {
  private PostponedRetries() {}

  /// Returns the retry that a new time affects, or null. A request with `max_delay` is left to
  /// [DebounceTransitions#supersedeRetries].
  static @Nullable SlotEntry of(Job job, JobCommand.ReplaceJob replace, ReadContext context) {
    JobSpec spec = replace.job().spec();
    SlotEntry retry =
        spec.schedule() instanceof Schedule.Once(_, var debounce)
                && (debounce == null || debounce.maxDelay() == null)
                && spec.policies().overlap() == Overlap.SKIP
                && job.spec().schedule() instanceof Schedule.Once
            ? pending(job, replace.inFlight(), context)
            : null;
    return retry == null || context.note(retry, ExecutionNote.PAYLOAD) != null ? null : retry;
  }

  /// Returns the pending execution of a one-time job if it is waiting for a retry, or null.
  static @Nullable SlotEntry pending(Job job, List<Instant> inFlight, ReadContext context) {
    SlotEntry entry = job.spec().schedule().recurring() ? null : context.entry(job, job.nextDue());
    if (entry == null || entry.isFirst() || job.status() == JobStatus.CANCELLED) {
      return null;
    }
    ExecutionPhase phase = ExecutionPhase.of(job, entry, inFlight, context);
    return !phase.mayBeRunning() && context.keepsOnePendingExecution() ? entry : null;
  }

  static boolean isSameWork(Job job, JobCommand.ReplaceJob replace) {
    return Stream.of(
            JobSchema.PAYLOAD, JobSchema.PAYLOAD_BASE64, JobSchema.HANDLER, JobSchema.WEBHOOK_URL)
        .allMatch(
            field -> Objects.deepEquals(field.of(job.spec()), field.of(replace.job().spec())));
  }

  /// Moves the job's retry to `due`, with new attempts and time limits. It frees its concurrency
  /// key meanwhile.
  static void move(Job job, Instant due, ApplyContext context) {
    SlotEntry retry = Objects.requireNonNull(context.entry(job, job.nextDue()));
    QueueTicket ticket = context.ticket(retry);
    if (ticket != null) {
      context.writer().queues().remove(ticket);
      context.free(ticket.placement());
    }
    context.putNote(retry, ExecutionNote.PROGRESS, retry.attempt() - 1);
    context.putNote(retry, ExecutionNote.MOVED_TO, due);
    Instant start = Collections.max(List.of(job.spec().startOf(due), context.now().plusMillis(1)));
    if (retry.state() == HELD) {
      context.putNote(retry, ExecutionNote.NOT_BEFORE, start);
    } else {
      // A late command about the old entry must not match the new one.
      context
          .executions()
          .move(job, retry, new Timed(start.equals(retry.at()) ? start.plusMillis(1) : start));
    }
  }

  /// Cancels a retry for the sake of other work, unless it has steps or a trigger's payload.
  static void supersede(SlotEntry retry, ApplyContext context) {
    if (context.note(retry, ExecutionNote.PAYLOAD) == null
        && !StepRecords.stateOf(context.notes(), retry).hasProgress()) {
      context.executions().drop(retry, Outcome.CANCELLED, "superseded by a later request");
    }
  }
}
