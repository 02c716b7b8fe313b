package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The steps of an execution, as the holder of its open lease changes them. A method that throws a
/// [ProblemException] has stored nothing.
///
/// @param storedBytes [StepState#storedBytes] before the change
record LeasedSteps(
    Job job, StoredLease lease, StepRecords records, int storedBytes, ApplyContext context) {
  /// An estimate of the records of a step or child, without its name and value.
  static final int RECORD_BYTES = 256;

  /// Returns the steps of a lease, or throws if its execution can't be resumed.
  static LeasedSteps of(StoredLease lease, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    String handler = lease.holder().handler();
    if (handler == null) {
      throw conflict("only a worker's execution can have steps or be suspended");
    }
    // A replacement that changes the handler leaves an execution its old one, and its old payload.
    boolean keepsHandler =
        job.spec().target() instanceof Target.Worker && context.has(LogFeature.RESUMABLE_RULES);
    if (!keepsHandler && !handler.equals(JobSchema.HANDLER.of(job.spec()))) {
      throw conflict("job \"%s\" no longer has the handler \"%s\"".formatted(job.id(), handler));
    }
    if (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
        || context.notes().note(lease.job(), lease.due(), ExecutionNote.AT_MOST_ONCE) != null) {
      throw conflict(
          "a job with delivery at_most_once can't have steps or be suspended, because resuming runs its handler again");
    }
    StepRecords records = context.stepsOrEmpty(lease.job(), lease.due());
    records.state().handler = handler;
    records.state().startedAt =
        Objects.requireNonNullElse(records.state().startedAt, lease.timing().leasedAt());
    return new LeasedSteps(job, lease, records, records.state().storedBytes(), context);
  }

  /// A step that has a value.
  ///
  /// @param applied false if it had one before
  record Saved(boolean applied, int order) {}

  /// Stores the value of a step, unless it already has one.
  ///
  /// @param isLegacy see [LeaseReport#isLegacy]
  Saved saveValue(LeaseReport.SaveStep report, boolean isLegacy) {
    String name = report.name();
    String value = report.value();
    StoredStep step =
        step(name, report.isFailure() ? StoredStep.Kind.FAILURE : StoredStep.Kind.STEP);
    if (step.isDone()) {
      return new Saved(false, step.order());
    }
    int bytes = Utf8Text.size(value);
    countValue(records.state(), bytes);
    charge(RECORD_BYTES + (long) bytes, Overdraft.STEPS);
    records.putValue(context.notes(), name, value);
    int order = records.finish(context.notes(), step, context.now()).order();
    StepProgress.stepStored(records, lease.attempt(), report, isLegacy, context);
    FailedSteps.stored(lease.id(), name, context);
    actedOn(step, true);
    save();
    return new Saved(true, order);
  }

  static void countValue(StepState state, int bytes) {
    state.valueBytes += bytes;
    if (state.valueBytes > StepLimits.MAX_TOTAL_VALUE_BYTES) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE,
          "the execution would have %d bytes in the results of all steps, and the limit is %d; store large data elsewhere and return its location, or move work to children"
              .formatted(state.valueBytes, StepLimits.MAX_TOTAL_VALUE_BYTES));
    }
  }

  /// Counts a new step, and returns its number.
  static int countStep(StepState state) {
    checkLimit(++state.steps, StepLimits.MAX_STEPS, "steps, sleeps, groups and events");
    return state.steps;
  }

  static void checkKind(@Nullable StoredStep stored, StoredStep.Kind kind) {
    if (stored != null && stored.kind() != kind) {
      throw conflict(otherKind(stored, kind));
    }
  }

  static String otherKind(StoredStep stored, StoredStep.Kind wanted) {
    return "the name %s is stored with the kind %s, and can't be used for the kind %s"
        .formatted(StepNames.quoted(stored.name()), stored.kind().text(), wanted.text());
  }

  /// Returns the stored step with this name, or a new one for [#save].
  StoredStep step(String name, StoredStep.Kind kind) {
    StoredStep stored = records.step(name);
    checkKind(stored, kind);
    if (stored != null) {
      return stored;
    }
    StepState state = records.state();
    // Only the end of a step is reported, so it counts from the previous one.
    Instant leasedAt = lease.timing().leasedAt();
    Instant start =
        state.progressAt == null || state.progressAt.isBefore(leasedAt)
            ? leasedAt
            : state.progressAt;
    return StoredStep.of(
        name,
        kind,
        countStep(state),
        lease.attempt(),
        kind == StoredStep.Kind.STEP ? start : context.now());
  }

  /// Notes that the handler has created or awaited a step.
  ///
  /// @param isNew whether it has created it. Continuing with an older step is no reaction to the
  ///   results that have come in since
  void actedOn(StoredStep step, boolean isNew) {
    StepState state = records.state();
    state.lastStep = step.name();
    state.hasOnlyEvents = false;
    if (isNew && state.isOrdered) {
      state.actedOnOrder = state.lastOrder();
    }
  }

  /// Stores the state with a step.
  void save(StoredStep step) {
    actedOn(step, records.step(step.name()) == null);
    records.putStep(context.notes(), step);
    save();
  }

  /// Stores the state.
  void save() {
    if (records.state().progressAt == null) {
      context.putNote(lease.job(), lease.due(), ExecutionNote.RESUMED, true);
    }
    records.state().progressAt = context.now();
    records.save(context.notes());
  }

  /// Checks the quota and charges the write budget.
  void charge(long bytes, Overdraft overdraft) {
    long counted = context.granted(overdraft).counted(bytes, storedBytes);
    if (!context.hasRoom(job.id().namespace(), counted, overdraft)) {
      check(StorageQuotas.moreBytes(job.id().namespace(), bytes, context));
    }
    WriteBudgetTransitions.chargeSteps(bytes, storedBytes, context);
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
