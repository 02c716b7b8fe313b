package io.scheduleddb.scheduler.restore;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Finds the jobs that the cluster of a backup may have unblocked since it was made: those that
/// depend, directly or indirectly, on a job that may have run, and whose earliest start has passed.
final class RestoredDependents {
  private final JobStore.Reader reader;
  private final Set<Long> visited = new HashSet<>();

  private final EarliestStarts earliestStarts;
  private final Instant now;

  RestoredDependents(JobStore.Reader reader, Instant now) {
    this.reader = reader;
    this.earliestStarts = new EarliestStarts(reader);
    this.now = now;
  }

  /// Returns the at-most-once jobs of [#all].
  List<Job> of(long job) {
    return all(job).stream().filter(RestoredDependents::isAtMostOnce).toList();
  }

  static boolean isAtMostOnce(Job job) {
    return job.spec().policies().delivery() == Policies.Guarantee.AT_MOST_ONCE;
  }

  /// Returns such jobs among the descendants of a job, except those that were visited before.
  List<Job> all(long job) {
    List<Job> found = new ArrayList<>();
    Deque<Long> unread = new ArrayDeque<>(List.of(job));
    while (!unread.isEmpty()) {
      for (Dependency edge :
          reader.dependencies().dependents(unread.remove(), 0, Integer.MAX_VALUE)) {
        if (visited.add(edge.job())) {
          unread.add(edge.job());
          Job dependent = Objects.requireNonNull(reader.job(edge.job()));
          if (!(dependent.spec().target() instanceof Target.None) && mayHaveStarted(dependent)) {
            found.add(dependent.bare());
          }
        }
      }
    }
    return found;
  }

  /// A recurring job is decided for each run, when that is unblocked.
  private boolean mayHaveStarted(Job job) {
    return !(job.spec().schedule() instanceof Schedule.After after)
        || after.recurring()
        || !earliestStarts.of(job, after).isAfter(now);
  }
}
