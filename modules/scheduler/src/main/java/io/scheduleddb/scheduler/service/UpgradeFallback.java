package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PinnedCommands;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Keeps requests of release 1.1 working during a rolling upgrade. An explicit `overlap_policy:
/// skip` on a dependent job implies a field that 1.1 can't store, so such a job is then stored as
/// 1.1 would store it. A reported rate limit only delays its own retry, so that it doesn't block
/// the other reports of its batch. The output of an attempt is dropped for the same reason. A
/// trigger loses its trace context, which release 1.2 can't store. A cancellation doesn't advance
/// its job, as in release 1.3.
final class UpgradeFallback {
  private UpgradeFallback() {}

  /// Returns false if a draft asks for that field by name, which no request of 1.1 does.
  static boolean suits(List<JobDraft> drafts) {
    for (JobDraft draft : drafts) {
      if (draft.get(JobSchema.TRIGGERED_RUNS) == Policies.TriggeredRuns.SKIP) {
        return false;
      }
    }
    return true;
  }

  static CompletableFuture<Reply> submit(Replicator replicator, Command command) {
    CompletableFuture<Reply> reply = PinnedCommands.submit(replicator, command);
    Command older = older(command);
    return older == null
        ? reply
        : reply.exceptionallyCompose(failure ->
            PinnedCommands.isNotUpgraded(failure)
                ? PinnedCommands.submit(replicator, older)
                : CompletableFuture.failedFuture(failure));
  }

  static CompletableFuture<Reply> submitDeferred(Replicator replicator, Command command) {
    return replicator
        .submitDeferred(command)
        .exceptionallyCompose(failure ->
            PinnedCommands.isNotUpgraded(failure)
                ? submit(replicator, command)
                : CompletableFuture.failedFuture(failure));
  }

  /// Returns the command without that field, or null if it has none.
  private static @Nullable Command older(Command command) {
    return switch (command) {
      case Envelope envelope -> {
        Command older = older(envelope.command());
        yield older == null ? null : envelope.around(older);
      }
      case JobCommand.CreateJob create when skips(create) -> create.with(olderSpec(create));
      case JobCommand.ReplaceJob replace when skips(replace.job()) ->
          replace.with(olderSpec(replace.job()));
      case JobCommand.CreateJobs(var jobs, var key)
          when jobs.stream().anyMatch(UpgradeFallback::skips) ->
          new JobCommand.CreateJobs(
              jobs.stream().map(job -> job.with(olderSpec(job))).toList(), key);
      case LeaseCommand.ReportLeases(var reports)
          when reports.stream().anyMatch(report -> !older(report).equals(report)) ->
          new LeaseCommand.ReportLeases(reports.stream().map(UpgradeFallback::older).toList());
      case ManualRunCommand.TriggerJob trigger when trigger.trace() != null ->
          trigger.withoutTrace();
      case ManualRunCommand.CancelExecution cancel when cancel.advance() != null ->
          cancel.with(null);
      default -> null;
    };
  }

  private static LeaseCommand.Report older(LeaseCommand.Report report) {
    return report.action() instanceof LeaseReport.Fail fail && fail.isRateLimited()
        ? new LeaseCommand.Report(
            report.lease(),
            new LeaseReport.Fail(
                fail.error(), false, fail.retryAfter(), fail.result(), fail.checkpoint()),
            report.retry())
        : new LeaseCommand.Report(report.lease(), report.action(), report.retry());
  }

  private static boolean skips(JobCommand.CreateJob create) {
    return create.spec().policies().triggeredRuns() == Policies.TriggeredRuns.SKIP;
  }

  private static JobSpec olderSpec(JobCommand.CreateJob create) {
    return create.spec().copy(it -> it.policies = it.policies.with(Policies.TriggeredRuns.WAIT));
  }
}
