package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;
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

  /// The jobs that would be created, by ID.
  private final Map<String, Created> created = new HashMap<>();

  /// The unique keys that the created jobs would take.
  private final Set<String> uniqueKeys = new HashSet<>();

  private record Created(@Nullable String fingerprint, @Nullable String uniqueKey) {}

  BatchPreview(JobService scheduling, DraftReview review, BatchResponse response) {
    this.scheduling = scheduling;
    this.review = review;
    this.response = response;
  }

  /// Adds the result of the next job of a batch that isn't atomic, or throws its refusal.
  ///
  /// @param linked the job's preview in the graph of the whole batch, or null if there is none
  void add(int index, JobDraft draft, JobService.@Nullable Preview linked) {
    JobService.CreatePreview create = scheduling.previewCreate(draft, 1);
    boolean needsOthers =
        draft.get(JobSchema.AFTER, List.of()).stream().anyMatch(created::containsKey);
    addChecked(
        index,
        draft,
        needsOthers && linked != null
            ? new JobService.CreatePreview(create.found(), () -> linked)
            : create);
  }

  /// Adds the result of the next job, which `create` has checked against the stored jobs.
  void addChecked(int index, JobDraft draft, JobService.CreatePreview create) {
    JobId id = draft.id();
    String uniqueKey = draft.get(JobSchema.UNIQUE_KEY);
    Created earlier = id == null ? null : created.get(id.name());
    Reply.Stored found = create.found();
    boolean isDuplicate;
    if (id != null && earlier != null) {
      isDuplicate = uniqueKey != null && uniqueKey.equals(earlier.uniqueKey);
      if (!isDuplicate && !Objects.equals(earlier.fingerprint, draft.fingerprint())) {
        throw new ProblemException(
            Problem.of(
                Problem.Code.JOB_EXISTS,
                "job \"" + id.name() + "\" appears earlier in the batch with different content"));
      }
    } else {
      isDuplicate = found == null ? uniqueKeys.contains(uniqueKey) : found.isDuplicate();
    }
    JobService.Preview preview = create.preview().get();
    review.previewedCreation(preview);
    var _ = review.foundOwnJob(draft, found);
    boolean exists = earlier != null || found != null;
    if (!exists && !isDuplicate) {
      if (id != null) {
        created.put(id.name(), new Created(draft.fingerprint(), uniqueKey));
      }
      if (uniqueKey != null) {
        uniqueKeys.add(uniqueKey);
      }
    }
    response.previewed(index, id, preview, exists, isDuplicate);
  }
}
