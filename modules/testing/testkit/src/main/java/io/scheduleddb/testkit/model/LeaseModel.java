package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The jobs, limits and leases according to the commands of the log and their replies. It never
/// reads a store, so checkers can compare it with one.
public final class LeaseModel {
  public final Map<Long, Job> jobs = new HashMap<>();
  public final Map<String, Queue> queues = new HashMap<>();

  /// The latest lease of each execution.
  public final Map<ExecutionKey, SeenLease> latest = new LinkedHashMap<>();

  /// The executions that were cancelled individually, and not redelivered since.
  public final Set<ExecutionKey> cancelled = new HashSet<>();

  public final Set<ExecutionKey> redelivered = new HashSet<>();

  public final PurgedSuccesses purged = new PurgedSuccesses(List.of());

  /// The numbers of the jobs that have ever been paused.
  public final Set<Long> everPaused = new HashSet<>();

  /// The numbers of the jobs that have ever had a payload.
  public final Set<Long> withPayload = new HashSet<>();

  /// The numbers of the jobs that have ever had an HTTP target. No other job can have made a call.
  public final Set<Long> everHttp = new HashSet<>();

  public Quota quota = Quota.NONE;
  public boolean deliveriesPaused;

  /// When the first storage hold began, and when the latest ended.
  private Instant heldSince = Instant.MAX;

  private Instant heldUntil = Instant.MIN;

  /// The time of the entry that is being applied.
  public Instant now = Instant.MIN;

  public Stream<SeenLease> open() {
    return latest.values().stream().filter(SeenLease::isOpen);
  }

  /// Returns the lease with this ID, unless its execution has had a later one.
  public @Nullable SeenLease find(LeaseId id) {
    SeenLease lease = latest.get(ExecutionKey.of(id));
    return lease != null && lease.id.equals(id) ? lease : null;
  }

  public Job job(long number) {
    return Objects.requireNonNull(jobs.get(number), "the job doesn't exist");
  }

  public Queue queue(String name) {
    return queues.getOrDefault(name, Queue.unlimited(name));
  }

  /// Records an accepted command of a user.
  public void change(Command command, Reply reply) {
    switch (reply) {
      case Reply.Stored(Job job, _, _) -> {
        jobs.put(job.number(), job);
        if (job.spec().target() instanceof Target.Http) {
          everHttp.add(job.number());
        }
        if (job.spec().target().payload() != null) {
          withPayload.add(job.number());
        }
      }
      case Reply.Changed(Job job) -> {
        jobs.put(job.number(), job);
        if (job.status() == JobStatus.PAUSED) {
          everPaused.add(job.number());
        }
        if (command instanceof ManualRunCommand.RetryJob retry) {
          latest.values().stream()
              .filter(lease -> lease.id.job() == job.number())
              .filter(lease -> AttemptHistory.isSelected(retry, lease.id.due()))
              .forEach(lease -> lease.notAgainBefore = Instant.MIN);
        }
      }
      case Reply.Cancelled(Job job, _) -> {
        jobs.put(job.number(), job);
        leasesOf(job.id()).forEach(lease -> lease.cancelled = true);
      }
      case Reply.Placed(Job job, Instant due, SlotEntry.Origin origin) -> {
        jobs.put(job.number(), job);
        if (origin == SlotEntry.Origin.REDELIVERED) {
          redelivered.add(new ExecutionKey(job.number(), due));
        }
        cancelled.remove(new ExecutionKey(job.number(), due));
        SeenLease delayed = latest.get(new ExecutionKey(job.number(), due));
        if (delayed != null) {
          delayed.notAgainBefore = Instant.MIN;
        }
      }
      case Reply.QueueSet(Queue queue, _) -> queues.put(queue.name(), queue);
      case Reply.NamespaceStored(Namespace namespace, _) -> quota = namespace.quota();
      default -> change(command);
    }
  }

  /// Returns the time at which to judge whether an execution is a misfire. Lateness doesn't count
  /// from the start of a storage hold, if the execution was due before catching up had to end.
  public Instant judgedAt(Instant due) {
    if (heldSince.isAfter(now)) {
      return now;
    }
    boolean isExcused =
        !due.isAfter(heldUntil)
            || Duration.between(heldUntil, due).toMillis()
                <= Math.max(60_000, Duration.between(heldSince, heldUntil).toMillis());
    return isExcused ? heldSince : now;
  }

  private void change(Command command) {
    switch (command) {
      case PauseCommand.PauseDeliveries _ -> deliveriesPaused = true;
      case PauseCommand.ResumeDeliveries _ -> deliveriesPaused = false;
      case PauseCommand.SetWriteBudget set when set.budget().isHeld() -> {
        heldSince = heldSince.isBefore(now) ? heldSince : now;
        heldUntil = Instant.MAX;
      }
      case PauseCommand.SetWriteBudget _ ->
          heldUntil = heldUntil.equals(Instant.MAX) ? now : heldUntil;
      case JobCommand.DeleteJob(JobId id) -> {
        leasesOf(id).forEach(lease -> lease.state = SeenLease.State.DROPPED);
        jobs.values().removeIf(job -> job.id().equals(id));
      }
      case ManualRunCommand.CancelExecution cancel -> {
        jobs.values().stream()
            .filter(job -> job.id().equals(cancel.id()))
            .map(job -> new ExecutionKey(job.number(), cancel.due()))
            .forEach(cancelled::add);
        leasesOf(cancel.id())
            .filter(lease -> lease.id.due().equals(cancel.due()))
            .forEach(lease -> lease.cancelled = true);
      }
      default -> {}
    }
  }

  private Stream<SeenLease> leasesOf(JobId job) {
    return open().filter(lease -> lease.spec.id().equals(job));
  }
}
