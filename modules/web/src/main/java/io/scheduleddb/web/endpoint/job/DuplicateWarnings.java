package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Detects the duplicates of one request whose unique key is held by a job that won't do their
/// work: one of a different kind, a paused or failed one, or one whose next attempt is much later.
final class DuplicateWarnings {
  /// A holder that is due this much later than requested still counts as on time.
  private static final Duration TOLERANCE = Duration.ofMinutes(1);

  private record Kind(@Nullable String queue, @Nullable String handler) {
    String text() {
      return (handler == null ? "no handler" : "handler " + handler)
          + (queue == null ? " and no queue" : " in queue " + NamespaceName.local(queue));
    }
  }

  private final Map<String, Set<Kind>> requestedByKey = new HashMap<>();
  private final Map<String, Instant> earliestByKey = new HashMap<>();
  private final InstantSource clock;
  private final JobService jobs;

  DuplicateWarnings(InstantSource clock, JobService jobs) {
    this.clock = clock;
    this.jobs = jobs;
  }

  /// Notes a job of the request.
  void requested(JobDraft draft) {
    String key = draft.get(JobSchema.UNIQUE_KEY);
    if (key != null) {
      requestedByKey
          .computeIfAbsent(key, _ -> new HashSet<>())
          .add(new Kind(draft.get(JobSchema.QUEUE), draft.get(JobSchema.HANDLER)));
      Instant delayed = clock.instant().plus(draft.get(JobSchema.DELAY, Duration.ZERO));
      Instant due = Collections.max(List.of(delayed, draft.get(JobSchema.TIMESTAMP, delayed)));
      earliestByKey.merge(key, due, BinaryOperator.minBy(Comparator.naturalOrder()));
    }
  }

  /// Returns the warning for a reply whose job has its target, or null.
  @Nullable String about(Reply.Stored stored) {
    String key = stored.job().spec().policies().uniqueKey();
    Set<Kind> requested = key == null || !stored.isDuplicate() ? null : requestedByKey.get(key);
    if (requested == null) {
      return null;
    }
    Job holder = stored.job();
    Kind held = new Kind(JobSchema.QUEUE.of(holder.spec()), JobSchema.HANDLER.of(holder.spec()));
    return requested.stream()
        .filter(kind -> !kind.equals(held))
        .findFirst()
        .map(kind ->
            "the job with %s was not created, because a different kind of job holds its unique_key; give each kind its own keys"
                .formatted(kind.text()))
        .orElse(obstacle(holder, Objects.requireNonNull(earliestByKey.get(key))));
  }

  private @Nullable String obstacle(Job holder, Instant requested) {
    if (holder.status() == JobStatus.PAUSED) {
      return "the job was not created, because paused job %s holds its unique_key; resume or cancel that job"
          .formatted(holder.id().name());
    }
    if (holder.status().isFinal() && holder.status() != JobStatus.COMPLETED) {
      return "the job was not created, because job %s still holds its unique_key with the status %s; %s that job, and set unique_release to failed for new ones"
          .formatted(
              holder.id().name(),
              holder.status().text(),
              holder.status() == JobStatus.CANCELLED ? "delete" : "redeliver");
    }
    Instant due = holder.nextDue();
    // A duplicate doesn't end the backoff, because frequent ones would use up the attempts.
    PendingRetry retry = jobs.pendingRetry(holder);
    if (retry != null && retry.nextAttemptAt().isAfter(requested.plus(TOLERANCE))) {
      return "the job was not created, and job %s, which holds its unique_key, isn't retried until %s; if the cause of its failure is fixed, retry that job now"
          .formatted(holder.id().name(), retry.nextAttemptAt());
    }
    return due != null && due.isAfter(requested.plus(TOLERANCE))
        ? "the job was not created, and job %s, which holds its unique_key, isn't due until %s; trigger or reschedule that job"
            .formatted(holder.id().name(), due)
        : null;
  }
}
