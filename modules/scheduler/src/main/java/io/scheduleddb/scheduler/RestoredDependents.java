package io.scheduleddb.scheduler;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.store.JobStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Finds the at-most-once jobs that the cluster of a backup may have unblocked since it was made:
/// those that depend, directly or indirectly, on a job that may have run.
final class RestoredDependents {
  private final JobStore.Reader reader;
  private final Set<Long> visited = new HashSet<>();

  RestoredDependents(JobStore.Reader reader) {
    this.reader = reader;
  }

  /// Returns the commands that mark the descendants of a job, except those that were returned
  /// before.
  List<Command> mark(long job) {
    List<Command> marks = new ArrayList<>();
    Deque<Long> unread = new ArrayDeque<>(List.of(job));
    while (!unread.isEmpty()) {
      for (Dependency edge :
          reader.dependencies().dependents(unread.remove(), 0, Integer.MAX_VALUE)) {
        if (visited.add(edge.job())) {
          unread.add(edge.job());
          Job dependent = Objects.requireNonNull(reader.job(edge.job()));
          if (dependent.spec().policies().delivery() == Policies.Guarantee.AT_MOST_ONCE
              && !(dependent.spec().target() instanceof Target.None)) {
            marks.add(new DependencyCommand.MarkRestored(edge.job()));
          }
        }
      }
    }
    return marks;
  }
}
