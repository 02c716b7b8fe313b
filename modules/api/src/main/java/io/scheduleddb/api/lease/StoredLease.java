package io.scheduleddb.api.lease;

import io.scheduleddb.api.job.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The latest lease of an open execution. It is kept after it has ended, until the execution is
/// leased again or ends, because it holds the checkpoint and decides whether a late report counts.
///
/// @param job the job's number; together with `due`, it identifies the execution
/// @param fence the log index at which a worker got the lease, or the fence of a callback's call
/// @param cancelReason the user's reason for cancelling the execution, or null
public record StoredLease(
    long job,
    Instant due,
    int attempt,
    long fence,
    Holder holder,
    Timing timing,
    Progress progress,
    Phase phase,
    @Nullable String cancelReason) {

  /// Creates a lease without a reason for a cancellation.
  public StoredLease(
      long job,
      Instant due,
      int attempt,
      long fence,
      Holder holder,
      Timing timing,
      Progress progress,
      Phase phase) {
    this(job, due, attempt, fence, holder, timing, progress, phase, null);
  }

  /// Whether the lease is open, and otherwise how it ended. A completion ends the execution.
  public enum Phase {
    OPEN,
    /// Open, but the holder is asked to stop because of a cancel.
    CANCELLING,
    /// Open, but the holder is asked to stop because a later execution replaces this one.
    REPLACING,
    EXPIRED,
    FAILED,
    RELEASED,
    /// The execution is suspended or, if it is no longer `LEASED`, waits to be resumed.
    SUSPENDED;

    public boolean isOpen() {
      return this == OPEN || stop() != null;
    }

    /// Returns why the holder should stop, or null.
    public @Nullable StopReason stop() {
      return switch (this) {
        case CANCELLING -> StopReason.CANCELLED;
        case REPLACING -> StopReason.REPLACED;
        case OPEN, EXPIRED, FAILED, RELEASED, SUSPENDED -> null;
      };
    }
  }

  /// Who holds the lease.
  ///
  /// @param node the node that answered the poll or made the call
  /// @param queue the qualified name of the job's queue when the lease began; empty for none
  /// @param handler null for a callback
  /// @param awaitsResponse whether a report opened the lease before its call's response was
  ///   recorded
  /// @param isAhead whether the lease was beyond the `max` of its poll, and so may wait in the
  ///   worker
  public record Holder(
      String node,
      String queue,
      @Nullable String handler,
      @Nullable String worker,
      @Nullable String requestId,
      boolean awaitsResponse,
      boolean isAhead) {

    /// Returns the receiver of a call that `node` has made.
    public static Holder receiver(String node, String queue, boolean awaitsResponse) {
      return new Holder(node, queue, null, null, null, awaitsResponse, false);
    }
  }

  /// The times of the lease.
  ///
  /// @param expiresAt for a released lease, the end of the release's delay; for a suspended one,
  ///   the deadline of the wait
  /// @param terms the job's limits when the lease began
  /// @param lateness as in the attempt that is recorded when the lease ends
  /// @param waited as in that attempt
  public record Timing(
      Instant leasedAt,
      @Nullable Instant heartbeatAt,
      Instant expiresAt,
      LeaseTerms terms,
      Duration lateness,
      Duration waited) {

    /// Returns the times of a lease that begins at `now`.
    public static Timing starting(
        Instant now, LeaseTerms terms, Duration lateness, Duration waited) {
      Timing unlimited = new Timing(now, null, now, terms, lateness, waited);
      return unlimited.extendedTo(unlimited.deadlineAfter(now));
    }

    /// Returns a copy that doesn't expire before `until`.
    public Timing extendedTo(Instant until) {
      Instant latest = until.isAfter(expiresAt) ? until : expiresAt;
      return new Timing(leasedAt, heartbeatAt, latest, terms, lateness, waited);
    }

    /// Returns a copy with a heartbeat at `now`.
    public Timing beating(Instant now) {
      return new Timing(leasedAt, now, expiresAt, terms, lateness, waited)
          .extendedTo(deadlineAfter(now));
    }

    /// Returns when the `work_timeout` ends.
    public Instant workDeadline() {
      return leasedAt.plus(terms.workTimeout());
    }

    private Instant deadlineAfter(Instant signOfLife) {
      Duration silence = terms.heartbeatTimeout();
      return silence == null || signOfLife.plus(silence).isAfter(workDeadline())
          ? workDeadline()
          : signOfLife.plus(silence);
    }
  }

  /// What the holder has reported. Only the checkpoint passes to the next lease.
  ///
  /// @param checkpoint JSON text
  public record Progress(
      @Nullable Double fraction, @Nullable String message, @Nullable String checkpoint) {
    /// Returns a copy with the values that aren't null.
    public Progress updated(
        @Nullable Double fraction, @Nullable String message, @Nullable String checkpoint) {
      return new Progress(
          fraction == null ? this.fraction : fraction,
          message == null ? this.message : message,
          checkpoint == null ? this.checkpoint : checkpoint);
    }
  }

  /// Returns whether a worker holds the lease, as opposed to the receiver of a callback.
  public boolean isOfWorker() {
    return holder.handler() != null;
  }

  /// Returns whether the lease may still wait in its worker. A heartbeat or a step shows a start.
  public boolean mayBeHeld() {
    return phase.isOpen() && holder.isAhead && timing.heartbeatAt == null;
  }

  public boolean isSuspended() {
    return phase == Phase.SUSPENDED;
  }

  /// Returns what this lease's token identifies.
  public LeaseId id() {
    return new LeaseId(job, due, attempt, isOfWorker() ? fence : 0);
  }

  public StoredLease with(Timing timing, Progress progress) {
    return new StoredLease(job, due, attempt, fence, holder, timing, progress, phase, cancelReason);
  }

  public StoredLease in(Phase phase) {
    return new StoredLease(job, due, attempt, fence, holder, timing, progress, phase, cancelReason);
  }

  /// Returns a released copy whose execution may be leased again from `until`.
  public StoredLease released(Instant until) {
    Timing released =
        new Timing(
            timing.leasedAt,
            timing.heartbeatAt,
            until,
            timing.terms,
            timing.lateness,
            timing.waited);
    return with(released, progress).in(Phase.RELEASED);
  }

  /// Returns a copy whose holder is asked to stop because of a cancel.
  public StoredLease cancelling(@Nullable String reason) {
    return new StoredLease(
        job, due, attempt, fence, holder, timing, progress, Phase.CANCELLING, reason);
  }

  /// Returns a copy with `checkpoint`, unless that is null.
  public StoredLease saving(@Nullable String checkpoint) {
    return with(timing, progress.updated(null, null, checkpoint));
  }

  public StoredLease withoutCheckpoint() {
    return with(timing, new Progress(progress.fraction, progress.message, null));
  }

  /// Returns an ended lease that only passes a checkpoint to the attempt after `attempt`.
  public static StoredLease carrying(long job, Instant due, int attempt, String checkpoint) {
    Timing timing =
        Timing.starting(
            due,
            new LeaseTerms(LeaseTerms.DEFAULT_WORK_TIMEOUT, null),
            Duration.ZERO,
            Duration.ZERO);
    return new StoredLease(
        job,
        due,
        attempt,
        0,
        Holder.receiver("", "", false),
        timing,
        new Progress(null, null, checkpoint),
        Phase.FAILED);
  }
}
