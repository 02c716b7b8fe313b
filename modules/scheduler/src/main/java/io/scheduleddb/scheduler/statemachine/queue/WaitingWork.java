package io.scheduleddb.scheduler.statemachine.queue;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Limits how long queued executions wait for a worker, under `misfire_max_age` and
/// `worker_absence: misfire`. The deadline of a ticket is the next time at which to check it, or
/// the end of its suspension.
public final class WaitingWork {
  private static final Duration MIN_CHECK_INTERVAL = MisfireRules.GRACE.dividedBy(2);

  /// The interval between checks grows to this fraction of the wait, so that a backlog stays cheap.
  private static final int CHECK_DIVISOR = 10;

  /// Under `fire_last`, an execution ends this long before the next one, which could otherwise be
  /// skipped because of it.
  private static final Duration HANDOVER = Duration.ofSeconds(1);

  private WaitingWork() {}

  /// Returns what the ticket of a queued execution needs for a worker, or null if its job has none.
  static QueueTicket.@Nullable Work work(Job job, SlotEntry entry, ApplyContext context) {
    StepState state =
        job.spec().target() instanceof Target.Worker
            ? StepRecords.stateOf(context.notes(), entry)
            : null;
    return state != null && state.hasProgress()
        ? withDeadline(
            state.hasSteps() ? ResumableHandlers.marked(state.handler) : state.handler,
            retryExpiry(job, entry, context),
            null,
            context)
        : newWork(job, entry, context);
  }

  /// Like [#work], for an execution that has no steps and has never been suspended.
  static QueueTicket.@Nullable Work newWork(Job job, SlotEntry entry, ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker worker)) {
      return null;
    }
    return withDeadline(
        worker.handler(),
        maxAgeDeadline(job, entry, context),
        misfiresWithoutWorker(job, entry, context) ? context.now().plus(MisfireRules.GRACE) : null,
        context);
  }

  private static QueueTicket.Work withDeadline(
      String handler, @Nullable Instant maxAge, @Nullable Instant check, ApplyContext context) {
    Instant deadline = maxAge == null || (check != null && check.isBefore(maxAge)) ? check : maxAge;
    if (deadline != null) {
      context.events().expiresAt(deadline);
    }
    return new QueueTicket.Work(handler, deadline);
  }

  private static @Nullable Instant maxAgeDeadline(Job job, SlotEntry entry, ApplyContext context) {
    Duration maxAge = job.spec().policies().misfireMaxAge();
    if (maxAge == null
        || !entry.isFirst()
        || entry.cause().origin() != SlotEntry.Origin.SCHEDULED) {
      return retryExpiry(job, entry, context);
    }
    Duration allowed = maxAge.compareTo(MisfireRules.GRACE) < 0 ? MisfireRules.GRACE : maxAge;
    QueueTicket ticket = entry.state() == QUEUED ? context.ticket(entry) : null;
    Instant planned = ticket == null ? entry.at() : ticket.asked();
    return QueuePromoter.startOfAge(job, entry, planned).plus(allowed).plusMillis(1);
  }

  private static @Nullable Instant retryExpiry(Job job, SlotEntry entry, ApplyContext context) {
    RetryRules.StartDeadline deadline = QueuePromoter.startDeadline(job, entry, context);
    return deadline == null ? null : deadline.at().plusMillis(1);
  }

  private static boolean misfiresWithoutWorker(Job job, SlotEntry entry, ApplyContext context) {
    Policies policies = job.spec().policies();
    Schedule schedule = job.spec().schedule();
    boolean drops =
        policies.misfire() == Misfire.SKIP
            || (policies.misfire() == Misfire.FIRE_LAST
                && schedule.recurring()
                && schedule.hasInstants());
    return policies.workerAbsence() == Policies.WorkerAbsence.MISFIRE
        && drops
        && entry.cause().equals(Cause.SCHEDULE)
        && ExecutionPhase.of(job, entry, List.of(), context).isUnstarted();
  }

  /// Updates the queued executions of a replaced job, which may have gained, lost or changed its
  /// handler.
  static void retarget(Job before, Job after, ApplyContext context) {
    if (!(before.spec().target() instanceof Target.Worker)
        && !(after.spec().target() instanceof Target.Worker)) {
      return;
    }
    boolean movesExpiry =
        !Objects.equals(before.spec().retry().maxAge(), after.spec().retry().maxAge())
            && QueuePromoter.expiresRetries(context);
    if (hasSameWork(before.spec(), after.spec())
        && !movesExpiry
        && context.has(LogFeature.EXECUTION_PHASES)) {
      return;
    }
    for (SlotEntry entry : context.entries(after)) {
      QueueTicket ticket = entry.state() == QUEUED ? context.ticket(entry) : null;
      if (ticket != null) {
        QueueTicket changed = ticket.with(work(after, entry, context));
        if (!Objects.equals(ticket.placement().key(), ticket.placement().jobKey())) {
          // Its shared turn depends on the handler.
          changed = new KeyPromoter(ticket.placement().name(), context).place(changed);
          context.free(changed.placement());
        } else if (ticket.isPromoted()) {
          changed = changed.holdingKey();
        }
        if (!changed.equals(ticket)) {
          context.putTicket(changed);
        }
        context.free(ticket.placement());
      }
    }
  }

  /// Returns whether the tickets stay as they are, so that a backlog isn't read.
  private static boolean hasSameWork(JobSpec before, JobSpec after) {
    return Objects.equals(JobSchema.HANDLER.of(before), JobSchema.HANDLER.of(after))
        && before.policies().equals(after.policies())
        && before.placement().equals(after.placement())
        && before.offset().equals(after.offset())
        && before.schedule().recurring() == after.schedule().recurring()
        && before.schedule().hasInstants() == after.schedule().hasInstants();
  }

  /// @param wake handles the deadline of a suspended execution
  public static Reply expire(
      LeaseCommand.ExpireWaiting command, BiConsumer<Job, SlotEntry> wake, ApplyContext context) {
    LeaseStore.Writer leases = context.writer().leases();
    Front overdue = Front.upTo(context.now(), QueuePromoter.MAX_ADMITTED);
    for (QueueTicket ticket :
        context.has(LogFeature.BACKLOGS_TAKE_TURNS)
            ? overdue.readInTurn(leases::ticketDeadlines, QueueTicket::job)
            : leases.ticketDeadlines(overdue)) {
      Job job = Objects.requireNonNull(context.writer().job(ticket.job()));
      SlotEntry entry = context.entry(job, ticket.due());
      if (entry != null && context.isSuspended(entry)) {
        wake.accept(job, entry);
      } else if (entry != null
          && !(entry.state() == QUEUED && QueuePromoter.endIfTooOld(job, entry, ticket, context))) {
        check(job, entry, ticket, command.absent(), context);
      }
    }
    return new Reply.Done();
  }

  /// Applies the misfire policy if the worker is absent, and sets the next deadline of an execution
  /// that keeps waiting.
  private static void check(
      Job job,
      SlotEntry entry,
      QueueTicket ticket,
      List<QueueHandler> absent,
      ApplyContext context) {
    String handler = Objects.requireNonNull(ticket.work()).handler();
    if (entry.state() != QUEUED || !misfiresWithoutWorker(job, entry, context)) {
      context.putTicket(ticket.with(new QueueTicket.Work(handler, null)));
      return;
    }
    Instant now = context.now();
    boolean isAbsent =
        (ticket.stage().hasKey() || context.queues().keyConcurrency(ticket.placement()) == 0)
            // Polls aren't logged during a storage hold, so every worker seems absent.
            && !context.writer().storageHold().lastsThrough(now)
            && absent.contains(new QueueHandler(ticket.placement().name(), handler));
    Instant missedAt = isAbsent ? missedAt(job, entry, context) : null;
    if (missedAt != null && !missedAt.isAfter(now)) {
      QueuePromoter.miss(
          job,
          entry,
          ticket,
          "no worker was available for the handler \"" + handler + "\"",
          context);
      return;
    }
    Instant next =
        missedAt != null
            ? missedAt
            : now.plusMillis(
                Math.max(
                    MIN_CHECK_INTERVAL.toMillis(), ticket.waited(now).toMillis() / CHECK_DIVISOR));
    Instant maxAge = maxAgeDeadline(job, entry, context);
    context.putTicket(
        ticket.with(
            withDeadline(
                handler, maxAge != null && maxAge.isAfter(now) ? maxAge : null, next, context)));
  }

  /// Returns when the misfire policy drops an execution if no worker appears, or null for never.
  private static @Nullable Instant missedAt(Job job, SlotEntry entry, ApplyContext context) {
    if (job.spec().policies().misfire() == Misfire.SKIP) {
      return context.now();
    }
    return context.open(job.number()).regular().after(entry.due()).stream()
        .filter(later -> later.cause().origin() == Origin.SCHEDULED)
        .findFirst()
        .map(later -> job.spec().startOf(later.due()).minus(HANDOVER))
        .orElse(null);
  }
}
