package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.ChildGroup;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The steps of an execution, as the holder of its open lease changes them. A method that throws a
/// [ProblemException] has stored nothing.
record LeasedSteps(Job job, StoredLease lease, StepRecords records, ApplyContext context) {
  /// An estimate of the records of a step or child, without its name and value.
  static final int RECORD_BYTES = 256;

  /// Returns the steps of a lease, or throws if its execution can't be resumed.
  static LeasedSteps of(StoredLease lease, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    String handler = lease.holder().handler();
    if (handler == null) {
      throw conflict("only a worker's execution can have steps or be suspended");
    }
    if (!handler.equals(JobSchema.HANDLER.of(job.spec()))) {
      throw conflict("job \"%s\" no longer has the handler \"%s\"".formatted(job.id(), handler));
    }
    if (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
        || context.notes().note(lease.job(), lease.due(), ExecutionNote.AT_MOST_ONCE) != null) {
      throw conflict(
          "a job with delivery at_most_once can't have steps or be suspended, because resuming runs its handler again");
    }
    StepRecords records = context.steps(lease.job(), lease.due());
    if (records == null) {
      records = new StepRecords(context.notes(), lease.job(), lease.due(), new StepState());
      records.state().generation = context.position().index();
    }
    records.state().handler = handler;
    records.state().startedAt =
        Objects.requireNonNullElse(records.state().startedAt, lease.timing().leasedAt());
    return new LeasedSteps(job, lease, records, context);
  }

  /// Stores the value of a step, and returns false if it already has one.
  boolean saveValue(String name, String value, boolean isFailure) {
    StoredStep step = step(name, isFailure ? StoredStep.Kind.FAILURE : StoredStep.Kind.STEP);
    if (step.isDone()) {
      return false;
    }
    int bytes = Utf8Text.size(value);

    records.state().valueBytes += bytes;
    checkLimit(
        records.state().valueBytes,
        StepLimits.MAX_TOTAL_VALUE_BYTES,
        "bytes in the results of all steps");
    checkQuota(RECORD_BYTES + (long) bytes);
    records.putValue(context.notes(), name, value);
    save(step.ended(context.now()));
    return true;
  }

  /// Returns the stored step with this name, or a new one for [#save].
  StoredStep step(String name, StoredStep.Kind kind) {
    StoredStep stored = records.step(name);
    if (stored != null && stored.kind() != kind) {
      throw conflict(
          "the name \"%s\" is stored with the kind %s, and can't be used for the kind %s"
              .formatted(name, stored.kind().text(), kind.text()));
    }
    if (stored != null) {
      return stored;
    }
    StepState state = records.state();
    checkLimit(++state.steps, StepLimits.MAX_STEPS, "steps, sleeps and groups");
    // Only the end of a step is reported, so it counts from the previous one.
    Instant leasedAt = lease.timing().leasedAt();
    Instant start =
        state.progressAt == null || state.progressAt.isBefore(leasedAt)
            ? leasedAt
            : state.progressAt;
    return new StoredStep(
        name,
        kind,
        state.steps,
        lease.attempt(),
        kind == StoredStep.Kind.STEP ? start : context.now(),
        null,
        null,
        ChildGroup.EMPTY);
  }

  /// Stores the state, with a step unless that is null.
  void save(@Nullable StoredStep step) {
    if (step != null) {
      records.putStep(context.notes(), step);
      records.state().lastStep = step.name();
    }
    if (records.state().progressAt == null) {
      context.putNote(lease.job(), lease.due(), ExecutionNote.RESUMED, "");
    }
    records.state().progressAt = context.now();
    records.save(context.notes());
  }

  void checkQuota(long bytes) {
    if (!context.hasRoom(job.id().namespace(), bytes)) {
      check(StorageQuotas.moreBytes(job.id().namespace(), bytes, context));
    }
  }

  static void check(Reply.@Nullable Refused refusal) {
    if (refusal != null) {
      throw new ProblemException(refusal.problem());
    }
  }

  static void checkLimit(int amount, int limit, String what) {
    if (amount > limit) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE,
          "the execution would have %d %s, and the limit is %d".formatted(amount, what, limit));
    }
  }

  static ProblemException conflict(String detail) {
    return new ProblemException(Problem.Kind.CONFLICT, detail);
  }
}
