package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The executions of a one-time job run one after another. Under every overlap policy but `allow`,
/// a leader doesn't start a call until the job's previous call has ended, unless a trigger
/// specified `allow`. Under every policy, an execution is skipped only if its trigger specified
/// `skip`, and an execution never becomes a misfire just because it waited for another one.
final class OneTimeExecutionsNeverOverlap extends Promise {
  private final Set<Requested> requested = new HashSet<>();

  private record Requested(JobId job, Instant due, Overlap overlap) {}

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ManualRunCommand.TriggerJob trigger
        && trigger.overlap() != null
        && logged.reply() instanceof Reply.Placed placed) {
      requested.add(new Requested(history.id(), placed.due(), trigger.overlap()));
    }
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Overlap policy = history.spec().policies().overlap();
    if (history.recurring()
        || policy == Overlap.ALLOW
        || isRequested(Overlap.ALLOW, call.due(), history)) {
      return;
    }
    for (SeenCall other : history.calls().busy(call.now())) {
      // The simulated receiver stays busy with an aborted call, so use the log to determine whether
      // the call has ended.
      boolean ended = history.redeliveries().recorded(other.due()) >= other.attempt();
      boolean excused =
          other.epoch() != call.epoch()
              || history.calls().isLost(other)
              || isRequested(Overlap.ALLOW, other.due(), history);
      check(ended || excused, "concurrent calls", other, call, history);
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    if (history.recurring()) {
      return;
    }
    for (Execution execution : newest) {
      Instant due = execution.due();
      boolean skipped =
          execution.outcome() == Outcome.SKIPPED && !isRequested(Overlap.SKIP, due, history);
      check(!skipped, "a one-time job is skipped", execution, history);
    }
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (Command command : entry.commands()) {
      if (command instanceof ExecutionCommand.SkipExecutions skip
          && skip.outcome() == Outcome.MISSED
          && skip.entry().cause().equals(Cause.DEFERRED)) {
        Job job = node.reader().job(skip.entry().job());
        Duration age = Duration.between(skip.entry().due(), entry.time());
        check(
            StoredReason.DUE_DURING_PAUSE.text().equals(skip.reason())
                || (job != null && PauseExpiry.explains(skip.reason(), age, job.spec())),
            "an execution was missed because it waited for another",
            skip);
      }
    }
  }

  private boolean isRequested(Overlap overlap, Instant due, JobHistory history) {
    return requested.contains(new Requested(history.id(), due, overlap));
  }
}
