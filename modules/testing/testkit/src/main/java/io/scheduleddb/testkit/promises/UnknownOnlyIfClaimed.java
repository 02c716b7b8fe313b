package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// An at-most-once execution ends as `unknown` only if a leader had claimed it. This holds if all
/// grants were logged in a format that has claims.
final class UnknownOnlyIfClaimed extends Promise {
  private final Set<ExecutionKey> claimed = new HashSet<>();
  private boolean allGrantsHaveClaims = true;

  private record ExecutionKey(long job, Instant due) {
    ExecutionKey(SlotEntry entry) {
      this(entry.job(), entry.due());
    }
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i);
      if (command instanceof SlotCommand.GrantSlot) {
        allGrantsHaveClaims &= LogFeature.CALL_CLAIMS.isIn(entry.format());
      } else if (command instanceof SlotCommand.ClaimCall claim
          && replies.get(i) instanceof Reply.Done) {
        claimed.add(new ExecutionKey(claim.entry()));
      }
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (allGrantsHaveClaims
        && logged.command() instanceof ExecutionCommand.SkipExecutions skip
        && skip.outcome() == Outcome.UNKNOWN
        && history.spec().policies().delivery() == Guarantee.AT_MOST_ONCE) {
      check(
          claimed.contains(new ExecutionKey(skip.entry())),
          "an at-most-once execution that no leader had claimed ended as unknown",
          skip);
    }
  }
}
