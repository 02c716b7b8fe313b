package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.RetryPolicy;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// A dependent job that always fails under the default retry policy gets its quick attempts in each
/// run, and then ends as a failure, so that the job that waits for an upstream failure runs.
public final class FailedRunsAreReported extends Promise {
  private final SortedMap<Instant, Integer> attemptsByRun = new TreeMap<>();
  private final Set<Instant> reportedRuns = new HashSet<>();

  public FailedRunsAreReported() {}

  /// Notes a failed attempt of the dependent job.
  public void failed(Instant run, int attempt) {
    attemptsByRun.merge(run, attempt, Math::max);
  }

  /// Notes that the job that waits for a failure has run.
  public void reported(Instant run) {
    reportedRuns.add(run);
  }

  /// Checks all runs but the latest, which may still be open.
  public void checkEarlierRuns() {
    check(attemptsByRun.size() > 1, "the graph has too few runs", attemptsByRun);
    attemptsByRun
        .headMap(attemptsByRun.lastKey())
        .forEach((run, attempts) -> {
          check(attempts >= RetryPolicy.QUICK_ATTEMPTS, "a run gave up early", run);
          check(reportedRuns.contains(run), "a failed run wasn't reported", run);
        });
  }
}
