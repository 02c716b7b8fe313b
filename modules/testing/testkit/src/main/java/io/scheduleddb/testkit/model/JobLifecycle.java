package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// The changes that the log has applied to one job: its versions, pauses, cancellations and
/// deletion. A request that was lost or rejected leaves no trace here.
public final class JobLifecycle {
  /// The job's versions, by the log index from which they apply.
  private final TreeMap<Long, JobSpec> specs = new TreeMap<>();

  private final Set<Instant> cancelledAt = new HashSet<>();
  private long lastPausedIndex = -1;
  private boolean paused;
  private boolean stopped;
  private boolean deleted;

  void create(JobSpec spec) {
    specs.put(Long.MIN_VALUE, spec);
  }

  void replace(JobSpec spec, long index) {
    stopped &= specAt(index).isDueAs(spec);
    specs.put(index, spec);
  }

  void log(LoggedCommand logged) {
    if (paused) {
      lastPausedIndex = logged.position().index();
    }
    switch (logged.reply()) {
      case Reply.Cancelled(_, boolean inFlight) -> {
        stopped = !inFlight;
        cancelledAt.add(logged.time());
      }
      case Reply.Deleted _ -> deleted = true;
      case Reply.Placed _ -> stopped = false;
      case Reply.ExecutionsAdded(int count) when count > 0 -> stopped = false;
      default -> {}
    }
  }

  void observe(Job job) {
    paused = job.status() == JobStatus.PAUSED;
  }

  /// Records that the job was purged together with its last execution.
  public void purge() {
    deleted = true;
  }

  /// Returns the job's version at a log index. An attempt follows the version at its fence.
  JobSpec specAt(long index) {
    return Objects.requireNonNull(specs.floorEntry(index)).getValue();
  }

  /// Returns whether the job has been paused at any time since a log index.
  public boolean wasPausedSince(long index) {
    return paused || lastPausedIndex > index;
  }

  /// Returns whether an execution got its outcome at the moment when the job was cancelled.
  public boolean endedByCancellation(Execution execution) {
    return cancelledAt.contains(execution.recordedAt());
  }

  /// Returns whether the job was cancelled with nothing in flight, and hasn't been revived since.
  public boolean isStopped() {
    return stopped;
  }

  /// Returns whether the job has been deleted or purged.
  public boolean isDeleted() {
    return deleted;
  }
}
