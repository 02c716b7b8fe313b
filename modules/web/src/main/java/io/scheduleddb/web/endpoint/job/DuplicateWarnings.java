package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Detects the duplicates of one request whose unique key is held by a different kind of job.
final class DuplicateWarnings {
  private record Kind(@Nullable String queue, @Nullable String handler) {
    String text() {
      return (handler == null ? "no handler" : "handler " + handler)
          + (queue == null ? " and no queue" : " in queue " + NamespaceName.local(queue));
    }
  }

  private final Map<String, Set<Kind>> requestedByKey = new HashMap<>();

  /// Notes a job of the request.
  void requested(JobDraft draft) {
    String key = draft.get(JobSchema.UNIQUE_KEY);
    if (key != null) {
      requestedByKey
          .computeIfAbsent(key, _ -> new HashSet<>())
          .add(new Kind(draft.get(JobSchema.QUEUE), draft.get(JobSchema.HANDLER)));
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
        .orElse(null);
  }
}
