package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// No first attempt is called after its job was paused, unless it was triggered since, or after its
/// one-time job got a future time. Such a request is acknowledged when the takeover from earlier
/// leaders is complete, and from then on applies to them too. This applies to all kinds of history.
public final class StoppedCallsNeverStart extends Promise implements SimulationObserver {
  private final SimulatedCluster cluster;
  private final Map<JobId, Stop> pauses = new HashMap<>();
  private final Map<JobId, Map<Instant, Stop>> postponements = new HashMap<>();

  /// The time of each one-time webhook whose scheduled execution is the only one.
  private final Map<JobId, Instant> dues = new HashMap<>();

  /// The jobs that were cancelled during their pause.
  private final Set<JobId> cancelled = new HashSet<>();

  private long newest = -1;

  /// The newest term whose takeover is complete.
  private long takenOver;

  /// @param inFlight the calls that the leader had started, which a delegate may still be about to
  ///   make
  private record Stop(LogPosition position, List<Instant> inFlight, Set<Instant> triggered) {}

  public StoppedCallsNeverStart(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() > newest) {
      newest = entry.position().index();
      for (int i = 0; i < replies.size(); i++) {
        observe(entry.commands().get(i).unwrapped(), replies.get(i), entry.position());
      }
      pauses
          .keySet()
          .removeIf(id -> hasFinished(id, node.reader()) || isRevived(id, node.reader()));
      cancelled.retainAll(pauses.keySet());
    }
  }

  /// A cancellation ends a pause, so a child runs if its parent's redelivery then revives it.
  private boolean isRevived(JobId id, JobStore.Reader store) {
    Job job = store.job(id);
    if (job != null && job.status() == JobStatus.CANCELLED) {
      cancelled.add(id);
    }
    return job != null && job.status() == JobStatus.PENDING && cancelled.contains(id);
  }

  /// A paused job finishes with its last execution. It is then no longer paused, so a later
  /// redelivery or backfill runs.
  private static boolean hasFinished(JobId id, JobStore.Reader store) {
    Job job = store.job(id);
    return job != null
        && job.status().isFinal()
        && job.status() != JobStatus.CANCELLED
        && OpenExecutions.of(store, job.number()).isEmpty();
  }

  private void observe(Command command, Reply reply, LogPosition position) {
    for (Job created : LoggedCommand.stored(reply)) {
      pauses.remove(created.id());
      postponements.remove(created.id());
      track(created);
    }
    switch (command) {
      case SlotCommand.GrantSlot grant when reply instanceof Reply.Done ->
          takenOver = grant.epoch();
      case PauseCommand.PauseJob pause when reply instanceof Reply.Changed ->
          pauses.put(pause.id(), new Stop(position, pause.inFlight(), new HashSet<>()));
      case JobCommand.ReplaceJob replace when reply instanceof Reply.Stored stored ->
          replaced(replace, stored.job(), position);
      case ManualRunCommand.RedeliverExecutions _ -> {
        dues.clear();
        postponements.clear();
      }
      default -> {}
    }
    if (reply instanceof Reply.Changed(Job job) && job.status() != JobStatus.PAUSED) {
      pauses.remove(job.id());
    } else if (reply instanceof Reply.Placed(Job job, Instant due, _)) {
      dues.remove(job.id());
      postponements.remove(job.id());
      pauses.computeIfPresent(
          job.id(),
          (_, pause) -> {
            pause.triggered.add(due);
            return pause;
          });
    }
  }

  private void replaced(JobCommand.ReplaceJob replace, Job job, LogPosition position) {
    if (job.status() != JobStatus.PAUSED) {
      pauses.remove(job.id());
    }
    Instant before = dues.remove(job.id());
    Map<Instant, Stop> postponed = postponements.computeIfAbsent(job.id(), _ -> new HashMap<>());
    Overlap overlap = job.spec().policies().overlap();
    if (!(job.spec().schedule() instanceof Schedule.Once(Instant due, var debounce))) {
      postponed.clear();
      return;
    }
    if (before != null
        && debounce == null
        && due.isAfter(replace.from())
        && (overlap == Overlap.SKIP || overlap == Overlap.REPLACE)
        && !replace.inFlight().contains(before)) {
      postponed.put(before, new Stop(position, List.of(), Set.of()));
    }
    postponed.remove(due);
    if (before != null) {
      track(job);
    }
  }

  private void track(Job job) {
    dues.remove(job.id());
    if (job.spec().schedule() instanceof Schedule.Once once
        && job.spec().target() instanceof Target.Http http
        && http.lease() == null) {
      dues.put(job.id(), once.due());
    }
  }

  @Override
  public void started(SimulatedNode node, CallSender.Delivery call) {
    check(epoch(call) >= takenOver, "an earlier leader's call started after the takeover", call);
    if (call.attempt() == 1) {
      check(allows(pauses.get(call.job()), call), "a call started after its pause", call);
      Stop postponement = postponements.getOrDefault(call.job(), Map.of()).get(call.due());
      check(allows(postponement, call), "a postponed call started at its old time", call);
    }
  }

  /// A call's fence is its leader's log index when it started the call.
  private long epoch(CallSender.Delivery call) {
    return cluster.committed().get((int) call.fence()).position().term();
  }

  private boolean allows(@Nullable Stop stop, CallSender.Delivery call) {
    if (stop == null || stop.triggered.contains(call.due())) {
      return true;
    }
    return epoch(call) < stop.position.term()
        ? takenOver < stop.position.term()
        : call.fence() < stop.position.index() && stop.inFlight.contains(call.due());
  }

  @Override
  public void onStateReset(SimulatedNode node) {}
}
