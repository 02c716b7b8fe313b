package io.scheduleddb.scheduler.policy;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Looks up the executions of a recurring job that follow a given one.
public record FollowingExecutions(JobStore.Reader reader, DueTimes dueTimes) {
  /// How many later executions [#areWaiting] reads.
  private static final int MAX_EXAMINED = 100;

  /// Returns whether a later execution is due at `now` and is waiting for this one to end. A
  /// trigger counts only if it does the same work, so that a line of requests doesn't cut their
  /// retries short.
  boolean areWaiting(SlotEntry entry, Instant now) {
    return OpenExecutions.of(reader, entry.job())
        .regular()
        .after(entry.due())
        .timedOr(PARKED)
        .stream()
        .limit(MAX_EXAMINED)
        .filter(other -> other.state() == PARKED || (other.isFirst() && !other.at().isAfter(now)))
        .anyMatch(other ->
            other.cause().origin() == Origin.SCHEDULED
                || (reader.notes().payload(other.job(), other.due()) == null && yields(entry)));
  }

  private boolean yields(SlotEntry entry) {
    Job job = reader.job(entry.job());
    return job != null && OverlapRules.yieldsToTrigger(entry, job, reader.notes());
  }

  /// Returns the start time of the first execution after `now`, or null if there is none or the job
  /// is paused. For a dependent job, the time can have passed; see [#nextRun].
  @Nullable Instant start(SlotEntry entry, Instant now) {
    Job job = reader.job(entry.job());
    if (job != null && job.spec().schedule() instanceof Schedule.After after) {
      return nextRun(job, after, entry.due());
    }
    Instant newest = job == null || job.status() == JobStatus.PAUSED ? null : job.nextDue();
    if (job == null || newest == null) {
      return null;
    }
    // Subtract the job's offset to compare with due instants, which don't include jitter.
    Instant nominal = now.minus(job.spec().offset());
    Instant next = newest.isAfter(nominal) ? newest : dueTimes.after(job, nominal, 0);
    return next != null && next.isAfter(nominal) ? job.spec().startOf(next) : null;
  }

  /// Returns the time between a job's next two executions, or null if no scheduled time ends the
  /// retries of the first.
  ///
  /// @param next the job's upcoming scheduled times, if it has any
  public @Nullable Duration interval(JobSpec spec, List<Instant> next, Instant now) {
    JobSpec root = spec;
    if (spec.schedule() instanceof Schedule.After) {
      Job job = spec.policies().overlap() == Overlap.ALLOW ? null : rootOf(spec);
      if (job == null) {
        return null;
      }
      root = job.spec();
    }
    if (!root.schedule().hasInstants() || root.schedule() instanceof Schedule.FixedDelay) {
      return null;
    }
    List<Instant> times = next.isEmpty() ? dueTimes.next(root, now, 2) : next;
    return times.size() < 2 ? null : Duration.between(times.get(0), times.get(1));
  }

  /// Finds the root through a predecessor, because a previewed job isn't stored.
  private @Nullable Job rootOf(JobSpec dependent) {
    for (String id : dependent.schedule().predecessors()) {
      Job predecessor = reader.job(new JobId(id));
      if (predecessor != null) {
        GraphNode node = reader.dependencies().node(predecessor.number());
        return node == null ? predecessor : reader.job(node.root());
      }
    }
    return null;
  }

  /// Returns the earliest time at which the run after `due` can reach a dependent job. That run
  /// would replace an execution that is still retrying, which then wouldn't count as a failure.
  private @Nullable Instant nextRun(Job job, Schedule.After after, Instant due) {
    if (job.status() == JobStatus.PAUSED || job.spec().policies().overlap() == Overlap.ALLOW) {
      return null;
    }
    GraphNode node = reader.dependencies().node(job.number());
    Job root = node == null ? null : reader.job(node.root());
    if (root == null || root.status() == JobStatus.PAUSED || root.nextDue() == null) {
      return null;
    }
    Instant next = Objects.requireNonNullElse(scheduledAfter(root, due), root.nextDue());
    return next.isAfter(due) ? root.spec().startOf(next).plus(after.delay()) : null;
  }

  /// Searches the schedule, because the job may have begun its next run, and advanced past that.
  private @Nullable Instant scheduledAfter(Job root, Instant due) {
    try {
      return UnknownZones.nextOr(due, () -> dueTimes.next(root.spec(), due));
    } catch (SearchDeferredException tooExpensive) {
      return null;
    }
  }
}
