package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.model.SentNotification;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// A trigger is skipped only if it asks for that, and `fire_all` skips no time because of another.
/// A newer time replaces an older one only under `fire_last`, and only if that hasn't been called.
/// A report of dropped times names one that didn't run.
final class OnlyPoliciesDropWork extends Promise {
  private static final String OVERLAP = "an earlier execution";
  private static final String REPLACED = "a later time took its place";

  private final Set<ExecutionKey> mayBeSkipped = new HashSet<>();

  private final Set<ExecutionKey> checked = new HashSet<>();
  private final Set<ExecutionKey> dropped = new HashSet<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ManualRunCommand.TriggerJob trigger
        && trigger.overlap() == Overlap.SKIP
        && logged.reply() instanceof Reply.Placed placed) {
      mayBeSkipped.add(new ExecutionKey(placed.job().number(), placed.due()));
    }
    // The history shows only the newest of many times that are dropped together.
    if (logged.command() instanceof ExecutionCommand.SkipExecutions skip
        && skip.outcome() == Outcome.MISSED) {
      dropped.add(new ExecutionKey(skip.entry().job(), skip.entry().due()));
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    for (Execution execution : newest) {
      ExecutionKey key = new ExecutionKey(job.number(), execution.due());
      if (execution.outcome() == Outcome.MISSED || execution.outcome() == Outcome.SKIPPED) {
        dropped.add(key);
      }
      if (execution.outcome() != null && history.recurring() && checked.add(key)) {
        checkOutcome(key, execution, history);
      }
    }
  }

  @Override
  void drained(List<JobHistory> histories, List<SentNotification> notifications) {
    for (SentNotification each : notifications) {
      // A new schedule can drop a time that is still ahead, and has no outcome.
      boolean isChecked =
          each.reportsDroppedTimes()
              && histories.stream()
                  .anyMatch(job -> job.isStored() && each.names(job) && job.phases().size() == 1);
      String name = each.seen().id().replaceFirst("@.*", "");
      // The ID of an overflow job has no time.
      if (isChecked && !name.contains("overflow")) {
        Instant due = Instant.ofEpochMilli(Long.parseLong(name.replaceFirst(".*-", "")));
        check(
            dropped.contains(new ExecutionKey(each.place().job(), due)),
            "a time that wasn't dropped is reported",
            each);
      }
    }
  }

  private void checkOutcome(ExecutionKey key, Execution execution, JobHistory history) {
    String reason = Objects.requireNonNullElse(execution.reason(), "");
    Misfire misfire = history.spec().policies().misfire();
    if (execution.outcome() == Outcome.MISSED && reason.startsWith(REPLACED)) {
      check(misfire == Misfire.FIRE_LAST, "replaced without fire_last", execution, history);
      check(
          history.calls().arrivals(execution.due()).isEmpty(), "replaced after a call", execution);
    }
    if (execution.outcome() != Outcome.SKIPPED || !reason.startsWith(OVERLAP)) {
      return;
    }
    if (execution.origin() == Origin.TRIGGERED) {
      check(mayBeSkipped.contains(key), "a trigger was skipped", execution, history);
    } else {
      check(misfire != Misfire.FIRE_ALL, "fire_all lost a time", execution, history);
    }
  }
}
