package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Checks one-time jobs whose handlers either succeed or crash their worker, and send no
/// heartbeats.
///
/// A lease that was granted ahead never starts during a pause, and its expiry costs no attempt and
/// no backoff. So a job fails only if as many other leases have expired as it has attempts. A job
/// that crashes its worker does fail, after at most one start more than it has attempts. A job that
/// is postponed while it is held isn't leased again for its old time.
public final class LeasingAheadHarmsNothing extends Promise {
  private final ReferenceReplica replica;
  private final Set<LeaseId> granted = new HashSet<>();
  private final Set<LeaseId> ahead = new HashSet<>();
  private final Map<Long, LeaseId> latest = new HashMap<>();
  private final Set<ExecutionKey> postponed = new HashSet<>();
  private final Map<ExecutionKey, Integer> countedExpiries = new HashMap<>();
  private final Map<JobId, Integer> starts = new HashMap<>();
  private Predicate<JobId> isPaused = _ -> false;
  private Consumer<JobId> listener = _ -> {};

  public LeasingAheadHarmsNothing(SimulatedCluster cluster) {
    replica = new ReferenceReplica(cluster);
  }

  /// Sets the listener for the jobs of new leases.
  public void onLease(Consumer<JobId> newListener) {
    listener = newListener;
  }

  /// Called when a user receives the response to a pause.
  public void paused(Predicate<JobId> scope) {
    isPaused = scope;
  }

  /// Called before the user asks for the resume.
  public void resuming() {
    isPaused = _ -> false;
  }

  /// Called when a handler starts.
  ///
  /// @param wasHeld whether the lease has waited in the worker
  public void started(GrantedLease lease, boolean wasHeld, Instant now) {
    starts.merge(lease.job(), 1, Integer::sum);
    check(!wasHeld || !isPaused.test(lease.job()), "a held job started during a pause", lease, now);
  }

  /// Checks the entries that were committed since the last call.
  public void catchUp() {
    replica.catchUp(this::applied);
  }

  /// Checks the history once all executions have finished.
  ///
  /// @param crashing begins the IDs of the jobs that crash their worker
  public void checkOutcomes(String crashing) {
    catchUp();
    for (Job job : replica.reader().jobs(JobFilter.ALL, 0, Integer.MAX_VALUE)) {
      int attempts = job.spec().retry().maxAttempts();
      int started = starts.getOrDefault(job.id(), 0);
      if (job.status() == JobStatus.COMPLETED) {
        check(started > 0, "a job completed without running", job.id());
      } else {
        boolean isExhausted =
            countedExpiries.entrySet().stream()
                .anyMatch(it -> it.getKey().job() == job.number() && it.getValue() == attempts);
        check(isExhausted, "a job failed with attempts left", job.id());
      }
      check(
          !job.id().value().startsWith(crashing) || started <= attempts + 1,
          "a job crashed its workers too often",
          job.id(),
          started);
    }
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      if (command instanceof LeaseCommand.TakeLeases take
          && replies.get(i) instanceof Reply.LeasesTaken(var leases)) {
        for (int place = 0; place < leases.size(); place++) {
          leased(leases.get(place).lease(), place >= take.request().max());
        }
      } else if (command instanceof LeaseCommand.ExpireLease expire
          && replies.get(i) instanceof Reply.Done) {
        expired(expire.lease(), entry.time());
      } else if (command instanceof JobCommand.ReplaceJob
          && replies.get(i) instanceof Reply.Stored stored
          && ahead.contains(latest.get(stored.job().number()))) {
        postponed.add(ExecutionKey.of(Objects.requireNonNull(latest.get(stored.job().number()))));
      }
    }
  }

  private void leased(StoredLease lease, boolean isAhead) {
    if (!granted.add(lease.id())) {
      return;
    }
    if (isAhead) {
      ahead.add(lease.id());
    }
    latest.put(lease.job(), lease.id());
    ExecutionKey key = ExecutionKey.of(lease.id());
    check(!postponed.contains(key), "a postponed job was leased for its old time", lease);
    check(
        lease.attempt() == 1 + countedExpiries.getOrDefault(key, 0),
        "a held lease cost an attempt",
        lease);
    listener.accept(Objects.requireNonNull(replica.reader().job(lease.job())).id());
  }

  private void expired(LeaseId lease, Instant now) {
    if (!ahead.contains(lease)) {
      countedExpiries.merge(ExecutionKey.of(lease), 1, Integer::sum);
      return;
    }
    SlotEntry next = replica.reader().openExecutions().entry(lease.job(), lease.due());
    check(
        next == null
            || !(next.state() instanceof ExecutionState.Timed(Instant at))
            || !at.isAfter(now.plusMillis(1)),
        "a held lease cost a backoff",
        next);
  }
}
