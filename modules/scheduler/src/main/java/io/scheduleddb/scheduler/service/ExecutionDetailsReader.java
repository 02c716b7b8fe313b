package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ExecutionDetails;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.step.Passes;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Implements [ExecutionService#details].
record ExecutionDetailsReader(
    JobStore.Reader reader,
    AttemptTraces traces,
    ExecutionService.Snapshot snapshot,
    KeyBinding caller) {
  /// Older attempts are omitted once the output has this size, or this many have been read.
  private static final int MAX_BYTES = 192 << 10;

  private static final int MAX_ATTEMPTS = 32;

  ExecutionDetails read(int number) {
    List<Attempt> attempts = snapshot.execution().attempts();
    Map<Integer, ExecutionDetails.OfAttempt> details = new HashMap<>();
    Set<Integer> omitted = new HashSet<>();
    ExecutionDetails.Input input = null;
    int bytes = 0;
    for (Attempt attempt : attempts.reversed()) {
      int age = attempts.getLast().number() - attempt.number();
      boolean isRequested = number == 0 ? age == 0 : attempt.number() == number;
      if (!isRequested && (bytes > MAX_BYTES || age >= MAX_ATTEMPTS)) {
        omitted.add(attempt.number());
        continue;
      }
      PastSpecStore.Used used = reader.pastSpecs().usedBy(snapshot.job(), attempt.fence());
      if (used != null && used.spec().target().lease() != null) {
        AttemptOutput output = output(attempt);
        bytes += output.size();
        details.put(
            attempt.number(),
            new ExecutionDetails.OfAttempt(JobSchema.HANDLER.of(used.spec()), output));
        input = isRequested ? input(attempt.number(), used) : input;
      }
    }
    SlotEntry open = snapshot.open() == null ? null : snapshot.open().entry();
    if (open != null && (number == 0 ? attempts.isEmpty() : number == open.attempt())) {
      input = upcoming(open);
    }
    Job job = reader.job(snapshot.job());
    StoredLease lease = open == null ? null : reader.leases().lease(open.job(), open.due());
    return new ExecutionDetails(
        input,
        job == null ? null : new ExecutionPayloads(reader, snapshot).own(job),
        details,
        details.isEmpty() ? Set.of() : omitted,
        open == null ? null : note(ExecutionNote.log(open.attempt())),
        job == null ? null : StepRecords.parentOf(reader.notes(), job),
        job != null && hasCompleted(job),
        Objects.requireNonNullElse(note(Passes.NOTE), Passes.NONE),
        lease != null && lease.phase().isOpen() ? lease : null,
        job != null && lease != null && (lease.phase().isOpen() || lease.isSuspended())
            ? traces.id(job, lease.due(), lease.attempt())
            : null);
  }

  /// Returns whether the job's last change was its completion by this execution.
  private boolean hasCompleted(Job job) {
    Execution execution = snapshot.execution();
    return job.status() == JobStatus.COMPLETED
        && job.spec().schedule() instanceof Schedule.Once
        && execution.outcome() == Outcome.COMPLETED
        && job.updatedAt().equals(execution.recordedAt())
        // A triggered execution can end in the same millisecond.
        && reader.executions(job.number(), null, 1).stream()
            .allMatch(newest -> newest.due().equals(execution.due()));
  }

  private ExecutionDetails.@Nullable Input upcoming(SlotEntry entry) {
    StoredLease lease = reader.leases().lease(entry.job(), entry.due());
    PastSpecStore.Used used =
        reader
            .pastSpecs()
            .usedBy(
                entry.job(),
                lease != null && lease.phase().isOpen() ? lease.fence() : Long.MAX_VALUE);
    return used == null ? null : input(entry.attempt(), used);
  }

  private ExecutionDetails.@Nullable Input input(int attempt, PastSpecStore.Used used) {
    JobSpec spec = used.spec();
    if (!(spec.target() instanceof Target.Worker worker)) {
      return null;
    }
    ExecutionInputs inputs =
        new ShownInputs(reader, snapshot.job(), spec, snapshot.execution().due(), caller).inputs();
    return new ExecutionDetails.Input(
        attempt,
        worker.handler(),
        spec.placement().name(),
        new ExecutionPayloads(reader, snapshot).of(used),
        inputs.after(),
        used.replaced());
  }

  private AttemptOutput output(Attempt attempt) {
    String whole = note(ExecutionNote.result(attempt.number()));
    return new AttemptOutput(
        note(ExecutionNote.log(attempt.number())),
        note(ExecutionNote.stackTrace(attempt.number())),
        ExecutionInputs.asResult(whole == null ? attempt.result().excerpt() : whole));
  }

  private <T> @Nullable T note(ExecutionNote<T> note) {
    return reader.notes().note(snapshot.job(), snapshot.execution().due(), note);
  }
}
