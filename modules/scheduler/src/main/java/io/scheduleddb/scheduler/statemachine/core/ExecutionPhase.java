package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How far an open execution has come. This is the only definition of whether it has started: every
/// operation switches over the phase, as in the table of `docs/reference/phases.md`.
///
/// The phase isn't stored. It follows from the entry, the queue ticket, the latest lease, the
/// slot's grant and the leader's calls in flight.
public sealed interface ExecutionPhase {
  /// It hasn't started, and its start time is in the future.
  public record Scheduled() implements ExecutionPhase {}

  /// It hasn't started, and waits for its queue, a worker, another execution or a resume.
  public record Waiting() implements ExecutionPhase {}

  /// A worker has given back its lease.
  ///
  /// @param hasProgress whether a checkpoint, a step or an earlier attempt shows that work may have
  ///   been done
  public record Released(StoredLease lease, boolean hasProgress) implements ExecutionPhase {}

  /// The log doesn't show whether its call is in flight, for example after a failover.
  public record PossiblyCalling() implements ExecutionPhase {}

  /// It waits again, but a call may have been made that was never recorded.
  public record PossiblyCalled() implements ExecutionPhase {}

  /// This leader is making its call.
  public record Calling() implements ExecutionPhase {}

  /// A worker or the receiver of a callback holds its lease.
  public record Leased() implements ExecutionPhase {}

  /// Its attempt is in progress without a lease: it sleeps, waits for children, or waits for a
  /// worker to resume it.
  public record Suspended() implements ExecutionPhase {}

  /// An attempt has failed, and the next one hasn't started.
  public record InBackoff() implements ExecutionPhase {}

  /// Returns whether an attempt may be in progress, which only a cancellation may interrupt.
  default boolean mayBeRunning() {
    return switch (this) {
      case Calling _, PossiblyCalling _, Leased _, Suspended _ -> true;
      case Scheduled _, Waiting _, Released _, PossiblyCalled _, InBackoff _ -> false;
    };
  }

  /// Returns whether it is certain that none of the execution's work has been done.
  default boolean isUnstarted() {
    return switch (this) {
      case Scheduled _, Waiting _ -> true;
      case Released released -> !released.hasProgress;
      case Calling _, PossiblyCalling _, PossiblyCalled _, Leased _, Suspended _, InBackoff _ ->
          false;
    };
  }

  /// Returns whether a call may have been made that isn't recorded.
  default boolean mayHaveCall() {
    return switch (this) {
      case Calling _, PossiblyCalling _, PossiblyCalled _ -> true;
      case Scheduled _, Waiting _, Released _, Leased _, Suspended _, InBackoff _ -> false;
    };
  }

  /// Derives the phase of an entry.
  ///
  /// @param inFlight the scheduled times of the job's calls in flight, or null if the command
  ///   doesn't list them
  static ExecutionPhase of(
      Job job, SlotEntry entry, @Nullable List<Instant> inFlight, ReadContext context) {
    if (context.isSuspended(entry)) {
      return new Suspended();
    }
    if (entry.state() == LEASED) {
      return new Leased();
    }
    if (inFlight != null && inFlight.contains(entry.due())) {
      // Only a timed entry has a call. Otherwise the listed call has just ended.
      if (entry.state() instanceof Timed || !context.has(LogFeature.EXECUTION_PHASES)) {
        return new Calling();
      }
    }
    // A lease exists only through the log, so a failover leaves no doubt about a worker's
    // execution.
    boolean isWorker = job.spec().target() instanceof Target.Worker;
    boolean hadUrl = isWorker && context.note(entry, ExecutionNote.CALLED) != null;
    boolean makesCalls = !isWorker || hadUrl || !context.has(LogFeature.EXECUTION_PHASES);
    if (makesCalls
        && (GrantTransitions.mayHaveStarted(entry, context)
            || (inFlight == null && mayBeStarting(job, entry, context)))) {
      return new PossiblyCalling();
    }
    QueueTicket ticket = context.ticket(entry);
    boolean wasTried =
        hadUrl
            || (makesCalls && ticket != null && ticket.tried())
            || context.note(entry, ExecutionNote.TRIED) != null;
    StoredLease lease = context.store().leases().lease(entry.job(), entry.due());
    if (lease != null
        && lease.phase() == StoredLease.Phase.RELEASED
        && lease.attempt() == entry.attempt()) {
      return new Released(
          lease,
          wasTried
              || !entry.isFirst()
              || lease.progress().checkpoint() != null
              || StepRecords.stateOf(context.notes(), entry).hasProgress());
    }
    if (!entry.isFirst()) {
      return new InBackoff();
    }
    if (wasTried) {
      return new PossiblyCalled();
    }
    boolean isAhead =
        entry.state() instanceof Timed(Instant at)
            && at.isAfter(context.now())
            && (ticket == null || ticket.stage() == QueueTicket.Stage.AHEAD);
    return isAhead ? new Scheduled() : new Waiting();
  }

  /// Returns whether this leader may have started a call. It locks a job while it records a call
  /// that may pause the job, but not for the report of a callback.
  private static boolean mayBeStarting(Job job, SlotEntry entry, ReadContext context) {
    return job.spec().target().lease() == null
        ? !entry.at().isAfter(context.now())
        : GrantTransitions.mayHaveBegun(entry, context);
  }
}
