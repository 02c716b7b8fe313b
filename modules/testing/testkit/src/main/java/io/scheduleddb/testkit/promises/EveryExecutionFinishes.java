package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Once faults and pauses have ended and workers run, every execution finishes without user action.
/// So do the children and dependent jobs that follow from it. This applies to all kinds of history.
public final class EveryExecutionFinishes extends Promise {
  private static final Duration ROUND = Duration.ofSeconds(5);

  /// How long nothing may finish, unless a delay or a backoff is pending. Given hours, a lost lease
  /// or a timeout would end most deadlocks, by making an execution fail.
  private static final Duration MAX_STALL = Duration.ofMinutes(5);

  /// Longer than any backlog takes.
  private static final Duration LIMIT = Duration.ofHours(3);

  private final SimulatedCluster cluster;
  private final Instant start;
  private Instant stalledSince;

  /// An execution or run of a job or, without a time, a one-time job that has neither.
  private record Work(JobId job, @Nullable Instant due) {}

  private EveryExecutionFinishes(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.start = cluster.now();
    this.stalledSince = start;
  }

  /// Runs the cluster until the executions that are due now have finished.
  public static void await(SimulatedCluster cluster) {
    new EveryExecutionFinishes(cluster).await();
  }

  private void await() {
    Set<Object> left = unfinished();
    while (!left.isEmpty()) {
      check(
          cluster.now().isBefore(stalledSince.plus(MAX_STALL))
              && cluster.now().isBefore(start.plus(LIMIT)),
          "an execution never finishes",
          left.stream().limit(10).toList());
      cluster.advance(ROUND);
      Set<Object> before = left;
      left = unfinished();
      if (!left.containsAll(before) && cluster.now().isAfter(stalledSince)) {
        stalledSince = cluster.now();
      }
    }
  }

  private Set<Object> unfinished() {
    SimulatedNode leader = cluster.leader();
    if (leader == null || !leader.isRunning()) {
      return Set.of("there is no leader");
    }
    JobStore.Reader store = leader.reader();
    Set<Object> left = new LinkedHashSet<>();
    Stream.ofNullable(store.dependencies().firstSignal()).forEach(left::add);
    for (Job job : store.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE)) {
      if (!isExempt(job)) {
        addUnfinished(job, store, left);
      }
    }
    return Collections.unmodifiableSet(left);
  }

  private void addUnfinished(Job job, JobStore.Reader store, Set<Object> left) {
    List<SlotEntry> open = store.entries(job.number());
    for (SlotEntry entry : open) {
      if (isExpected(entry, job)) {
        left.add(new Work(job.id(), entry.due()));
        if (entry.state() instanceof ExecutionState.Timed && entry.at().isAfter(stalledSince)) {
          stalledSince = entry.at();
        }
      }
    }
    store
        .dependencies()
        .openRuns(job.number(), 1)
        .forEach(run -> left.add(new Work(job.id(), run.due())));
    if (open.isEmpty() && !job.spec().schedule().recurring() && !job.status().isFinal()) {
      left.add(new Work(job.id(), null));
    }
  }

  /// A pause without an end needs user action, and recurring jobs keep causing notifications.
  private boolean isExempt(Job job) {
    return (job.status() == JobStatus.PAUSED && (job.pause() == null || !job.pause().ends()))
        || (job.id().isNotification() && job.createdAt().isAfter(start));
  }

  /// Returns false for the future executions of a schedule, and for one-time jobs in the far
  /// future.
  private boolean isExpected(SlotEntry entry, Job job) {
    Schedule schedule = job.spec().schedule();
    boolean isEndless = schedule.recurring() && !(schedule instanceof Schedule.After);
    return job.spec().startOf(entry.due()).isBefore(isEndless ? start : start.plus(LIMIT));
  }
}
