package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.JobCommand.UpgradeJobs;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.RetryDefaults;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives the unfinished jobs with a concurrency key or a fixed delay the defaults of 2.0, once all
/// nodes are upgraded. Earlier releases stored a policy of 15 seconds for them, and an application
/// never stores an unchanged declaration again.
///
/// The store has the progress, so a new leader continues, and jobs that are stored afterward keep
/// any policy. One page is in flight at a time.
public final class JobUpgrader implements LeaderTask {
  private static final int PAGE_JOBS = 128;
  private static final long PAGE_BYTES = 1 << 20;

  private final LeaderContext context;
  private boolean isDone;
  private boolean awaitsReply;

  public JobUpgrader(LeaderContext context) {
    this.context = context;
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    isDone = false;
    awaitsReply = false;
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.JobsUpgraded) {
      awaitsReply = false;
    }
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (isDone || awaitsReply || !context.fence().log().has(LogFeature.EXCLUSIVE_KEYS)) {
      return null;
    }
    long after = context.reader().upgradedThrough();
    isDone = after == UpgradeJobs.ALL;
    if (!isDone) {
      List<Job> page = context.reader().jobs(JobFilter.ALL, after, PAGE_JOBS, PAGE_BYTES).items();
      awaitsReply = true;
      context
          .commandSender()
          .send(
              new UpgradeJobs(
                  page.stream().filter(JobUpgrader::isAffected).map(this::upgrade).toList(),
                  page.isEmpty() ? UpgradeJobs.ALL : page.getLast().number()));
    }
    return null;
  }

  private static boolean isAffected(Job job) {
    return !job.status().isFinal()
        && (job.spec().placement().key() != null || JobSchema.FIXED_DELAY.of(job.spec()) != null);
  }

  private UpgradeJobs.Upgrade upgrade(Job job) {
    JobSpec spec = job.spec();
    String key = spec.placement().key();
    Queue queue = key == null ? null : context.reader().queues().queue(spec.placement().name());
    RetryPolicy policy =
        new RetryDefaults(
                context.options().defaults().maxAttempts(),
                RetryDefaults.holdsKey(key, queue, spec.policies().holdsKey()),
                JobSchema.FIXED_DELAY.of(spec))
            .standard()
            .retry();
    return new UpgradeJobs.Upgrade(
        job.number(), policy.maxAttempts(), policy.maxBackoff(), policy.giveUpAfter());
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }
}
