package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.policy.ShutdownReturns;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.queue.ReportedRateLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Applies the reports of workers and callback receivers.
final class LeaseReportTransitions {
  private static final ReportResult UNCHANGED = new ReportResult.Ended(null);
  private static final ReportResult COMPLETED =
      new ReportResult.Accepted(true, Outcome.COMPLETED, null);
  private static final Verdict SUCCESS = new Verdict.Final(Outcome.COMPLETED);

  private LeaseReportTransitions() {}

  static Reply report(LeaseCommand.ReportLeases command, ApplyContext context) {
    List<ReportResult> results = new ArrayList<>(command.reports().size());
    command
        .reports()
        .forEach(report -> results.add(apply(SuspendedLogs.continued(report, context), context)));
    return new Reply.LeasesReported(results);
  }

  private static ReportResult apply(LeaseCommand.Report report, ApplyContext context) {
    StoredLease lease = Leases.open(report.lease(), context);
    if (lease == null && Suspensions.isWakeRequest(report, context)) {
      return wake(report, context);
    }
    return lease == null ? applyWithoutLease(report, context) : apply(report, lease, context);
  }

  private static ReportResult apply(
      LeaseCommand.Report report, StoredLease lease, ApplyContext context) {
    if (LeaseReport.Release.UNDELIVERED.equals(report.action())
        && !UndeliveredLeases.wasLastResponse(lease, context)) {
      return UNCHANGED;
    }
    if (CrashReports.isCrash(report, context)) {
      return CrashReports.store(report.output(), lease, context);
    }
    if (lease.isOfWorker()) {
      context
          .events()
          .activeWorkers
          .add(
              new Inbox.Message.WorkerActive(
                  lease.holder().queue(), lease.holder().worker(), null));
    }
    storeOutput(report, lease, context);
    return switch (report.action()) {
      case LeaseReport.Heartbeat(var fraction, var message, var checkpoint) ->
          extend(lease, lease.progress().updated(fraction, message, checkpoint), context);
      case LeaseReport.SaveStep step ->
          withSteps(
              report,
              lease,
              context,
              steps -> {
                LeasedSteps.Saved saved = steps.saveValue(step, report.isLegacy());
                return new ReportResult.StepSaved(
                    saved.applied(),
                    null,
                    extend(lease, lease.progress(), context),
                    saved.order(),
                    null,
                    null);
              });
      case LeaseReport.BeginWaits(var waits) ->
          withSteps(
              report,
              lease,
              context,
              steps -> {
                Duration checkAfter = Suspensions.beginAndContinue(steps, waits, context);
                return new ReportResult.WaitsBegun(
                    extend(lease, lease.progress(), context), checkAfter, null, null);
              });
      case LeaseReport.Suspend _ when lease.isOfWorker() && lease.phase().stop() != null ->
          LeaseReleases.release(lease, Duration.ZERO, context);
      case LeaseReport.Suspend wait ->
          withSteps(
              report,
              lease,
              context,
              steps -> {
                Suspensions.suspend(steps, wait, context);
                AttemptOutputs.store(
                    lease, report.output(), AttemptOutput.SHORT_TEXT_BYTES, context);
                SuspendedLogs.keep(lease.id(), context);
                LeaseTransitions.recordPass(steps.job(), lease, context);
                return new ReportResult.Accepted(true, null, null);
              });
      case LeaseReport.Complete(var result) -> {
        Attempt attempt =
            LeaseTransitions.attempt(lease, result, null, null, null, context)
                .with(FailedSteps.completed(report, context));
        LeaseTransitions.end(lease, Phase.FAILED, attempt, SUCCESS, false, context);
        yield COMPLETED;
      }
      case LeaseReport.Fail fail ->
          report.retry() == null
              ? UNCHANGED
              : fail(
                  lease.saving(fail.checkpoint()),
                  fail,
                  report.retry(),
                  report.diagnostics(),
                  context);
      case LeaseReport.Release(var delay, var checkpoint, _) ->
          LeaseReleases.release(lease.saving(checkpoint), delay, context);
    };
  }

  private static ReportResult wake(LeaseCommand.Report report, ApplyContext context) {
    LeaseId id = report.lease();
    Supplier<ReportResult> wake =
        () -> {
          Suspensions.update(
              Objects.requireNonNull(context.steps(id.job(), id.due())), true, context);
          return new ReportResult.Accepted(true, null, null);
        };
    StoredLease ended = Objects.requireNonNull(context.writer().leases().lease(id.job(), id.due()));
    try {
      return report.marks().isEmpty()
          ? wake.get()
          : StepMarks.addWith(report, LeasedSteps.of(ended, context), _ -> wake.get());
    } catch (ProblemException refusal) {
      return new ReportResult.Rejected(refusal.problem());
    }
  }

  private static ReportResult.Extended extend(
      StoredLease lease, StoredLease.Progress progress, ApplyContext context) {
    StoredLease.Timing timing = lease.timing().beating(context.now());
    context.writer().leases().put(lease.with(timing, progress));
    return new ReportResult.Extended(timing.expiresAt(), lease.phase().stop());
  }

  private static ReportResult withSteps(
      LeaseCommand.Report report,
      StoredLease lease,
      ApplyContext context,
      Function<LeasedSteps, ReportResult> change) {
    try {
      LeasedSteps steps = LeasedSteps.of(lease, context);
      // All workers send a snooze in the same form.
      if (!(report.action() instanceof LeaseReport.SaveStep
          || report.action() instanceof LeaseReport.Snooze)) {
        steps.records().state().hasLegacyWorker = report.isLegacy();
      }
      return StepMarks.addWith(report, steps, change);
    } catch (ProblemException refusal) {
      return RefusedSteps.resolve(lease, refusal.problem(), context);
    }
  }

  private static void storeOutput(
      LeaseCommand.Report report, StoredLease lease, ApplyContext context) {
    AttemptOutput output = report.output();
    switch (report.action()) {
      case LeaseReport.Heartbeat _ -> {
        if (output.log() != null) {
          AttemptOutputs.put(lease.id(), lease.attempt(), output, context);
        }
      }
      case LeaseReport.Complete _ ->
          AttemptOutputs.store(lease, output, AttemptOutput.SHORT_TEXT_BYTES, context);
      case LeaseReport.Fail _ -> {
        if (report.retry() != null) {
          AttemptOutputs.store(lease, output, AttemptOutput.MAX_TEXT_BYTES, context);
        }
      }
      case LeaseReport.SaveStep _, LeaseReport.BeginWaits _, LeaseReport.Suspend _ -> {}
      case LeaseReport.Release _ ->
          AttemptOutputs.put(
              lease.id(),
              lease.attempt(),
              new AttemptOutput(SuspendedLogs.of(lease.id(), context), null, null),
              context);
    }
  }

  private static ReportResult fail(
      StoredLease lease,
      LeaseReport.Fail fail,
      Verdict verdict,
      AttemptDiagnostics diagnostics,
      ApplyContext context) {
    boolean returns = fail.isShutdown() && !fail.isFinal() && useShutdownReturn(lease, context);
    Attempt attempt =
        LeaseTransitions.attempt(
                lease,
                fail.result(),
                returns ? ErrorType.CANCELLED : ErrorType.WORK_FAILED,
                fail.error(),
                fail,
                context)
            .with(diagnostics);
    FailedSteps.failed(lease.id(), diagnostics.failedStep(), context);
    QueueTicket place =
        fail.isRateLimited() ? ReportedRateLimits.hold(lease, fail, attempt, context) : null;
    boolean isImmediate = returns || (place != null && verdict instanceof Verdict.Retry);
    LeaseTransitions.end(
        lease,
        Phase.FAILED,
        attempt,
        isImmediate ? new Verdict.Retry(context.now()) : verdict,
        false,
        context);
    SlotEntry retry = context.writer().entry(lease.job(), lease.due());
    if (retry == null) {
      return new ReportResult.Accepted(
          true, context.writer().outcome(lease.job(), lease.due()), null);
    }
    if (retry.state() == HELD) {
      if (place != null) {
        // It has left its queue, so it keeps the requested delay itself.
        context.putNote(
            retry,
            ExecutionNote.NOT_BEFORE,
            context.now().plus(Objects.requireNonNull(fail.retryAfter())));
      }
      return new ReportResult.Accepted(true, null, context.note(retry, ExecutionNote.NOT_BEFORE));
    }
    if (place == null) {
      return new ReportResult.Accepted(true, null, retry.at());
    }
    context.putTicket(place);
    return new ReportResult.Accepted(
        true, null, context.now().plus(Objects.requireNonNull(fail.retryAfter())));
  }

  /// Exempts the attempt of a lease from the retry policy, and returns false if that isn't allowed.
  private static boolean useShutdownReturn(StoredLease lease, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    SlotEntry entry = Objects.requireNonNull(context.entry(job, lease.due()));
    if (ShutdownReturns.left(context.notes(), job.spec(), lease) == 0
        || RetryRules.isTooOld(context.now(), job.spec().retry(), entry, context.notes())) {
      return false;
    }
    int used = ShutdownReturns.used(context.notes(), lease.job(), lease.due(), lease.attempt());
    context.putNote(entry, ExecutionNote.SHUTDOWNS, used + 1);
    return true;
  }

  /// Handles the two reports that count without an open lease: one that overtakes the record of its
  /// call, and a completion that arrives after its attempt was given up.
  private static ReportResult applyWithoutLease(LeaseCommand.Report report, ApplyContext context) {
    LeaseId id = report.lease();
    Job job = context.writer().job(id.job());
    SlotEntry entry = job == null ? null : context.entry(job, id.due());
    if (job != null && report.action() instanceof LeaseReport.Fail fail) {
      AttemptOutputs.reportedLate(report, fail.result(), context);
    }
    if (job == null || entry == null || entry.state() == LEASED || context.isSuspended(entry)) {
      return UNCHANGED;
    }
    if (!id.isOfWorker() && entry.attempt() == id.attempt() && entry.state() instanceof Timed) {
      // Ending an execution that its job hasn't advanced past would leave the job without a next
      // one.
      boolean awaitsAdvance =
          job.spec().schedule().recurring()
              && id.due().equals(job.nextDue())
              && job.status() != JobStatus.PAUSED;
      return awaitsAdvance
          ? new ReportResult.Rejected(
              Problem.of(
                  Problem.Kind.UNAVAILABLE, "the call isn't recorded yet; send the report again"))
          : apply(report, Leases.openEarly(job, entry, context), context);
    }
    return report.action() instanceof LeaseReport.Complete(var result)
        ? completeLate(job, entry, id, result, report, context)
        : UNCHANGED;
  }

  /// Accepts a completion after the lease has expired or the call has timed out, unless the next
  /// attempt may have begun. The success replaces the failure in the history.
  private static ReportResult completeLate(
      Job job,
      SlotEntry retry,
      LeaseId id,
      @Nullable String result,
      LeaseCommand.Report report,
      ApplyContext context) {
    StoredLease latest = context.writer().leases().lease(id.job(), id.due());
    StoredLease own = latest != null && latest.id().equals(id) ? latest : null;
    boolean givenUp = own == null ? !id.isOfWorker() : own.phase() == Phase.EXPIRED;
    boolean isNext =
        (givenUp && !retry.isFirst() && retry.attempt() == id.attempt() + 1)
            || (own != null
                && Objects.equals(context.note(retry, ExecutionNote.EXPIRED_AHEAD), own.fence()));
    // A job that has changed since the retry was due may have had a URL then.
    boolean mayBeCalled =
        !retry.at().isAfter(context.now())
            && (job.spec().target() instanceof Target.Http
                || !job.updatedAt().isBefore(retry.at()));
    if (!isNext || mayBeCalled) {
      return UNCHANGED;
    }
    Attempt attempt =
        own == null
            ? lateAttempt(id, result, context)
            : LeaseTransitions.attempt(own, result, null, null, null, context);
    AttemptOutputs.put(
        id, id.attempt(), report.output().limitedTo(AttemptOutput.SHORT_TEXT_BYTES), context);
    context.executions().remove(retry);
    AttemptTransitions.conclude(
        job,
        new ExecutionCommand.RecordAttempt(
            retry, attempt.with(FailedSteps.completed(report, context)), SUCCESS, false),
        context);
    return COMPLETED;
  }

  /// Returns the recorded call of an attempt that never became a lease, as a success that ends now.
  private static Attempt lateAttempt(LeaseId id, @Nullable String result, ApplyContext context) {
    Attempt call =
        context.writer().attempts(id.job(), id.due()).stream()
            .filter(each -> each.number() == id.attempt())
            .findFirst()
            .orElse(null);
    Instant started = call == null ? context.now() : call.result().startedAt();
    Attempt.Result success =
        new Attempt.Result(started, context.now(), 0, result, null, null, null);
    return call == null
        ? new Attempt(id.attempt(), "", context.position().index(), Duration.ZERO, success)
        : new Attempt(
            id.attempt(), call.node(), call.fence(), call.lateness(), success, call.waited());
  }
}
