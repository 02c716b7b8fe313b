package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// After a pause with `hold_retries`, no retry is called or leased until the job is resumed. The
/// exceptions are the executions that were triggered since, and the attempts that "retry now" has
/// asked for. This applies to all kinds of history.
public final class HeldRetriesNeverStart extends Promise implements SimulationObserver {

  private final SimulatedCluster cluster;
  private final Map<Long, Hold> holds = new HashMap<>();
  private long newest = -1;

  /// @param allowed the highest attempt that each execution may start
  private record Hold(
      JobId id, LogPosition position, List<Instant> inFlight, Map<Instant, Integer> allowed) {

    boolean allows(Instant due, int attempt) {
      return attempt <= allowed.getOrDefault(due, 1);
    }
  }

  public HeldRetriesNeverStart(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() <= newest) {
      return;
    }
    newest = entry.position().index();
    for (int i = 0; i < replies.size(); i++) {
      observe(entry.commands().get(i).unwrapped(), replies.get(i), entry.position(), node.reader());
    }
    holds.keySet().removeIf(job -> !isPaused(job, node.reader()));
  }

  private static boolean isPaused(long number, JobStore.Reader store) {
    Job job = store.job(number);
    return job != null && job.status() == JobStatus.PAUSED;
  }

  private void observe(Command command, Reply reply, LogPosition position, JobStore.Reader store) {
    switch (reply) {
      case Reply.Changed(Job job) when job.status() != JobStatus.PAUSED ->
          holds.remove(job.number());
      case Reply.Changed(Job job)
          when command instanceof PauseCommand.PauseJob pause && pause.holdsRetries() ->
          holds.put(job.number(), new Hold(job.id(), position, pause.inFlight(), new HashMap<>()));
      case Reply.Changed(Job job) when command instanceof ManualRunCommand.RetryJob ->
          store.entries(job.number()).forEach(open -> allow(job, open.due(), open.attempt()));
      case Reply.Placed(Job job, Instant due, var origin)
          when origin == SlotEntry.Origin.TRIGGERED ->
          allow(job, due, Integer.MAX_VALUE);
      // The trigger of a one-time job starts its pending execution instead.
      case Reply.Placed(Job job, Instant due, _)
          when command instanceof ManualRunCommand.TriggerJob -> {
        SlotEntry pending = store.entry(job.number(), due);
        allow(
            job, due, pending == null || pending.isFirst() ? Integer.MAX_VALUE : pending.attempt());
      }
      case Reply.LeasesTaken taken ->
          taken.leases().forEach(each -> leased(each.lease(), position));
      default -> {}
    }
  }

  private void allow(Job job, Instant due, int attempt) {
    Hold hold = holds.get(job.number());
    if (hold != null) {
      hold.allowed.merge(due, attempt, Math::max);
    }
  }

  /// A repeated poll returns a lease from an earlier entry.
  private void leased(StoredLease lease, LogPosition position) {
    Hold hold = holds.get(lease.job());
    if (hold != null && lease.fence() == position.index()) {
      check(hold.allows(lease.due(), lease.attempt()), "a held retry was leased", lease);
    }
  }

  /// [StoppedCallsNeverStart] limits the calls of earlier leaders.
  @Override
  public void started(SimulatedNode node, CallSender.Delivery call) {
    for (Hold hold : holds.values()) {
      if (hold.id.equals(call.job()) && !hold.allows(call.due(), call.attempt())) {
        long epoch = cluster.committed().get((int) call.fence()).position().term();
        boolean wasInFlight =
            call.fence() < hold.position.index() && hold.inFlight.contains(call.due());
        check(epoch < hold.position.term() || wasInFlight, "a held retry was called", call);
      }
    }
  }

  @Override
  public void onStateReset(SimulatedNode node) {}
}
