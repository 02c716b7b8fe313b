package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Applies the checks of transitions to the committed state, for dry runs. A conflict is thrown as
/// the [ProblemException] that the request would get.
public record ConflictForecast(JobStore.Reader reader, Instant now) {

  /// Returns the reply to a create whose ID is in use, or null if it is free.
  public Reply.@Nullable Stored sameId(JobCommand.CreateJob create) {
    Job job = reader.job(create.spec().id());
    if (job == null) {
      return null;
    }
    Job holder = holder(create.spec());
    if (holder != null && holder.number() == job.number()) {
      return Reply.Stored.found(holder, Reply.Match.UNIQUE_KEY);
    }
    Reply reply = NewJobs.sameIdReply(create, job, reader.fingerprint(job.number()));
    if (reply instanceof Reply.Refused(Problem problem)) {
      throw new ProblemException(problem);
    }
    return (Reply.Stored) reply;
  }

  /// Checks a trigger of a job that isn't cancelled.
  public void checkTrigger(Job job) {
    refuseIf(uniqueConflict(job));
    refuseIf(StepTransitions.childConflict(job, "triggered", reader.notes()));
  }

  /// Checks whether the executions of a job allow a new spec.
  public void checkReplacement(Job job, JobSpec spec) {
    refuseIf(
        StepTransitions.replacementConflict(
            job, spec, () -> reader.entries(job.number()), reader.notes(), () -> true));
  }

  /// Returns whether the job's unique key and the stored steps let a past time run again.
  public boolean canRepeat(Job job, Instant due) {
    StepRecords records = StepRecords.of(reader.notes(), job.number(), due);
    return uniqueConflict(job) == null
        && RedeliveredSteps.conflict(job, due, false, records, reader.notes()) == null;
  }

  /// Like [#canRepeat], except that a completed parent doesn't run again if only its children do.
  public boolean canRedeliverInBulk(Job job, Execution execution) {
    if (execution.outcome() == Outcome.COMPLETED
        && StepRecords.hasFailedChildren(reader.notes(), job.number(), execution.due())) {
      return uniqueConflict(job) == null;
    }
    return canRepeat(job, execution.due()) && !followsPredecessor(job, execution);
  }

  /// Returns whether an execution was skipped because of a predecessor. A bulk redelivery leaves it
  /// to that of the predecessor.
  private boolean followsPredecessor(Job job, Execution execution) {
    DependentRun run =
        execution.outcome() == Outcome.SKIPPED && DependentRuns.isDependent(job)
            ? reader.dependencies().run(job.number(), DependentRun.of(job, execution.due()))
            : null;
    return run != null && execution.due().equals(run.skippedAt());
  }

  private @Nullable Problem uniqueConflict(Job job) {
    return UniqueJobs.conflictWith(holder(job.spec()), job.spec());
  }

  private @Nullable Job holder(JobSpec spec) {
    Uniqueness unique = spec.policies().unique();
    return unique == null
        ? null
        : UniqueJobs.holder(spec.id().namespace(), unique.key(), reader, now);
  }

  private static void refuseIf(@Nullable Problem conflict) {
    if (conflict != null) {
      throw new ProblemException(conflict);
    }
  }
}
