package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what keeps an execution from being purged.
///
/// The history is also the record that prevents repeated runs, and many features depend on it. Each
/// such dependency is a [Pin]. A pin holds against every [Purge] that doesn't list it as
/// overridden, so a new one protects the history everywhere unless someone decides otherwise.
///
/// An instance serves one command.
final class PurgePins {
  /// A reason to keep an execution. The cheapest checks come first.
  enum Pin {
    /// It hasn't ended. No purge can override this.
    OPEN,
    /// Its job or the clock hasn't passed its scheduled time.
    UPCOMING,
    /// It is upcoming, and the job or a repeated definition could run at that time. Only the
    /// outcome prevents that, because a purge mark can't stand for a time in the future.
    ONLY_RECORD,
    /// Its job is within its `unique_for`, and is returned for duplicates.
    UNIQUE_WINDOW,
    /// A predecessor hasn't ended, and its signal would start the job again.
    EXPECTED_SIGNAL,
    /// A predecessor was skipped, and would signal again after a redelivery further upstream.
    REPEATED_SIGNAL,
    /// It has failed, or a redelivery would continue it or repeat it with its parent or its graph.
    REDELIVERY,
    /// Other jobs depend on its job, and may read its outcome.
    DEPENDENTS,
    /// A pending operation on its steps, children or followers reads its records.
    STEP_OPERATION,
    /// Its job has an unsent notification, which takes its details from the history.
    NOTIFICATION
  }

  /// A kind of purge, with the pins that it overrides.
  enum Purge {
    /// Removes a finished job after the retention, which is also when the history's guarantees end.
    RETENTION(
        Pin.UPCOMING,
        Pin.ONLY_RECORD,
        Pin.UNIQUE_WINDOW,
        Pin.EXPECTED_SIGNAL,
        Pin.REPEATED_SIGNAL,
        Pin.REDELIVERY,
        Pin.DEPENDENTS,
        Pin.STEP_OPERATION,
        Pin.NOTIFICATION),

    /// Removes what the leader has selected for `keep_completed` or to free space. The selection
    /// has already left out the jobs with notifications.
    EARLY(Pin.UPCOMING, Pin.DEPENDENTS, Pin.NOTIFICATION),

    /// Removes a one-time job to make room for a create.
    JOB_LIMIT(Pin.UPCOMING, Pin.DEPENDENTS),

    /// Removes a job's last execution near `max_bytes`; the job stays. A skipped predecessor would
    /// otherwise keep its dependent's history forever. The failure whose redelivery could skip it
    /// again is older, and so goes first.
    QUOTA_LAST(
        Pin.UPCOMING, Pin.UNIQUE_WINDOW, Pin.REPEATED_SIGNAL, Pin.STEP_OPERATION, Pin.NOTIFICATION),

    /// Removes an earlier execution near `max_bytes`. Failures go too, because a job that keeps
    /// failing would otherwise fill its namespace.
    QUOTA_EARLIER(
        Pin.UNIQUE_WINDOW,
        Pin.REPEATED_SIGNAL,
        Pin.REDELIVERY,
        Pin.DEPENDENTS,
        Pin.STEP_OPERATION,
        Pin.NOTIFICATION);

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Pin> respected;

    Purge(Pin... overridden) {
      List<Pin> ignored = List.of(overridden);
      respected =
          Stream.of(Pin.values()).filter(pin -> pin == Pin.OPEN || !ignored.contains(pin)).toList();
    }
  }

  private final ApplyContext context;
  private final boolean keepsAllOpen;

  /// Read on first use, because it can take thousands of rows.
  private @Nullable Set<Long> notifyingJobs;

  PurgePins(ApplyContext context) {
    this.context = context;
    this.keepsAllOpen = context.has(LogFeature.KEPT_OPEN_EXECUTIONS);
  }

  /// Returns whether a purge must keep an execution.
  ///
  /// @param outcome null if the execution has none
  boolean keeps(Purge purge, Job job, Instant due, @Nullable Outcome outcome) {
    return purge.respected.stream().anyMatch(pin -> holds(pin, purge, job, due, outcome));
  }

  /// Returns whether the retention must keep a finished job, which takes its executions with it.
  ///
  /// A finished recurring job keeps its status during a redelivery or backfill. Such an execution
  /// can end long after the job's last update, and its outcome is then due a retention of its own.
  ///
  /// @param before the time before which outcomes have expired
  boolean keepsExpired(Job job, Instant before) {
    return context.open(job.number()).stream()
            .anyMatch(entry -> keeps(Purge.RETENTION, job, entry.due(), null))
        || (keepsAllOpen
            && job.spec().schedule().recurring()
            && context.writer().earlyPurge().hasOutcomeSince(job.number(), before));
  }

  /// Returns whether a job goes with its last execution.
  static boolean isOver(Job job, PurgeStage stage, ApplyContext context) {
    return (job.status() == JobStatus.COMPLETED
            || (job.status() == JobStatus.CANCELLED && stage == PurgeStage.CANCELLATIONS))
        && !job.spec().schedule().recurring()
        && !context.hasOpen(job.number());
  }

  static IdOrigin origin(Job job, ApplyContext context) {
    return IdOrigin.of(context.writer().fingerprint(job.number()));
  }

  private boolean holds(Pin pin, Purge purge, Job job, Instant due, @Nullable Outcome outcome) {
    return switch (pin) {
      case OPEN ->
          context.entry(job, due) != null && (keepsAllOpen || keptOpenInFormat21(purge, job, due));
      case UPCOMING -> isUpcoming(job, due);
      case ONLY_RECORD ->
          isUpcoming(job, due) && (outcome == Outcome.COMPLETED || canRunAgain(job));
      case UNIQUE_WINDOW -> Uniqueness.isInWindow(job, context.now());
      case EXPECTED_SIGNAL -> LateSignals.areExpected(job, due, context);
      case REPEATED_SIGNAL -> LateSignals.canRepeat(job, due, context);
      case REDELIVERY -> outcome != Outcome.COMPLETED && servesRedelivery(job, due, outcome);
      case DEPENDENTS -> hasDependents(job);
      case STEP_OPERATION ->
          FollowerOutcomes.hasFollowers(job, context)
              || Stream.ofNullable(context.steps(job.number(), due))
                  .anyMatch(records -> StepOperations.needRecords(records, context));
      case NOTIFICATION -> notifyingJobs().contains(job.number());
    };
  }

  /// Returns whether a purge keeps an open execution in the log formats up to 21.
  private boolean keptOpenInFormat21(Purge purge, Job job, Instant due) {
    return switch (purge) {
      case EARLY, JOB_LIMIT -> true;
      case QUOTA_LAST, QUOTA_EARLIER -> false;
      case RETENTION -> {
        StoredLease lease = context.writer().leases().lease(job.number(), due);
        yield (lease != null && lease.phase().isOpen())
            || context.notes().note(job.number(), due, ExecutionNote.STEPS) != null;
      }
    };
  }

  private boolean isUpcoming(Job job, Instant due) {
    Instant next = job.status().isFinal() ? null : job.nextDue();
    return (next != null && !due.isBefore(next)) || !due.isBefore(context.now());
  }

  /// Returns false for a job that has ended permanently, and whose ID no caller can send again.
  private boolean canRunAgain(Job job) {
    return !isOver(job, PurgeStage.CANCELLATIONS, context)
        || origin(job, context) == IdOrigin.CALLER;
  }

  private boolean servesRedelivery(Job job, Instant due, @Nullable Outcome outcome) {
    boolean hasJobFailed =
        !job.spec().schedule().recurring()
            && (job.status() == JobStatus.FAILED || job.status() == JobStatus.TIMEOUT);
    return outcome == null
        || !PurgeStage.CANCELLATIONS.appliesTo(outcome)
        || hasJobFailed
        || job.spec().schedule() instanceof Schedule.After
        || hasDependents(job)
        || Stream.of(ExecutionNote.STEPS, ExecutionNote.CHECKPOINT, ExecutionNote.ABANDONED)
            .anyMatch(note -> context.notes().note(job.number(), due, note) != null);
  }

  private boolean hasDependents(Job job) {
    return !context.dependencies().dependents(job.number(), 0, 1).isEmpty();
  }

  private Set<Long> notifyingJobs() {
    if (notifyingJobs == null) {
      notifyingJobs = context.writer().earlyPurge().notifyingJobs();
    }
    return notifyingJobs;
  }
}
