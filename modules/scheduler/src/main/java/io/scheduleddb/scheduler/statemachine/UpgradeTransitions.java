package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.JobCommand.UpgradeJobs;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;

/// Applies the defaults of 2.0 to the jobs that `JobUpgrader` has selected.
final class UpgradeTransitions {
  private UpgradeTransitions() {}

  /// Records that a new cluster has no jobs to upgrade.
  static void skip(ApplyContext context) {
    if (QueueTickets.hasExclusiveKeys(context)) {
      context.writer().setUpgradedThrough(UpgradeJobs.ALL);
    }
  }

  static Reply upgrade(UpgradeJobs command, ApplyContext context) {
    context.effects().add(new Inbox.Message.JobsUpgraded());
    if (command.through() <= context.writer().upgradedThrough()) {
      return new Reply.Stale();
    }
    for (UpgradeJobs.Upgrade upgrade : command.jobs()) {
      Job job = context.writer().job(upgrade.job());
      if (job != null && !job.status().isFinal()) {
        // Children that have begun to wait for the key must be able to borrow it.
        if (QueueTickets.holdsKey(job.spec(), context)) {
          context
              .entries(job)
              .forEach(entry -> StepOperations.updateChildren(job, entry.due(), context));
        }
        if (job.spec().retry().isTimedAs(RetryPolicy.FORMER_SHORT)) {
          replaceRetries(job, upgrade, context);
        }
      }
    }
    context.writer().setUpgradedThrough(command.through());
    return new Reply.Done();
  }

  private static void replaceRetries(Job job, UpgradeJobs.Upgrade upgrade, ApplyContext context) {
    RetryPolicy policy =
        new RetryPolicy(
            upgrade.maxAttempts(),
            RetryPolicy.DEFAULT.initialBackoff(),
            RetryPolicy.DEFAULT.multiplier(),
            upgrade.maxBackoff(),
            RetryPolicy.DEFAULT.jitter(),
            null,
            upgrade.giveUpAfter(),
            job.spec().retry().on(),
            true,
            job.spec().retry().afterShutdown());
    JobSpec spec = job.spec().copy(it -> it.retry = policy);
    Job after = job.replaced(spec, job.nextDue(), job.executions(), context.now());
    boolean isMarked = context.writer().calendars().needsRescheduling(job.number());
    context.open(job.number()).timedOr(LEASED).stream().toList().forEach(context::changed);
    context.writer().replace(job, after, context.writer().fingerprint(job.number()));
    if (isMarked) {
      CalendarTransitions.markForRescheduling(after, context);
    }
  }
}
