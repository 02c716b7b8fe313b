package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An open execution with its job, and the times from which its delays count.
record OpenExecution(Job job, SlotEntry entry, JobStore.Reader reader) {

  /// A shorter lease may be just one round of snoozing or releasing.
  private static final Duration MIN_WORK = Duration.ofMinutes(1);

  /// Returns the latest of the times that aren't null.
  static Instant latest(Instant first, @Nullable Instant... others) {
    Instant latest = first;
    for (Instant other : others) {
      latest = other != null && other.isAfter(latest) ? other : latest;
    }
    return latest;
  }

  /// Returns its planned start, or that of the first execution that it has replaced, but no time
  /// before the job's last resume.
  Instant start(Instant now) {
    HealthRecord record = job.healthRecord();
    Instant first = record.replacedSince();
    Instant due = first != null && first.isBefore(entry.due()) ? first : entry.due();
    return switch (entry.cause().origin()) {
      case SCHEDULED -> scheduledStart(job, due);
      case TRIGGERED -> notBeforeRequest(job, due);
      case REDELIVERED, BACKFILLED -> notBeforeRequest(job, firstTurn(now));
    };
  }

  /// Returns the time from which a job's execution at a scheduled time can be late.
  static Instant scheduledStart(Job job, Instant due) {
    Duration delay =
        job.spec().schedule() instanceof Schedule.After after && after.recurring()
            ? after.delay()
            : Duration.ZERO;
    return notBeforeRequest(job, job.spec().startOf(due).plus(delay));
  }

  /// A job that is created with a past time isn't late by itself.
  private static Instant notBeforeRequest(Job job, Instant planned) {
    return latest(planned, job.healthRecord().resumedAt(), job.createdAt());
  }

  /// Returns since when a due attempt has been waiting to start. An execution takes over the place
  /// of one that it replaces.
  Instant waitingSince() {
    QueueTicket ticket = entry.state() == ExecutionState.Untimed.QUEUED ? ticket() : null;
    if (ticket != null) {
      return entry.isFirst() && lease() == null ? ticket.since() : ticket.asked();
    }
    // A call limit can make each execution wait until the misfire policy drops it for the next.
    Instant first = job.healthRecord().replacedSince();
    return first != null
            && job.spec().policies().overlap() != Policies.Overlap.REPLACE
            && entry.due().equals(job.nextDue())
        ? first
        : entry.at();
  }

  /// Returns when a redelivery or backfill was first free to start, or `now` if it hasn't been.
  private Instant firstTurn(Instant now) {
    QueueTicket ticket = ticket();
    StoredLease lease = lease();
    Stream<Instant> attempts =
        entry.isFirst()
            ? Stream.empty()
            : reader.attempts(entry.job(), entry.due()).stream()
                .filter(each -> each.number() > entry.cause().before())
                .map(each -> each.result().startedAt().minus(each.waited()));
    return Stream.of(
            attempts,
            Stream.of(now, entry.at()),
            Stream.ofNullable(ticket).map(QueueTicket::since),
            Stream.ofNullable(lease)
                .filter(each -> each.attempt() > entry.cause().before())
                .map(each -> each.timing().leasedAt().minus(each.timing().waited())))
        .flatMap(times -> times)
        .min(Instant::compareTo)
        .orElseThrow();
  }

  /// Returns when it exceeds `overdue_after`.
  Instant overdueAt(Duration limit, Instant now) {
    return job.spec().notifications().overdueAfter() != null
        ? start(now).plus(limit)
        : inheritedOverdueAt(limit, now);
  }

  /// Returns when it exceeds a limit that isn't its job's own. That doesn't count sleeps and waits
  /// for events, because its author can't know them.
  Instant inheritedOverdueAt(Duration limit, Instant now) {
    Instant start = start(now);
    StepRecords records = start.plus(limit).isAfter(now) ? null : steps();
    if (records != null) {
      start = latest(start, lastEnd(OpenExecution::isIntended));
      if (isSuspended() && AwaitedWaits.of(records).stream().anyMatch(OpenExecution::isIntended)) {
        return Instant.MAX;
      }
    }
    return start.plus(limit);
  }

  private static boolean isIntended(StoredStep wait) {
    return wait.kind() == StoredStep.Kind.SLEEP || wait.kind() == StoredStep.Kind.EVENT;
  }

  /// Returns when the last of some of its steps and waits has ended, or null.
  @Nullable Instant lastEnd(Predicate<StoredStep> which) {
    StepRecords records = steps();
    if (records == null) {
      return null;
    }
    return records.steps().stream()
        .filter(which)
        .flatMap(step -> Stream.ofNullable(step.endedAt()))
        .max(Instant::compareTo)
        .orElse(null);
  }

  /// Returns when the job's latest failure ended, or null. A dropped time doesn't count.
  @Nullable Instant lastFailure() {
    Instant due = job.healthRecord().failedDue();
    Execution failed = due == null ? null : reader.execution(job.number(), due);
    return failed == null || failed.attempts().isEmpty() ? null : failed.recordedAt();
  }

  boolean hasLongLease(Instant now) {
    StoredLease lease = lease();
    return lease != null
        && lease.phase().isOpen()
        && lease.timing().leasedAt().plus(MIN_WORK).isBefore(now);
  }

  /// Returns the last heartbeat of its last lease if that was long, or null. Unlike [Sightings],
  /// this survives a failover.
  @Nullable Instant lastWork() {
    StoredLease lease = lease();
    Instant at = lease == null ? null : lease.timing().heartbeatAt();
    return lease != null && at != null && lease.timing().leasedAt().plus(MIN_WORK).isBefore(at)
        ? at
        : null;
  }

  /// Returns whether it is suspended, and hasn't been woken.
  boolean isSuspended() {
    return entry.state() == ExecutionState.Untimed.LEASED && reader.leases().isSuspended(entry);
  }

  /// Returns whether it waits for another execution of its job, which is judged instead.
  boolean isBehindAnother() {
    return entry.state() == ExecutionState.Untimed.PARKED
        || (entry.state() instanceof ExecutionState.Timed
            && entry.isFirst()
            && job.spec().policies().overlap() != Policies.Overlap.ALLOW
            && reader.hasOpenExecutionBefore(entry.job(), entry.due()));
  }

  @Nullable StepRecords steps() {
    return StepRecords.of(reader.notes(), entry.job(), entry.due());
  }

  @Nullable QueueTicket ticket() {
    return reader.queues().standing(QueuePlacement.NONE, entry.job(), entry.due()).ticket();
  }

  @Nullable StoredLease lease() {
    return reader.leases().lease(entry.job(), entry.due());
  }
}
