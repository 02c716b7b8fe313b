package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Searches the jobs that a dependent job waits for, directly or through others. An instance makes
/// one search, which reads a limited number of jobs.
public final class Upstream {
  private static final int MAX_JOBS = 200;

  /// A job that delays a run, and doesn't itself wait for predecessors.
  ///
  /// @param predecessor the direct predecessor that is, or waits for, `job`
  /// @param entry null if `job` is paused before its execution
  public record Late(String predecessor, Job job, @Nullable SlotEntry entry) {}

  private final JobStore.Reader reader;
  private final Set<Long> visited = new HashSet<>();

  public Upstream(JobStore.Reader reader) {
    this.reader = reader;
  }

  /// Returns whether a dependent job's execution at `due` has neither been unblocked nor ended. A
  /// recurring job has no run until its first predecessor has ended.
  public static boolean isAwaited(Job job, Instant due, JobStore.Reader reader) {
    if (!(job.spec().schedule() instanceof Schedule.After after)) {
      return false;
    }
    DependentRun run = reader.dependencies().run(job.number(), DependentRun.of(job, due));
    return run != null
        ? run.state() == DependentRun.State.WAITING
        : after.recurring()
            && reader.openExecutions().entry(job.number(), due) == null
            && reader.execution(job.number(), due) == null;
  }

  /// Returns the first job that keeps `job` waiting in the run at `due`, or null if it finds none.
  public @Nullable Late late(Job job, Instant due) {
    Set<String> awaited =
        Set.copyOf(ObstacleRules.predecessors(job, DependentRun.of(job, due), reader).names());
    for (Dependency edge : reader.dependencies().predecessors(job.number())) {
      Job other = awaited.contains(edge.name()) ? visit(edge) : null;
      if (other == null) {
        continue;
      }
      boolean recurring = other.spec().schedule().recurring();
      SlotEntry entry =
          recurring
              ? reader.openExecutions().entry(other.number(), due)
              : OpenExecutions.of(reader, other.number()).first();
      if (entry != null || (!recurring && other.status() == JobStatus.PAUSED)) {
        return new Late(edge.name(), other, entry);
      }
      Late further = isAwaited(other, due, reader) ? late(other, due) : null;
      if (further != null) {
        return new Late(edge.name(), further.job, further.entry);
      }
    }
    return null;
  }

  /// Returns when a one-time job's graph was planned to begin: at the latest start of the jobs that
  /// have no predecessors, but not before the job's last change.
  public Instant start(Job job) {
    return Collections.max(List.of(job.updatedAt(), latestStart(job)));
  }

  private Instant latestStart(Job job) {
    Instant start =
        job.spec().schedule() instanceof Schedule.Once once
            ? job.spec().startOf(once.due())
            : Instant.MIN;
    for (Dependency edge : reader.dependencies().predecessors(job.number())) {
      Job other = visit(edge);
      start = other == null ? start : Collections.max(List.of(start, latestStart(other)));
    }
    return start;
  }

  /// Returns how many jobs it has read.
  public int visited() {
    return visited.size();
  }

  private @Nullable Job visit(Dependency edge) {
    return visited.size() < MAX_JOBS && visited.add(edge.predecessor())
        ? reader.job(edge.predecessor())
        : null;
  }
}
