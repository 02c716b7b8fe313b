package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keeps the latest executions of recurring jobs beyond the retention, which may be shorter than
/// the time between two of them. A job keeps at most three: its latest one, its latest run, and the
/// one whose failure makes it unhealthy. They go when a finished job is purged.
///
/// Kept executions stay at the front of the order by age, so every purge would examine them again.
/// The leader therefore learns of the last one, and has its next purge begin there (`Housekeeper`).
///
/// An instance serves one command.
final class LatestExecutions implements JobStore.Sweep {
  private final ApplyContext context;
  private final HistoryCommand.@Nullable Recorded after;
  private final boolean isEnabled;
  private final Map<Long, Owner> owners = new HashMap<>();
  private HistoryCommand.@Nullable Recorded lastKept;

  /// What the rule needs to know about a job.
  private record Owner(boolean isRecurring, @Nullable Instant failedDue) {}

  LatestExecutions(HistoryCommand.PurgeHistory command, ApplyContext context) {
    this.context = context;
    this.after = command.lastKept();
    this.isEnabled = context.has(LogFeature.KEPT_LATEST_EXECUTIONS);
  }

  @Override
  public HistoryCommand.@Nullable Recorded after() {
    return after;
  }

  @Override
  public boolean keeps(HistoryCommand.Recorded execution) {
    boolean isKept = isEnabled && isLatest(execution.job(), execution.due());
    if (isKept) {
      lastKept = execution;
    }
    return isKept;
  }

  /// Reports to the leader where its next purge can begin. Call this after the purge.
  void report() {
    if (lastKept != null) {
      context.effects().add(new Inbox.Message.Kept(lastKept));
    }
  }

  private boolean isLatest(long job, Instant due) {
    Owner owner = owners.computeIfAbsent(job, this::owner);
    if (!owner.isRecurring || due.equals(owner.failedDue)) {
      return owner.isRecurring;
    }
    EarlyPurgeStore.Writer store = context.writer().earlyPurge();
    Outcome outcome = context.writer().outcome(job, due);
    return outcome != null && outcome.isRun()
        ? !store.hasLaterRun(job, due)
        : !store.hasLaterOutcome(job, due);
  }

  /// A marker keeps nothing, because no later purge would remove it.
  private Owner owner(long number) {
    Job job = context.writer().job(number);
    return job == null || job.isDeclarationMarker()
        ? new Owner(false, null)
        : new Owner(job.spec().schedule().recurring(), job.healthRecord().failedDue());
  }
}
