package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A backlog whose steps exceed the available space several times stays within a bound, and drains
/// without an operator. An execution that was snoozed for lack of space gets no worker, and so
/// doesn't run its step in vain, until there is room.
public final class RefusedStepsDrain extends Promise implements SimulationObserver {
  private final boolean checksSnoozes;
  private final Set<Long> snoozed = new HashSet<>();

  /// The leases of snoozed executions since the last command that may have used space.
  private final Set<LeaseId> resumed = new HashSet<>();

  private long newest = -1;

  /// @param checksSnoozes whether only lease commands change how much room there is
  public RefusedStepsDrain(boolean checksSnoozes) {
    this.checksSnoozes = checksSnoozes;
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (checksSnoozes && entry.position().index() > newest) {
      newest = entry.position().index();
      for (int i = 0; i < replies.size(); i++) {
        observe(entry.commands().get(i).unwrapped(), replies.get(i));
      }
    }
  }

  private void observe(Command command, Reply reply) {
    if (reply instanceof Reply.LeasesTaken taken) {
      taken.leases().stream()
          .map(each -> each.lease().id())
          .filter(lease -> snoozed.remove(lease.job()))
          .forEach(resumed::add);
    } else if (command instanceof LeaseCommand.ReportLeases(var reports)
        && reply instanceof Reply.LeasesReported(var results)
        && !results.isEmpty()
        && results.getFirst() instanceof ReportResult.Rejected(Problem problem)) {
      LeaseId lease = reports.getFirst().lease();
      check(!resumed.contains(lease), "a refused step ran again without room", lease, problem);
      if (problem.kind() == Problem.Kind.LEASE_ENDED) {
        snoozed.add(lease.job());
        resumed.clear();
      }
    } else if (command instanceof LeaseCommand) {
      resumed.clear();
    }
  }

  @Override
  public void onStateReset(SimulatedNode node) {}

  public void used(long bytes, long maxBytes) {
    check(bytes <= maxBytes, "steps exceed their allowance", bytes, maxBytes);
  }

  public void ended(long unfinishedJobs) {
    check(unfinishedJobs == 0, "a backlog of steps doesn't drain", unfinishedJobs);
  }
}
