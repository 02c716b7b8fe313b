package io.scheduleddb.scheduler.health;

import static io.scheduleddb.scheduler.health.OpenExecution.latest;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.notification.StallText;
import io.scheduleddb.scheduler.policy.FailedAttempts;
import io.scheduleddb.scheduler.policy.OpenChildren;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether an open execution is idle: nothing works on it, and it doesn't wait on purpose.
/// An instance lasts for one page of a check.
final class IdleRules {
  /// The open children that stand for those of a parent, and the same limit for all descendants.
  private static final int MAX_CHILDREN = 8;

  private static final int MAX_DESCENDANTS = 32;

  /// @param since since when `reason` has applied
  /// @param waitingSince since when it has made no progress, for any reason
  record Idle(JobHealth.Reason reason, Instant since, Instant waitingSince) {
    /// Returns a copy that began no earlier than the given times.
    Idle after(@Nullable Instant... times) {
      return new Idle(reason, latest(since, times), latest(waitingSince, times));
    }
  }

  private final ProgressRules progress;
  private final JobStore.Reader reader;
  private final Instant now;
  private final WorkerPresence presence;
  private final Sightings sightings;
  private final Map<QueueHandler, Instant> served = new HashMap<>();
  private final Map<QueueHandler, Obstacle> obstacles = new HashMap<>();
  private int descendantsLeft;

  IdleRules(ProgressRules progress, WorkerPresence presence, Sightings sightings) {
    this.progress = progress;
    this.reader = progress.store();
    this.now = progress.now();
    this.presence = presence;
    this.sightings = sightings;
  }

  /// Returns why and since when an execution is idle, or null if it isn't.
  @Nullable Idle of(OpenExecution open) {
    descendantsLeft = MAX_DESCENDANTS;
    return examine(open);
  }

  /// Returns the last time at which the handler of a ready execution had a worker, or couldn't use
  /// one. Returns [Instant#MIN] if that is unknown, and null while its queue is paused.
  @Nullable Instant excusedAt(SlotEntry entry, QueueTicket ticket) {
    QueueHandler handler = WorkerPresence.handlerOf(ticket);
    Sightings.Seen seen = sightings.of(handler);
    Obstacle obstacle =
        obstacles.computeIfAbsent(handler, _ -> progress.obstacles().of(entry).getFirst());
    if (obstacle instanceof Obstacle.Worker) {
      seen.served = latest(seen.served, lastSeen(handler));
    } else {
      seen.blocked = now;
    }
    return obstacle instanceof Obstacle.QueuePaused ? null : latest(seen.served, seen.blocked);
  }

  /// Returns since when the attempts of an execution have failed without progress, or null.
  @Nullable Instant failingSince(OpenExecution open) {
    return failingSince(open, progress.of(open.entry(), open.job().id(), open.job().status()));
  }

  private @Nullable Instant failingSince(OpenExecution open, ExecutionProgress state) {
    FailedAttempts failed =
        state.kind() == ExecutionProgress.Kind.SLEEPING
            ? null
            : FailedAttempts.of(open.job(), open.entry(), reader.notes(), reader::attempts);
    // An attempt that is running or about to start may yet succeed, so its time doesn't count.
    return failed != null
            && (state instanceof ExecutionProgress.Retrying
                || !failed.first().plus(JobHealth.PATIENCE).isAfter(failed.last()))
        ? failed.first()
        : null;
  }

  /// Returns the texts for this page's findings.
  StallText text() {
    return new StallText(progress, presence);
  }

  private Instant lastSeen(QueueHandler handler) {
    return served.computeIfAbsent(handler, key -> presence.lastSeen(key, now));
  }

  private @Nullable Idle examine(OpenExecution open) {
    Job job = open.job();
    SlotEntry entry = open.entry();
    Sightings.Seen seen = sightings.of(job, entry);
    ExecutionProgress state = progress.of(entry, job.id(), job.status());
    Idle idle =
        switch (state) {
          case ExecutionProgress.Running _ -> running(open, seen);
          case ExecutionProgress.Waiting _ -> waiting(open, seen);
          case ExecutionProgress.Suspended _ -> suspended(open, seen);
          case ExecutionProgress.NotDue _ -> open.lease() == null ? null : postponed(open, seen);
          case ExecutionProgress.Retrying _, ExecutionProgress.SuspendedInPause _ -> null;
        };
    if (idle != null && !idle.since.plus(JobHealth.PATIENCE).isAfter(now)) {
      return idle;
    }
    Instant failing = failingSince(open, state);
    return failing == null ? idle : new Idle(JobHealth.Reason.FAILING, failing, failing);
  }

  private @Nullable Idle running(OpenExecution open, Sightings.Seen seen) {
    if (open.lease() == null || open.hasLongLease(now)) {
      seen.working = now;
    }
    return null;
  }

  private @Nullable Idle waiting(OpenExecution open, Sightings.Seen seen) {
    SlotEntry entry = open.entry();
    if (open.isBehindAnother() || open.job().status() == JobStatus.PAUSED) {
      // A replacement waits only for a moment, which must not excuse those before it.
      if (open.job().healthRecord().replacedSince() == null) {
        seen.working = now;
      }
      return null;
    }
    Instant since = latest(open.waitingSince(), seen.working);
    if (since.isAfter(JobSpec.LAST_START)) {
      return null; // A pause holds it, or it has just left its queue.
    }
    Obstacle obstacle = progress.obstacles().of(entry).getFirst();
    if (obstacle instanceof Obstacle.Worker worker) {
      seen.served = latest(seen.served, lastSeen(WorkerPresence.handlerOf(worker.ticket())));
      return idle(JobHealth.Reason.NO_WORKER, since, open, seen, seen.served, seen.blocked);
    }
    seen.blocked = now;
    // A limit opens for a moment before each start, so a worker at that moment excuses nothing.
    Instant excused = obstacle instanceof Obstacle.Limit ? null : seen.served;
    return idle(JobHealth.Reason.BLOCKED, since, open, seen, excused);
  }

  /// @param since when the current wait began. The wait for its turn may be older, because neither
  ///   a snooze nor a failed attempt ends that
  /// @param excused times at which `reason` didn't apply
  private Idle idle(
      JobHealth.Reason reason,
      Instant since,
      OpenExecution open,
      Sightings.Seen seen,
      @Nullable Instant... excused) {
    Instant first = latest(Objects.requireNonNullElse(seen.waitingSince, since), seen.working);
    seen.waitingSince =
        first.plus(JobHealth.LONGEST_WAIT).isAfter(now)
            ? first
            : latest(first, open.lastEnd(_ -> true));
    return new Idle(reason, latest(since, excused), seen.waitingSince);
  }

  private @Nullable Idle suspended(OpenExecution open, Sightings.Seen seen) {
    StepRecords records = open.steps();
    List<StoredStep> waits = records == null ? List.of() : AwaitedWaits.of(records);
    if (records == null || waits.isEmpty()) {
      return postponed(open, seen);
    }
    if (waits.stream().noneMatch(wait -> wait.kind() == StoredStep.Kind.CHILDREN)) {
      return null;
    }
    if (seen.openChildren < 0) {
      seen.working = latest(seen.working, possibleProgress(waits));
    } else if (seen.openChildren != records.state().openChildren) {
      seen.working = now;
    }
    seen.openChildren = records.state().openChildren;
    Idle children = children(open);
    return children == null ? null : children.after(seen.working);
  }

  /// Returns the latest time at which a child may have ended before this leader first looked, or
  /// null. A group's `activeAt` is only an upper bound for that: it also advances once a day while
  /// a pause, a key or a limit holds the children, so that the group doesn't time out.
  private @Nullable Instant possibleProgress(List<StoredStep> waits) {
    return waits.stream()
        .map(StoredStep::group)
        .filter(group -> group.current().open() < group.current().total())
        .flatMap(group -> Stream.ofNullable(group.activeAt()))
        .map(at -> at.isAfter(now) ? now : at)
        .max(Instant::compareTo)
        .orElse(null);
  }

  /// Returns the state of the first open child, if all that are examined are idle.
  private @Nullable Idle children(OpenExecution parent) {
    Idle all = null;
    for (Job child : OpenChildren.of(parent.job(), parent.entry(), reader, MAX_CHILDREN)) {
      SlotEntry entry = OpenExecutions.of(reader, child.number()).first();
      if (all != null && descendantsLeft-- <= 0) {
        break;
      }
      Idle idle = entry == null ? null : examine(new OpenExecution(child, entry, reader));
      if (idle == null) {
        return null;
      }
      all =
          all == null
              ? idle
              : new Idle(
                  all.reason,
                  latest(all.since, idle.since),
                  latest(all.waitingSince, idle.waitingSince));
    }
    return all;
  }

  /// Judges an execution whose worker has snoozed or released it.
  private Idle postponed(OpenExecution open, Sightings.Seen seen) {
    Instant firstPass =
        open.job().healthRecord().replacedSince() == null
            ? StepRecords.stateOf(reader.notes(), open.entry()).startedAt
            : null;
    Instant since =
        latest(open.start(now), firstPass, seen.working, open.lastWork(), open.lastEnd(_ -> true));
    return idle(JobHealth.Reason.BLOCKED, since, open, seen);
  }
}
