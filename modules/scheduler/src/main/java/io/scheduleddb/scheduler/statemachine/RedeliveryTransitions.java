package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.RedeliveryService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What making up for the past does: occurrences that are over are open again, and past instants of
/// the schedule that weren't delivered are.
///
/// # One after the other
///
/// A job may have thousands of them, and the dispatcher keeps what is due in memory. So the log
/// starts only a few at a time, one unless they may overlap; the others wait as those of
/// [OverlapTransitions] do, in no slot that is ever granted. Whatever ends one, or lets the job go
/// on, calls [#fill]. While a job is paused none starts.
public final class RedeliveryTransitions {
  /// So many may wait for a job; a cancel has to end all of them in one transaction.
  static final int MOST = RedeliveryService.Backfill.MOST;

  /// So many are started at once where they may overlap.
  private static final int TOGETHER = 100;

  private RedeliveryTransitions() {}

  static Reply redeliver(Command.RedeliverOccurrence wanted, ApplyContext context) {
    Instant due = wanted.due();
    Reply answered =
        IdempotencyTransitions.answeredBefore(
            wanted.key(), context, (job, _) -> new Reply.Placed(job, due, Origin.REDELIVERED));
    if (answered != null) {
      return answered;
    }
    Job job = context.writer().job(wanted.id());
    if (job == null) {
      return JobTransitions.notFound(wanted.id());
    }
    Problem objection = objection(job, due, context);
    if (objection != null) {
      return new Reply.Refused(objection);
    }
    int before = context.writer().redeliveries().reopen(job.number(), due);
    Cause cause = new Cause(Origin.REDELIVERED, null, before, wanted.reason());
    Job after = open(job, due, cause, context);
    fill(after, context);
    IdempotencyTransitions.note(wanted.key(), job, due, context);
    return new Reply.Placed(after, due, Origin.REDELIVERED);
  }

  static Reply redeliver(Command.RedeliverOccurrences wanted, ApplyContext context) {
    int taken = 0;
    for (Command.Recorded each : wanted.occurrences()) {
      Job job = context.writer().job(each.job());
      boolean same =
          each.at().equals(context.writer().redeliveries().recordedAt(each.job(), each.due()));
      if (job != null && same && objection(job, each.due(), context) == null) {
        int before = context.writer().redeliveries().reopen(each.job(), each.due());
        Cause cause = new Cause(Origin.REDELIVERED, null, before, wanted.reason());
        fill(open(job, each.due(), cause, context), context);
        taken++;
      }
    }
    return new Reply.Repaired(taken);
  }

  /// Why an occurrence can't be tried again; null when it can.
  private static @Nullable Problem objection(Job job, Instant due, ApplyContext context) {
    String which = "the occurrence of job \"" + job.id() + "\" at " + due;
    if (job.status() == JobStatus.CANCELLED) {
      return cancelled(job);
    }
    if (context.writer().entry(job.number(), due) != null) {
      return Problem.of(Problem.Kind.CONFLICT, which + " is still open");
    }
    if (context.writer().outcome(job.number(), due) == null) {
      return Problem.of(
          Problem.Kind.NOT_FOUND, "job \"" + job.id() + "\" has no execution of " + due);
    }
    if (due.isAfter(context.now())) {
      return Problem.of(Problem.Kind.CONFLICT, which + " isn't due yet");
    }
    return context.writer().redeliveries().count(job.number(), MOST) < MOST
        ? null
        : Problem.of(
            Problem.Kind.UNAVAILABLE,
            "job \"" + job.id() + "\" has " + MOST + " occurrences to make up for already");
  }

  static Reply backfill(Command.BackfillJob wanted, ApplyContext context) {
    Job job = context.writer().job(wanted.id());
    if (job == null || job.status() == JobStatus.CANCELLED) {
      return job == null ? JobTransitions.notFound(wanted.id()) : new Reply.Refused(cancelled(job));
    }
    int room = MOST - context.writer().redeliveries().count(job.number(), MOST);
    Instant purgedThrough = context.writer().earlyPurge().purgedThrough(job.id());
    int taken = 0;
    for (Instant due : wanted.dues()) {
      SlotEntry open = context.writer().entry(job.number(), due);
      Outcome outcome = context.writer().outcome(job.number(), due);
      Outcome presumed = EarlyPurgeTransitions.presumedOutcome(outcome, due, purgedThrough);
      boolean past = !due.isAfter(context.now());
      if (past && taken < room && open == null && isMissing(job, due, presumed, wanted.again())) {
        int before =
            outcome == null ? 0 : context.writer().redeliveries().reopen(job.number(), due);
        Cause cause = new Cause(Origin.BACKFILLED, wanted.overlap(), before, wanted.reason());
        job = open(job, due, cause, context);
        taken++;
      }
    }
    fill(job, context);
    return new Reply.Repaired(taken);
  }

  /// Whether a backfill delivers an instant that isn't open. What the schedule is still to come to
  /// is left to it, and what fell into a pause to the end of that.
  public static boolean isMissing(Job job, Instant due, @Nullable Outcome outcome, boolean again) {
    Instant next = job.status().isFinal() ? null : job.nextDue();
    return (next == null || due.isBefore(next)) && (again || outcome != Outcome.COMPLETED);
  }

  /// Opens an occurrence that has neither an entry nor an outcome; its attempts are numbered on.
  private static Job open(Job job, Instant due, Cause cause, ApplyContext context) {
    Job after = revived(job, due, context);
    context.park(after, context.slots().entry(due, job.number(), due, cause.before() + 1, cause));
    return after;
  }

  /// A one-time job that was over waits for its occurrence again. A recurring one stays over, but
  /// was touched just now, and so isn't forgotten before this is done.
  private static Job revived(Job job, Instant due, ApplyContext context) {
    if (!job.status().isFinal() || job.updatedAt().equals(context.now())) {
      return job;
    }
    Job after =
        job.spec().schedule().recurring()
            ? job.moved(job.status(), job.nextDue(), context.now())
            : job.moved(JobStatus.PENDING, due, context.now()).because(null);
    context.writer().update(job, after);
    return after;
  }

  /// An occurrence of a job has ended: if it made up for the past, the next one can start.
  static void ended(SlotEntry entry, ApplyContext context) {
    Job job = entry.cause().origin().isRepair() ? context.writer().job(entry.job()) : null;
    if (job != null) {
      fill(job, context);
    }
  }

  /// Starts as many of those that wait as there may be at once.
  static void fill(Job job, ApplyContext context) {
    if (job.status() == JobStatus.PAUSED) {
      return;
    }
    int started = context.writer().redeliveries().started(job.number()).size();
    SlotEntry next = context.writer().redeliveries().waiting(job.number());
    while (next != null && started < atOnce(job, next)) {
      context.unschedule(next);
      // Later than any time up to now: what was decided of it before mustn't hit it.
      context.move(job, next, context.now().plusMillis(1), next.attempt());
      started++;
      next = context.writer().redeliveries().waiting(job.number());
    }
  }

  private static int atOnce(Job job, SlotEntry entry) {
    Overlap wanted = entry.cause().overlap();
    Overlap overlap = wanted == null ? job.spec().policies().overlap() : wanted;
    return overlap == Overlap.ALLOW ? TOGETHER : 1;
  }

  /// The job is paused: what hasn't been tried waits until it goes on.
  static void hold(Job job, List<Instant> inFlight, ApplyContext context) {
    for (SlotEntry entry : context.writer().redeliveries().started(job.number())) {
      if (entry.isFirst()
          && !inFlight.contains(entry.due())
          && !GrantTransitions.mayHaveStarted(entry, context)) {
        context.unschedule(entry);
        context.park(job, entry);
      }
    }
  }

  private static Problem cancelled(Job job) {
    return Problem.of(Problem.Kind.CONFLICT, "job \"" + job.id() + "\" is cancelled");
  }
}
