package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes how much of the [WriteBudget] an attempt takes for its outcome when it starts.
public record Reservations(NoteStore.Reader notes, DependencyStore.Reader dependencies) {
  /// The rows of an attempt and its outcome, with an error, an excerpt and shortened output.
  public static final int ATTEMPT_BYTES = 4 << 10;

  /// Further dependents get their copies of a result over several log entries.
  private static final int MAX_COUNTED_DEPENDENTS = 64;

  public static Reservations in(JobStore.Reader reader) {
    return new Reservations(reader.notes(), reader.dependencies());
  }

  public static Reservations in(JobStore.Writer writer) {
    return new Reservations(writer.notes(), writer.dependencies());
  }

  /// Returns the reservation for an attempt. It includes each copy of a result that other jobs
  /// need, because such a result is never dropped.
  public long of(Job job) {
    int copies = copiesOfResult(job);
    int resultBytes =
        job.spec().target().lease() == null
            ? LeaseReport.MAX_EXCERPT_BYTES
            : AttemptOutput.MAX_RESULT_BYTES;
    return ATTEMPT_BYTES + (copies == 0 ? 0 : (1L + copies) * resultBytes);
  }

  /// Returns whether a parent or a dependent gets the result of a job.
  public boolean isResultNeeded(Job job) {
    return copiesOfResult(job) > 0;
  }

  private int copiesOfResult(Job job) {
    return (isChild(job) ? 1 : 0)
        + dependencies.dependents(job.number(), 0, MAX_COUNTED_DEPENDENTS).size();
  }

  /// Returns whether an execution has steps or is a child. Only the completion of such executions
  /// frees the space of steps, so they are held last.
  public boolean isPreferred(Job job, SlotEntry entry) {
    return isChild(job)
        || (job.spec().target() instanceof Target.Worker
            && StepRecords.stateOf(notes, entry).hasSteps());
  }

  /// Like [#isPreferred(Job, SlotEntry)], for an execution that waits for a worker.
  public boolean isPreferred(Job job, QueueTicket ticket) {
    return ResumableHandlers.isMarked(Objects.requireNonNull(ticket.work()).handler())
        || isChild(job);
  }

  private boolean isChild(Job job) {
    return StepRecords.parentOf(notes, job) != null;
  }

  /// Returns the preferred tickets among the first `limit` of each of a request's handlers.
  /// Children that wait behind a longer backlog of their own handler move up with that backlog.
  public Stream<QueueTicket> preferred(
      LeaseRequest request, int limit, LeaseStore.View leases, LongFunction<@Nullable Job> jobs) {
    return request.handlers().stream()
        .flatMap(handler -> leases.ready(request.queue(), List.of(handler), limit).stream())
        .filter(ticket -> {
          Job job = jobs.apply(ticket.job());
          return job != null && isPreferred(job, ticket);
        });
  }
}
