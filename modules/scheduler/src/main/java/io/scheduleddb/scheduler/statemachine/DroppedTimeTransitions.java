package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.DroppedTimes;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.DependentRuns;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reports the scheduled times that a recurring job drops, unless a later one starts within an
/// hour.
///
/// A job that drops times can look healthy throughout, so no incident reports them. They are
/// counted in the job's [DroppedTimes] until a later time has started. That needs no timer: they
/// are reported as soon as a drop shows that this start will be too late, or else once it has
/// happened. While the drops continue, they are reported at most once a day.
final class DroppedTimeTransitions {
  /// The margin covers the latency of an hourly job's next time.
  private static final Duration MAX_GAP = JobHealth.PATIENCE.plusMinutes(1);

  /// Less than a day, so that daylight saving time doesn't hide the loss of a nightly run.
  private static final Duration REPORT_INTERVAL = Duration.ofHours(22);

  private DroppedTimeTransitions() {}

  /// Returns whether a missed execution doesn't count as a failure: a pause has held it, or a newer
  /// execution is delivered instead.
  static boolean isExpectedMiss(Job job, StoredReason reason, ApplyContext context) {
    Instant next = job.nextDue();
    return reason == StoredReason.DUE_DURING_PAUSE
        || reason == StoredReason.SUPERSEDED_IN_PAUSE
        || reason == StoredReason.TRIGGERED_INSTEAD
        || (next != null && !next.isAfter(context.now()));
  }

  /// Called before the outcome has changed the job's health.
  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Job job = event.cause().origin() == Origin.SCHEDULED ? context.writer().job(event.job()) : null;
    if (job == null
        || !job.spec().schedule().recurring()
        || !context.has(LogFeature.DROPPED_TIMES)) {
      return;
    }
    switch (event.outcome()) {
      case MISSED, SKIPPED -> dropped(job, event, context);
      case COMPLETED, FAILED, TIMEOUT, UNKNOWN -> {
        DroppedTimes known = job.healthRecord().dropped();
        if (known != null && event.due().isAfter(known.first())) {
          Instant start = startOf(job, event.due(), context);
          settle(job, known, Objects.requireNonNullElse(start, context.now()), context);
          store(job, null, context);
        }
      }
      case CANCELLED -> {}
    }
  }

  private static void dropped(Job job, ExecutionEvents.Ended event, ApplyContext context) {
    StoredReason reason = StoredReason.of(event.reason());
    // Only a predecessor skips an execution without a policy, and that job reports its own trouble.
    if (reason.isIntended() || (event.outcome() == Outcome.SKIPPED && !event.concluded())) {
      return;
    }
    context.events().drop(job.number(), event.due());
    if (event.outcome() == Outcome.MISSED
        && event.concluded()
        && !isExpectedMiss(job, reason, context)
        && !(job.streak().notified() && job.streak().failures() > 0)) {
      Objects.requireNonNull(context.events().dropped.get(job.number())).isFailure = true;
    }
  }

  /// Counts the times that the command has dropped.
  static void finishCommand(ApplyContext context) {
    context
        .events()
        .dropped
        .forEach((number, drops) -> {
          Job job = context.writer().job(number);
          if (job == null || job.status() == JobStatus.CANCELLED) {
            return;
          }
          if (!drops.isFailure) {
            add(job, drops, context);
          } else if (drops.count > 1) {
            context.putNote(number, drops.first, ExecutionNote.MISSED_TIMES, drops.count);
          }
        });
    context.events().dropped.clear();
  }

  private static void add(Job job, ExecutionEvents.Drops drops, ApplyContext context) {
    DroppedTimes known = job.healthRecord().dropped();
    SlotEntry later = known == null ? null : firstScheduledAfter(job, known.first(), context);
    Instant start =
        later == null || later.due().isAfter(drops.first)
            ? null
            : startOf(job, later.due(), context);
    if (known != null && start != null) {
      settle(job, known, start, context);
      known = null;
    }
    DroppedTimes all =
        known == null
            ? new DroppedTimes(drops.first, drops.count, null)
            : known.plus(drops.first, drops.count);
    Instant reportedAt = all.reportedAt();
    Instant next = earliestStart(job, drops.last, context);
    // A report is put off only if the next time comes soon, and with it another chance to send it.
    boolean isPutOff =
        reportedAt != null
            && reportedAt.plus(REPORT_INTERVAL).isAfter(context.now())
            && next.isBefore(context.now().plus(REPORT_INTERVAL));
    // A long outage takes several commands, which should cause one report.
    boolean isReported =
        drops.count < DueTimes.MAX_AT_ONCE - 1 && !isPutOff && settle(job, all, next, context);
    store(job, isReported ? new DroppedTimes(all.first(), 0, context.now()) : all, context);
  }

  /// Reports the times if `start`, that of a later one, is too late. Returns whether it was.
  private static boolean settle(Job job, DroppedTimes times, Instant start, ApplyContext context) {
    if (times.count() == 0 || !start.isAfter(job.spec().startOf(times.first()).plus(MAX_GAP))) {
      return false;
    }
    NotificationRules rules = new PendingNotifications(job, context).rules();
    if (times.reportedAt() == null && times.count() < rules.after()) {
      return false;
    }
    String address = rules.address(true);
    if (address != null) {
      Notification.Place place =
          new Notification.Place(
              address, true, context.position().index(), job.number(), times.first());
      PendingNotifications.add(
          new Notification(
              place, Notification.Kind.DROPPED, Outcome.MISSED, times.count(), context.now()),
          context);
    }
    return true;
  }

  /// Returns the earliest possible start of a time after `due`, or [Instant#MAX] if there is none.
  private static Instant earliestStart(Job job, Instant due, ApplyContext context) {
    SlotEntry later = firstScheduledAfter(job, due, context);
    Job root =
        job.spec().schedule() instanceof Schedule.After
            ? context.writer().job(DependentRuns.root(job, context))
            : job;
    Instant next = later != null ? later.due() : root == null ? null : root.nextDue();
    return next == null
        ? Instant.MAX
        : Collections.max(List.of(job.spec().startOf(next), context.now()));
  }

  private static @Nullable SlotEntry firstScheduledAfter(
      Job job, Instant due, ApplyContext context) {
    return context.open(job.number()).regular().after(due).stream()
        .filter(entry -> entry.cause().origin() == Origin.SCHEDULED)
        .findFirst()
        .orElse(null);
  }

  /// Returns when an execution started, or null if it hasn't. The start of a call isn't logged, so
  /// its planned start stands for it.
  private static @Nullable Instant startOf(Job job, Instant due, ApplyContext context) {
    List<Attempt> attempts = context.writer().attempts(job.number(), due);
    if (!attempts.isEmpty()) {
      return attempts.getFirst().result().startedAt();
    }
    SlotEntry entry = context.entry(job, due);
    if (entry == null) {
      return null;
    }
    Instant firstPass = StepRecords.stateOf(context.notes(), entry).startedAt;
    StoredLease lease =
        entry.state() == LEASED ? context.writer().leases().lease(job.number(), due) : null;
    if (firstPass != null || lease == null) {
      return firstPass == null && entry.state() instanceof Timed(Instant at) ? at : firstPass;
    }
    return lease.timing().leasedAt();
  }

  private static void store(Job job, @Nullable DroppedTimes times, ApplyContext context) {
    context.writer().update(job, job.withHealth(job.healthRecord().copy(it -> it.dropped = times)));
  }
}
