package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.job.BatchResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The dry run of a batch, in which each job sees the earlier ones as if they were stored.
final class BatchPreview {

  private final JobService scheduling;
  private final DraftReview review;
  private final BatchResponse response;
  private final List<JobService.Preview> graph;
  private final Set<String> uniqueKeys = new HashSet<>();

  /// The fingerprints of the jobs that would be created, by ID.
  private final Map<String, @Nullable String> created = new HashMap<>();

  /// @param graph the previews of all jobs as one graph, or an empty list
  BatchPreview(
      JobService scheduling,
      DraftReview review,
      BatchResponse response,
      List<JobService.Preview> graph) {
    this.scheduling = scheduling;
    this.review = review;
    this.response = response;
    this.graph = graph;
  }

  /// Adds the result of the next job to the response, or throws its refusal.
  void add(int index, JobDraft draft, boolean atomic) {
    boolean needsOthers =
        atomic || draft.get(JobSchema.AFTER, List.of()).stream().anyMatch(created::containsKey);
    JobService.Preview preview =
        needsOthers && !graph.isEmpty() ? graph.get(index) : scheduling.preview(draft, 1);
    review.previewedCreation(preview);
    JobId id = draft.id();
    boolean exists = review.exists(draft) || (id != null && repeats(id, draft));
    boolean isDuplicate = exists ? holdsOwnKey(draft) : isDuplicate(draft);
    if (id != null && !exists && !isDuplicate) {
      created.put(id.name(), draft.fingerprint());
    }
    response.previewed(index, id, preview, exists, isDuplicate);
  }

  private boolean holdsOwnKey(JobDraft draft) {
    Job holder = scheduling.uniqueHolder(draft, Consistency.LOCAL);
    return holder != null && holder.id().equals(draft.id());
  }

  private boolean repeats(JobId id, JobDraft draft) {
    if (!created.containsKey(id.name()) || uniqueKeys.contains(draft.get(JobSchema.UNIQUE_KEY))) {
      return false;
    }
    if (!Objects.equals(created.get(id.name()), draft.fingerprint())) {
      throw new ProblemException(
          Problem.of(
              Problem.Code.JOB_EXISTS,
              "job \"" + id.name() + "\" appears earlier in the batch with different content"));
    }
    return true;
  }

  /// Returns whether a stored job or an earlier one of this dry run has the draft's unique key.
  private boolean isDuplicate(JobDraft draft) {
    String uniqueKey = draft.get(JobSchema.UNIQUE_KEY);
    Consistency consistency = uniqueKeys.isEmpty() ? Consistency.LINEARIZABLE : Consistency.LOCAL;
    return uniqueKey != null
        && (!uniqueKeys.add(uniqueKey) || scheduling.uniqueHolder(draft, consistency) != null);
  }
}
