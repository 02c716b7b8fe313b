package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.PauseRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Calling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.InBackoff;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Leased;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.PossiblyCalling;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Released;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Scheduled;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Suspended;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase.Waiting;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// "Retry now": ends the backoff of a job's pending retries, and the delay of a released lease. If
/// the job has neither, it ends its sleeps.
///
/// Only the start time of an entry changes. The entry keeps its attempt number and its scheduled
/// time, and therefore its `webhook-id`. Queues, concurrency keys and limits apply to it as they do
/// to any retry.
final class RetryTransitions {
  /// Bounds the work of one log entry, beyond one wait for each execution. This needs no gate,
  /// because an execution had at most one wait before `LogFeature.CONCURRENT_WAITS`.
  private static final int MAX_FURTHER_WAITS = 1_000;

  private RetryTransitions() {}

  /// The result of checking a request.
  sealed interface Plan {
    /// The request is refused, or repeats an earlier one.
    record Answered(Reply reply) implements Plan {}

    /// The request is accepted.
    ///
    /// @param waiting the retries that may start, even during a pause
    /// @param movable those of them that need an earlier start time
    /// @param sleeping the executions whose sleeps end
    record Accepted(
        Job job, List<SlotEntry> waiting, List<SlotEntry> movable, List<SlotEntry> sleeping)
        implements Plan {}
  }

  static Reply retryNow(ManualRunCommand.RetryJob retry, ApplyContext context) {
    return switch (plan(retry, context)) {
      case Plan.Answered(Reply reply) -> reply;
      case Plan.Accepted plan -> apply(plan, retry, context);
    };
  }

  private static Reply apply(
      Plan.Accepted plan, ManualRunCommand.RetryJob retry, ApplyContext context) {
    Job job = plan.job;
    List<SlotEntry> sleeping = plan.sleeping;
    plan.waiting.forEach(entry -> HeldRetries.allow(job, entry, context));
    for (SlotEntry entry : plan.movable) {
      context.executions().move(job, entry, moved(entry, context).state());
    }
    sleeping.forEach(entry -> Suspensions.endSleeps(entry, context));
    boolean recordsSleep =
        retry.key() != null && !sleeping.isEmpty() && context.has(LogFeature.RECORDED_SLEEP_ENDS);
    IdempotencyTransitions.note(
        retry.key(), job, recordsSleep ? sleeping.getFirst().due() : null, context);
    return new Reply.Changed(job);
  }

  /// Decides whether a request is refused, and otherwise which executions it affects.
  static Plan plan(ManualRunCommand.RetryJob retry, ReadContext context) {
    Reply repeated =
        IdempotencyTransitions.repeatedRequestReply(
            retry.key(), context, (job, _) -> new Reply.Changed(job));
    if (repeated != null) {
      return new Plan.Answered(repeated);
    }
    Job job = context.store().job(retry.id());
    if (job == null) {
      return new Plan.Answered(Refusals.notFound(retry.id()));
    }
    Set<Instant> only = Set.copyOf(retry.only());
    List<SlotEntry> waiting =
        context.entries(job).stream()
            .filter(entry -> only.isEmpty() || only.contains(entry.due()))
            .filter(entry -> awaitsRetry(job, entry, retry, context))
            .toList();
    // A request that is meant for a retry must not end the sleeps of the job's other executions.
    List<SlotEntry> leased =
        waiting.isEmpty() && !retry.keepsSleeps()
            ? context.open(job.number()).in(LEASED).stream().toList()
            : List.of();
    Problem tooMany = tooManyWaits(job, leased, context);
    if (tooMany != null) {
      return new Plan.Answered(new Reply.Refused(tooMany));
    }
    List<SlotEntry> sleeping =
        leased.stream().filter(entry -> Suspensions.isSleeping(entry, context)).toList();
    if (job.status() == JobStatus.CANCELLED || (waiting.isEmpty() && sleeping.isEmpty())) {
      List<SlotEntry> open = context.entries(job);
      boolean isRunning =
          !retry.inFlight().isEmpty() || open.stream().anyMatch(entry -> entry.state() == LEASED);
      return new Plan.Answered(
          new Reply.Refused(
              noRetry(
                  job,
                  retry.keepsSleeps(),
                  open.stream().anyMatch(context::isSuspended),
                  isRunning)));
    }
    List<SlotEntry> movable =
        waiting.stream()
            .filter(each ->
                (each.state() == HELD && PauseRules.holdsRetry(job, each, context.notes()))
                    || isDelayed(job, each, retry, context))
            .toList();
    if (movable.stream().anyMatch(entry -> wouldBeLost(job, entry, context))) {
      return new Plan.Answered(
          Refusals.refused(
              Problem.Kind.UNAVAILABLE,
              "a failover is in progress, and job \"%s\" is at_most_once; nothing was changed"
                  .formatted(job.id())));
    }
    return new Plan.Accepted(job, waiting, movable, sleeping);
  }

  private static @Nullable Problem tooManyWaits(
      Job job, List<SlotEntry> entries, ReadContext context) {
    int further = 0;
    for (SlotEntry entry : entries) {
      StepRecords records = context.steps(entry.job(), entry.due());
      further += records == null ? 0 : Math.max(0, records.openWaits().size() - 1);
      if (further > MAX_FURTHER_WAITS) {
        return Problem.of(
            Problem.Kind.CONFLICT,
            "the executions of job \"%s\" have more than %d concurrent waits, which is too many to end at once; nothing was changed"
                .formatted(job.id(), MAX_FURTHER_WAITS));
      }
    }
    return null;
  }

  private static boolean awaitsRetry(
      Job job, SlotEntry entry, ManualRunCommand.RetryJob retry, ReadContext context) {
    return switch (ExecutionPhase.of(job, entry, retry.inFlight(), context)) {
      case InBackoff _ -> true;
      case Released _ ->
          entry.state() != HELD && (!entry.isFirst() || context.has(LogFeature.EXECUTION_PHASES));
      case PossiblyCalling _ -> !entry.isFirst();
      case Scheduled _, Waiting _, PossiblyCalled _, Calling _, Leased _, Suspended _ -> false;
    };
  }

  private static Problem noRetry(
      Job job, boolean keepsSleeps, boolean isSuspended, boolean isRunning) {
    return Problem.of(
        Problem.Kind.CONFLICT,
        "job \""
            + job.id()
            + "\" isn't waiting for a retry: "
            + whyNot(job, keepsSleeps, isSuspended, isRunning));
  }

  private static String whyNot(
      Job job, boolean keepsSleeps, boolean isSuspended, boolean isRunning) {
    if (isSuspended) {
      return keepsSleeps
          ? "it is suspended"
          : "it is waiting for its children, for an event, or for a worker to resume it";
    }
    if (job.status() != JobStatus.CANCELLED && isRunning) {
      return "an attempt is in flight";
    }
    return switch (job.status()) {
      case CANCELLED, COMPLETED -> "it is " + job.status().text();
      case FAILED, TIMEOUT -> "it has no attempts left; redeliver its execution instead";
      case PENDING, IN_PROGRESS, PAUSED -> "none of its open executions has a failed attempt";
    };
  }

  /// Returns whether a retry is still waiting for its backoff to end. Returns false if the retry is
  /// already due, if it is waiting for its queue, or if a deposed leader may be starting it.
  private static boolean isDelayed(
      Job job, SlotEntry entry, ManualRunCommand.RetryJob retry, ReadContext context) {
    QueueTicket ticket = context.ticket(entry);
    boolean pacedByQueue = ticket != null && ticket.stage() == QueueTicket.Stage.ADMITTED;
    return entry.state() instanceof Timed
        && !pacedByQueue
        && entry.at().isAfter(moved(entry, context).at())
        && !ExecutionPhase.of(job, entry, retry.inFlight(), context).mayBeRunning();
  }

  /// Returns whether moving the retry would end an at-most-once execution as unknown. That happens
  /// if the retry moves into a slot that a deposed leader still holds, because the next grant marks
  /// the entries there as uncertain.
  private static boolean wouldBeLost(Job job, SlotEntry entry, ReadContext context) {
    return job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
        && GrantTransitions.mayHaveStarted(moved(entry, context), context);
  }

  /// Returns the entry with a start time just after now. The start time is never before the
  /// scheduled time. The scheduled time can be later than the log's time if the previous attempt
  /// was started by a clock that is ahead of the log.
  private static SlotEntry moved(SlotEntry entry, ReadContext context) {
    Instant at = (entry.due().isAfter(context.now()) ? entry.due() : context.now()).plusMillis(1);
    return context.slots().entry(at, entry.job(), entry.due(), entry.attempt(), entry.cause());
  }
}
