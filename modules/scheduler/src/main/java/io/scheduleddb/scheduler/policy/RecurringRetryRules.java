package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.RetryPlanner.Successor;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Finds the execution that ends the retries of another, under `RetryPolicy.stopsAtNextExecution`.
/// That also applies to the descendants of a recurring job, because they keep its execution open.
record RecurringRetryRules(FollowingExecutions followers) {

  Successor successor(JobSpec spec, SlotEntry entry, Instant now) {
    // No scheduled time waits for a redelivery or a backfill.
    boolean yields =
        spec.retry().stopsAtNextExecution() && !entry.cause().origin().isRedeliveryOrBackfill();
    SlotEntry run = yields ? boundingRun(spec, entry) : null;
    if (run == null) {
      return new Successor.None();
    }
    if (followers.areWaiting(run, now)) {
      return waiting(entry);
    }
    try {
      Instant following = followers.start(run, now);
      return following == null
          ? new Successor.None()
          : new Successor.At(following, Duration.between(startOf(run), following));
    } catch (SearchDeferredException e) {
      // The next due time isn't known without an expensive search, and the job hasn't advanced past
      // the present yet.
      return waiting(entry);
    }
  }

  private Instant startOf(SlotEntry run) {
    Job job = followers.reader().job(run.job());
    if (job == null) {
      return run.due();
    }
    return job.spec().schedule() instanceof Schedule.After after
        ? run.due().plus(after.delay())
        : job.spec().startOf(run.due());
  }

  private Successor waiting(SlotEntry entry) {
    return new Successor.Waiting(RetryBudget.countedAttempt(followers.reader().notes(), entry));
  }

  /// Returns the execution whose successor ends the retries of `entry`: itself, or an open
  /// ancestor. Returns null if these rules don't apply.
  private @Nullable SlotEntry boundingRun(JobSpec spec, SlotEntry entry) {
    if (spec.schedule().recurring()) {
      return entry;
    }
    JobStore.Reader store = followers.reader();
    // The spec of a call in flight lacks the label that marks a child.
    Job job = store.job(entry.job());
    SlotEntry run = null;
    while (job != null && !job.spec().schedule().recurring()) {
      ParentLink parent = StepRecords.parentOf(store.notes(), job);
      run = parent == null ? null : store.openExecutions().entry(parent.job(), parent.due());
      job = run == null ? null : store.job(run.job());
    }
    return run;
  }
}
