package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// An unfinished one-time job accepts events, also while it is delayed, paused or waits for a
/// predecessor. Each event reaches exactly one of its executions, however often the job is replaced
/// or triggered before it starts.
public final class EventsFollowTheirJob extends Promise {
  private record Event(JobId job, String name) {}

  private final ReferenceReplica replica;
  private final SimulationTrace trace;
  private final Map<Event, Instant> recipients = new HashMap<>();

  public EventsFollowTheirJob(SimulatedCluster cluster, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.trace = trace;
  }

  /// Notes the events in a lease that a worker has received.
  public void received(GrantedLease lease) {
    for (String name : Objects.requireNonNull(lease.steps()).values().keySet()) {
      Instant other = recipients.put(new Event(lease.job(), name), lease.due());
      check(other == null || other.equals(lease.due()), "an event arrived twice", lease, name);
    }
  }

  /// Checks the whole log, once every execution has finished.
  public void checkAll() {
    replica.catchUp((entry, replies) -> {
      for (int i = 0; i < replies.size(); i++) {
        Command command = entry.commands().get(i).unwrapped();
        Reply reply = replies.get(i);
        trace.note(entry.time(), "log", entry.position(), command, "->", reply);
        if (command instanceof ManualRunCommand.SendEvent send) {
          check(
              !(reply instanceof Reply.EventSent)
                  || recipients.containsKey(new Event(send.id(), send.name())),
              "an event was lost",
              send);
          check(replies.size() > 1 || !isWronglyRefused(send, reply), "an event was refused", send);
        }
      }
    });
  }

  private boolean isWronglyRefused(ManualRunCommand.SendEvent send, Reply reply) {
    Job job = replica.reader().job(send.id());
    return reply instanceof Reply.Refused(Problem problem)
        && (problem.kind() == Problem.Kind.NOT_FOUND || problem.kind() == Problem.Kind.CONFLICT)
        && job != null
        && (send.due().equals(job.nextDue())
            || replica.reader().dependencies().run(job.number(), send.due()) != null);
  }
}
