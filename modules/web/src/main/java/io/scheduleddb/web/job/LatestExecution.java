package io.scheduleddb.web.job;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the execution that represents a job's current state. That isn't always the one with the
/// latest scheduled time: cancelling a job records a future execution that never ran, and the job
/// may have been rescheduled since.
public final class LatestExecution {
  /// The number of executions to examine. Each time a job is cancelled and rescheduled, it gains
  /// one more future execution.
  public static final int MAX_EXAMINED = 5;

  private static final Comparator<Execution> BY_END =
      Comparator.comparing(execution -> Objects.requireNonNull(execution.recordedAt()));

  private LatestExecution() {}

  /// @param newest the job's executions, latest scheduled time first
  /// @return null if none of them reflects the job's current state
  public static @Nullable Execution of(Job job, List<Execution> newest) {
    Stream<Execution> relevant = newest.stream().filter(each -> isRelevant(job, each));
    if (job.spec().schedule().recurring()) {
      return relevant.findFirst().orElse(null);
    }
    List<Execution> all = relevant.toList();
    return all.stream()
        .filter(each -> each.outcome() == null && !each.attempts().isEmpty())
        .findFirst()
        .or(() -> last(job, all))
        .orElse(null);
  }

  private static Optional<Execution> last(Job job, List<Execution> all) {
    return job.status().isFinal()
        ? all.stream().filter(each -> each.outcome() != null).max(BY_END)
        : all.stream().findFirst();
  }

  /// A cancelled execution is irrelevant once the job has been rescheduled. The exception is an
  /// execution of a recurring job that made attempts, because it may have been cancelled only when
  /// a newer execution replaced it.
  private static boolean isRelevant(Job job, Execution execution) {
    boolean called = job.spec().schedule().recurring() && !execution.attempts().isEmpty();
    return job.status() == JobStatus.CANCELLED
        || execution.outcome() != Outcome.CANCELLED
        || called;
  }
}
