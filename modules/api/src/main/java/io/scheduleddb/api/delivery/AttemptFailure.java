package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A failed attempt in a list that spans many jobs, whatever became of its execution.
///
/// @param worker null for a call, or for a worker without a name
/// @param queue the qualified name of the job's queue when the attempt started
/// @param handler the job's handler at that time
/// @param host the receiver of the job's calls
public record AttemptFailure(
    Place place,
    JobId id,
    Instant endedAt,
    LastError error,
    @Nullable String worker,
    @Nullable String queue,
    @Nullable String handler,
    @Nullable String host) {
  /// A position in the list, which is in descending order.
  ///
  /// @param at the end of the attempt or, for the last attempt of a finished execution, the time of
  ///   the outcome
  /// @param job the job's number
  public record Place(Instant at, long job, Instant due, long attempt) {
    public static final Comparator<Place> NEWEST_FIRST =
        Comparator.comparing(Place::at)
            .thenComparingLong(Place::job)
            .thenComparing(Place::due)
            .thenComparingLong(Place::attempt)
            .reversed();

    /// The position before the first attempt of the list.
    public static final Place START = before(Instant.ofEpochMilli(Long.MAX_VALUE));

    /// Returns the position that only the attempts before `at` follow.
    public static Place before(Instant at) {
      return new Place(at, 0, Instant.EPOCH, 0);
    }
  }

  public ErrorGroup group() {
    return error.group(host);
  }

  /// Where a job runs.
  ///
  /// @param queue a qualified name
  public record Target(@Nullable String queue, @Nullable String handler, @Nullable String url) {
    public static Target of(JobSpec spec) {
      return new Target(
          spec.placement().queue(), ContentFilter.Fields.of(spec).handler(), spec.target().url());
    }
  }

  /// Returns whether the attempt has the time, worker and error that a filter asks for, and whether
  /// it or its job has the handler and one of the queues.
  public boolean matches(HistoryEntry.Filter filter, Set<String> queues, Target job) {
    String wanted = filter.content().worker();
    String name = filter.content().handler();
    return filter.includes(endedAt)
        && (name == null || name.equals(handler) || name.equals(job.handler))
        && (queues.isEmpty()
            || queues.stream().anyMatch(each -> each.equals(queue) || each.equals(job.queue)))
        && (wanted == null || wanted.equals(worker))
        && filter.errors().matches(error, null, job.url);
  }
}
