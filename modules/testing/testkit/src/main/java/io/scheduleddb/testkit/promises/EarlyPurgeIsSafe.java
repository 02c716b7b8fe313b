package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Purging under disk pressure removes old successes, keeps every failure, and never causes a
/// repeated call. In the histories that this promise checks, users repeat their requests but never
/// ask for an execution to be delivered again.
public final class EarlyPurgeIsSafe extends Promise {
  /// A call from a deposed leader can arrive up to this long after the new leader recorded the
  /// execution as completed.
  private static final Duration LATE_ARRIVAL = Duration.ofSeconds(45);

  /// The maximum age of a successful execution in the history while disk pressure lasts.
  private static final Duration MAX_AGE = Duration.ofSeconds(90);

  private static final int ALL = 10_000;

  private final Map<Key, Instant> completedAt = new HashMap<>();
  private final Set<Key> failed = new LinkedHashSet<>();

  /// An execution that failed to connect can succeed in a backfill, and may then be purged.
  private final Set<Key> acceptedCalls = new HashSet<>();

  private record Key(JobId job, Instant due) {}

  /// Notes the outcomes that a node has recorded for these jobs.
  public void observe(JobStore.Reader store, Collection<JobId> ids, Instant now) {
    for (JobId id : ids) {
      Job job = store.job(id);
      if (job != null) {
        for (Execution execution : store.executions(job.number(), null, ALL)) {
          Key key = new Key(id, execution.due());
          if (execution.outcome() == Outcome.COMPLETED) {
            completedAt.putIfAbsent(key, now);
          } else if (execution.outcome() == Outcome.FAILED) {
            failed.add(key);
          }
        }
      }
    }
  }

  /// Checks a call that reaches its receiver.
  ///
  /// @param accepted whether the receiver responds with success
  public void arrived(CallSender.Delivery call, boolean accepted, Instant now) {
    Key key = new Key(call.job(), call.due());
    if (accepted) {
      acceptedCalls.add(key);
    }
    Instant completed = completedAt.get(key);
    check(
        completed == null || now.isBefore(completed.plus(LATE_ARRIVAL)),
        "a completed execution was called again",
        key,
        completed);
  }

  /// Checks the leader's store after a quiet period with disk pressure.
  public void ended(JobStore.Reader store, Instant now) {
    for (Key key : failed) {
      Job job = store.job(key.job);
      check(
          acceptedCalls.contains(key)
              || (job != null && store.execution(job.number(), key.due) != null),
          "a failure was purged",
          key);
    }
    completedAt.forEach((key, completed) -> {
      Job job = store.job(key.job);
      check(
          completed.isAfter(now.minus(MAX_AGE))
              || job == null
              || store.outcome(job.number(), key.due) == null,
          "an old success was not purged",
          key);
    });
  }
}
