package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A recurring job with one episode, and what the manual promises its owner. The times follow from
/// the plan alone, and use none of the product's rules or state.
///
/// @param hasWorker false for a webhook job
/// @param firstAffected the first scheduled time within the episode
/// @param until when the episode ends
/// @param after the `after` of its notification rule
/// @param overdueAfter that of its rule, or null for the default
public record PlannedSchedule(
    JobId id,
    boolean hasWorker,
    Duration interval,
    Episode episode,
    Instant firstAffected,
    Instant until,
    PlannedDestination destination,
    int after,
    @Nullable Duration overdueAfter) {

  private static final Duration DEFAULT_PATIENCE = Duration.ofHours(1);

  /// An episode begins this long before a scheduled time, so that no execution is in doubt.
  private static final Duration LEAD = Duration.ofMinutes(2);

  /// What happens to a schedule for a while.
  public enum Episode {
    NO_WORKER,
    /// The worker keeps polling, but for another handler.
    RENAMED_HANDLER,
    PAUSED_QUEUE,
    SNOOZING,
    /// Every attempt fails, and the retry policy outlasts the episode.
    ENDLESS_RETRIES,
    /// Every attempt fails, and the next scheduled time ends the retries.
    DEFAULT_RETRIES,
    /// The worker fails one attempt and leaves. The execution keeps its quick attempts.
    ABANDONED_QUICK_RETRY,
    /// The worker fails the quick attempts and leaves, so the next scheduled time ends the retries.
    ABANDONED_RETRY,
    PERMANENT_FAILURES,
    /// One execution runs throughout, and overlaps the later scheduled times.
    SLOW,
    SLEEPING,
    /// Another job occupies the only worker.
    BUSY_WORKER,
    /// The worker is absent for well under an hour.
    DEPLOYMENT,
    /// The worker leaves, and a user pauses the job while an execution waits.
    PAUSED_JOB,
    UNEVENTFUL
  }

  /// A notification, and the period in which it becomes due.
  public record Report(String event, Instant earliest, Instant latest) {}

  /// Returns when the episode begins.
  public Instant from() {
    return firstAffected.minus(LEAD);
  }

  /// Returns what is happening to the job at a time.
  public Episode episodeAt(Instant time) {
    return time.isBefore(from()) || !time.isBefore(until) ? Episode.UNEVENTFUL : episode;
  }

  /// Returns the notification that becomes due unless the job succeeds first, or null if none does.
  public @Nullable Report report() {
    Instant lastCounted = firstAffected.plus(interval.multipliedBy(after - 1L));
    Instant next = lastCounted.plus(interval);
    return switch (episode) {
      case NO_WORKER,
          RENAMED_HANDLER,
          PAUSED_QUEUE,
          SNOOZING,
          ENDLESS_RETRIES,
          ABANDONED_QUICK_RETRY ->
          overdueAfter != null
              ? exceededLimit()
              : overdueAt(
                  Collections.max(List.of(firstAffected.plus(DEFAULT_PATIENCE), lastCounted)));
      case DEFAULT_RETRIES -> new Report("failed", lastCounted, next);
      case ABANDONED_RETRY -> new Report("failed", next, next);
      case PERMANENT_FAILURES -> new Report("failed", lastCounted, lastCounted);
      case SLOW, SLEEPING, BUSY_WORKER, DEPLOYMENT -> exceededLimit();
      case PAUSED_JOB, UNEVENTFUL -> null;
    };
  }

  /// Returns whether the event `missed` can be due, which waits an hour for a later time to start.
  public boolean mayHaveDroppedATime(Instant now) {
    return episode != Episode.UNEVENTFUL && !now.isBefore(firstAffected.plus(DEFAULT_PATIENCE));
  }

  private @Nullable Report exceededLimit() {
    return overdueAfter == null || overdueAfter.equals(NotificationRule.NEVER_OVERDUE)
        ? null
        : overdueAt(firstAffected.plus(overdueAfter));
  }

  private static Report overdueAt(Instant time) {
    return new Report("overdue", time, time);
  }
}
