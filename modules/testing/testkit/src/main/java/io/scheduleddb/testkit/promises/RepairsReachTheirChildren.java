package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A repair of a failed parent repeats the failed children of all groups that it waited for at
/// once. No redelivery repeats a child or other descendant that a restart has replaced.
public final class RepairsReachTheirChildren extends Promise {
  /// What the log shows of a one-time job, as of the previous entry.
  private static final class Member {
    private final JobId id;
    private final @Nullable Member parent;
    private boolean isReplaced;
    private @Nullable JobStatus status;

    Member(JobId id, @Nullable Member parent) {
      this.id = id;
      this.parent = parent;
    }

    boolean descendsFromReplaced() {
      return isReplaced || (parent != null && parent.descendsFromReplaced());
    }
  }

  private final ReferenceReplica replica;
  private final JobStore.Reader store;
  private final SimulationTrace trace;
  private final Map<JobId, Member> members = new LinkedHashMap<>();

  /// The children that a repair hasn't reopened yet.
  private final Set<JobId> owed = new LinkedHashSet<>();

  public RepairsReachTheirChildren(SimulatedCluster cluster, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.store = replica.reader();
    this.trace = trace;
  }

  /// Checks the entries that have been committed since the last call.
  public void catchUp() {
    replica.catchUp((entry, replies) -> {
      List<Member> replaced =
          members.values().stream()
              .filter(each -> each.descendsFromReplaced() && each.status == JobStatus.FAILED)
              .toList();
      for (int i = 0; i < replies.size(); i++) {
        Command command = entry.commands().get(i).unwrapped();
        trace.note(entry.time(), "log", entry.position(), command, "->", replies.get(i));
        applied(command, replies.get(i));
      }
      for (Member each : members.values()) {
        Job job = store.job(each.id);
        each.status = job == null ? null : job.status();
      }
      replaced.forEach(each ->
          check(each.status == null || each.status.isFinal(), "a replaced child ran", each.id));
      owed.removeIf(id -> Objects.requireNonNull(members.get(id)).status != JobStatus.FAILED);
      check(
          owed.isEmpty() || store.dependencies().firstSignal() != null,
          "a repair left out a failed child",
          owed);
    });
  }

  private void applied(Command command, Reply reply) {
    if (command instanceof JobCommand.CreateChildren create
        && reply instanceof Reply.ChildrenCreated created) {
      Member parent = members.computeIfAbsent(create.parent(), id -> new Member(id, null));
      created.ids().forEach(id -> members.putIfAbsent(id, new Member(id, parent)));
    } else if (command instanceof ManualRunCommand.RedeliverExecution redeliver
        && reply instanceof Reply.Placed) {
      boolean restarts = redeliver.options().steps() == RedeliveryOptions.Steps.RESTART;
      for (Member child : members.values()) {
        if (child.parent != null && child.parent.id.equals(redeliver.id())) {
          child.isReplaced |= restarts;
          if (!child.isReplaced
              && child.status == JobStatus.FAILED
              && child.parent.status == JobStatus.FAILED) {
            owed.add(child.id);
          }
        }
      }
    }
  }
}
