package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// No two unfinished jobs share a unique key, no job is created within another's window, and a
/// request is a duplicate only of a job that holds the key.
public final class UniqueKeysHold extends Promise {
  private final Map<String, Job> newest = new HashMap<>();
  private final Map<String, Long> answers = new HashMap<>();

  /// Checks a command when it is first applied.
  public void logged(Command command, Reply reply, Instant now) {
    if (command instanceof JobCommand.DeleteJob(JobId id)) {
      newest.values().removeIf(job -> job.id().equals(id));
    }
    if (!(command instanceof JobCommand.CreateJob create
        && reply instanceof Reply.Stored stored
        && create.spec().policies().unique() != null)) {
      return;
    }
    Job job = stored.job();
    Long earlier = answers.putIfAbsent(create.idempotencyKey(), job.number());
    if (earlier != null) {
      check(earlier == job.number(), "a retry returned another job", create, job);
    } else if (stored.created()) {
      Job before = newest.put(create.spec().policies().uniqueKey(), job);
      check(
          before == null || !isInWindow(before, now),
          "a job was created within a window",
          before,
          job);
    } else {
      check(
          job.status().outcome() == null || isInWindow(job, now),
          "a finished job held its key",
          job);
    }
  }

  private static boolean isInWindow(Job job, Instant now) {
    Duration window = job.spec().policies().uniqueFor();
    return window != null && now.isBefore(job.createdAt().plus(window));
  }

  /// Checks the jobs in a node's store.
  public void observe(JobStore.Reader store) {
    Set<String> held = new HashSet<>();
    for (Job job : store.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE)) {
      Uniqueness unique = job.spec().policies().unique();
      if (unique != null && (!job.status().isFinal() || !store.entries(job.number()).isEmpty())) {
        check(held.add(unique.key()), "two unfinished jobs share a key", job);
      }
    }
  }
}
