package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.job.Uniqueness.Release;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// With `unique_release`, no request is a duplicate of a job that a worker has received (`started`)
/// or that has failed (`failed`), and no job loses its key before that.
public final class UniqueKeysAreFreed extends Promise {
  private record Superseded(Job job, Instant at) {}

  private final Set<JobId> leased = new HashSet<>();
  private final Map<String, Job> holders = new HashMap<>();
  private final List<Superseded> superseded = new ArrayList<>();

  /// Notes that a worker has received a job.
  public void leased(JobId job) {
    leased.add(job);
  }

  /// Checks a command when it is first applied.
  public void logged(Command command, Reply reply, Instant now) {
    if (!(command instanceof JobCommand.CreateJob && reply instanceof Reply.Stored stored)) {
      return;
    }
    Job job = stored.job();
    Uniqueness unique = job.spec().policies().unique();
    if (unique == null) {
      return;
    }
    if (stored.created()) {
      Job before = holders.put(unique.key(), job);
      if (before != null) {
        superseded.add(new Superseded(before, now));
      }
    } else if (stored.isDuplicate() && unique.release() == Release.STARTED) {
      check(!leased.contains(job.id()), "a started job held its key", job);
    } else if (stored.isDuplicate()) {
      // A cancelled job holds its key until its attempt has ended.
      check(job.status() != JobStatus.FAILED, "a failed job held its key", job);
    }
  }

  /// Checks the jobs that have just lost their keys against the store of the applying node.
  public void observe(JobStore.Reader store) {
    for (Superseded each : superseded) {
      Job job = store.job(each.job.number());
      if (job != null) {
        check(mayHaveFreedKey(job, each.at, store), "a job lost its key early", job);
      }
    }
    superseded.clear();
  }

  private static boolean mayHaveFreedKey(Job job, Instant at, JobStore.Reader store) {
    Uniqueness unique = Objects.requireNonNull(job.spec().policies().unique());
    if (unique.release() == Release.STARTED) {
      return store.entries(job.number()).stream()
          .allMatch(entry -> entry.attempt() > 1 || entry.state() == Untimed.LEASED);
    }
    return job.status() == JobStatus.COMPLETED
        ? !at.isBefore(job.createdAt().plus(Objects.requireNonNull(unique.window())))
        : job.status().isFinal();
  }
}
