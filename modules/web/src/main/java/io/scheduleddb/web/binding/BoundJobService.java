package io.scheduleddb.web.binding;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A [JobService] for a key that is restricted to some jobs or must not see their headers.
record BoundJobService(BoundJobs jobs) implements JobService {
  @Override
  public Reply.Stored create(JobDraft draft) {
    jobs.require(draft);
    return checked(jobs.all().create(draft));
  }

  /// Throws if a request has found a job that the key doesn't cover.
  private Reply.Stored checked(Reply.Stored stored) {
    if (!isCovered(stored)) {
      // A summary may lack the labels.
      var _ = withWholeJob(stored);
    }
    return stored;
  }

  private boolean isCovered(Reply.Stored stored) {
    return jobs.binding().covers(stored.job().spec());
  }

  /// Also restricts the job, which others may have created or changed.
  @Override
  public Reply.Stored withWholeJob(Reply.Stored stored) {
    if (stored.match() == Reply.Match.NONE) {
      return stored;
    }
    Job job = jobs.all().withWholeJob(stored).job();
    if (stored.isDuplicate()) {
      jobs.requireHolder(job);
    }
    // A key that can write has its headers masked only if it lacks the scope `read`.
    return new Reply.Stored(
        jobs.shown(stored.isDuplicate() && jobs.masks() ? job.bare() : job), false, stored.match());
  }

  @Override
  public CreatePreview previewCreate(JobDraft draft, int count) {
    jobs.require(draft);
    return checked(jobs.all().previewCreate(draft, count));
  }

  @Override
  public List<CreatePreview> previewCreateAll(List<JobDraft> drafts, @Nullable IdempotencyKey key) {
    jobs.requireEach(drafts);
    return jobs.all().previewCreateAll(drafts, key).stream().map(this::checked).toList();
  }

  private CreatePreview checked(CreatePreview preview) {
    Reply.Stored found = preview.found();
    return found == null ? preview : new CreatePreview(checked(found), preview.preview());
  }

  @Override
  public void previewUse(IdempotencyKey key) {
    jobs.all().previewUse(key);
  }

  @Override
  public @Nullable Job uniqueHolder(JobDraft draft, Consistency consistency) {
    Job holder = jobs.all().uniqueHolder(draft, consistency);
    jobs.requireHolder(holder);
    return holder == null ? null : jobs.shown(holder);
  }

  @Override
  public CompletableFuture<Reply.Stored> propose(JobDraft draft) {
    jobs.require(draft);
    // The check may read the store, which must not delay the thread that completes proposals.
    return jobs.all()
        .propose(draft)
        .thenCompose(stored ->
            isCovered(stored)
                ? CompletableFuture.completedFuture(stored)
                : CompletableFuture.supplyAsync(() -> checked(stored)));
  }

  @Override
  public void together(Runnable proposals) {
    jobs.all().together(proposals);
  }

  @Override
  public List<Reply.Stored> createAll(List<JobDraft> drafts, @Nullable IdempotencyKey key) {
    jobs.requireEach(drafts);
    if (jobs.binding().isBound()) {
      Consistency consistency = Consistency.LINEARIZABLE;
      for (JobDraft draft : drafts) {
        if (draft.get(JobSchema.UNIQUE_KEY) != null) {
          jobs.requireHolder(jobs.all().uniqueHolder(draft, consistency));
          consistency = Consistency.LOCAL;
        }
      }
    }
    // A holder that has appeared since can no longer fail the batch, whose response has only its
    // ID.
    return jobs.all().createAll(drafts, key);
  }

  @Override
  public void use(IdempotencyKey key) {
    jobs.all().use(key);
  }

  @Override
  public void confirm(List<String> keys) {
    jobs.all().confirm(jobs.binding().isBound() ? keysOfJobs(keys, _ -> true) : keys);
  }

  @Override
  public List<String> keysOfJobs(List<String> keys, Predicate<Job> condition) {
    return jobs.all().keysOfJobs(keys, condition.and(job -> jobs.binding().covers(job.spec())));
  }

  @Override
  public Preview preview(JobDraft draft, int count) {
    jobs.require(draft);
    return jobs.all().preview(draft, count);
  }

  @Override
  public Map<JobId, JobId> endedByDeleting(List<JobId> deleted, Predicate<Job> isDeletedLater) {
    return jobs.all()
        .endedByDeleting(deleted, isDeletedLater.or(job -> !jobs.binding().covers(job.spec())));
  }

  @Override
  public List<String> warnings(JobDraft draft) {
    // A warning can have the status of a predecessor.
    boolean namesOthers =
        jobs.binding().isBound()
            && !draft.get(JobSchema.AFTER, List.of()).stream()
                .allMatch(name -> jobs.covers(new JobId(draft.namespace().qualify(name))));
    return namesOthers ? List.of() : jobs.all().warnings(draft);
  }

  @Override
  public List<Preview> previewAll(List<JobDraft> drafts) {
    jobs.requireEach(drafts);
    return jobs.all().previewAll(drafts);
  }

  @Override
  public Preview previewReplacement(
      JobDraft draft, @Nullable IdempotencyKey key, Precondition expected, int count) {
    return jobs.hidingHolder(() ->
        jobs.all().previewReplacement(draft, key, jobs.requireReplaceable(draft, expected), count));
  }

  @Override
  public JobSpec specForTest(JobDraft draft) {
    var _ = jobs.requireReplaceable(draft, Precondition.none());
    return jobs.hidingHolder(() -> jobs.all().specForTest(draft));
  }

  @Override
  public void previewCancel(Job job) {
    jobs.all().previewCancel(job);
  }

  @Override
  public Job restart(JobId id, @Nullable String reason, Precondition expected) {
    return jobs.shown(jobs.all().restart(id, reason, jobs.require(id, expected)));
  }

  @Override
  public void previewRestart(Job job) {
    jobs.all().previewRestart(job);
  }

  @Override
  public void previewDelete(JobId id) {
    var _ = jobs.require(id, Precondition.none());
    jobs.all().previewDelete(id);
  }

  @Override
  public void previewTrigger(Job job) {
    var _ =
        jobs.hidingHolder(() -> {
          jobs.all().previewTrigger(job);
          return job;
        });
  }

  @Override
  public Reply.Stored replace(JobDraft draft, @Nullable IdempotencyKey key, Precondition expected) {
    return jobs.hidingHolder(
        () -> jobs.all().replace(draft, key, jobs.requireReplaceable(draft, expected)));
  }

  @Override
  public @Nullable Job storedBy(IdempotencyKey key) {
    Job job = jobs.all().storedBy(key);
    return job == null || !jobs.binding().covers(job.spec()) ? null : jobs.shown(job);
  }

  @Override
  public Reply.Cancelled cancel(JobId id, @Nullable String reason, Precondition expected) {
    return jobs.all().cancel(id, reason, jobs.require(id, expected));
  }

  @Override
  public void delete(JobId id, Precondition expected) {
    jobs.all().delete(id, jobs.require(id, expected));
  }

  @Override
  public Reply.Placed trigger(
      JobId id,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable String payload,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    return jobs.hidingHolder(
        () -> jobs.all().trigger(id, overlap, reason, payload, key, jobs.require(id, expected)));
  }

  @Override
  public Job job(JobId id, Consistency consistency) {
    return jobs.job(id, consistency);
  }

  @Override
  public ResultPage<Job, Long> jobs(
      JobFilter filter, long after, int limit, Consistency consistency) {
    JobFilter within = jobs.within(filter);
    if (within == null) {
      return new ResultPage<>(List.of(), null);
    }
    return jobs.shown(jobs.all().jobs(within, after, limit, consistency));
  }

  /// Job counts are kept for all jobs, not per API key, so a restricted key can't read them.
  @Override
  public Map<JobStatus, Long> counts() {
    jobs.requireAll();
    return jobs.all().counts();
  }

  @Override
  public ResultPage<Execution, Instant> executions(
      JobId id, @Nullable Instant before, int limit, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    return jobs.shown(
        jobs.all().executions(id, before, limit, consistency), each -> jobs.shown(id, each));
  }

  @Override
  public Outlook outlook(Job job, int count) {
    return jobs.all().outlook(job, count);
  }

  @Override
  public @Nullable DroppedPeriod droppedPeriod(Job before, JobSpec after, Instant next) {
    return jobs.all().droppedPeriod(before, after, next);
  }

  @Override
  public List<JobField<?>> derivedRetryFields(JobSpec spec) {
    return jobs.all().derivedRetryFields(spec);
  }

  @Override
  public String retrySummary(JobSpec spec, List<Instant> next) {
    return jobs.all().retrySummary(spec, next);
  }

  @Override
  public List<Instant> next(JobId id, int count, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    return jobs.all().next(id, count, consistency);
  }

  @Override
  public List<Load> slots(Instant from, Instant to, Consistency consistency) {
    jobs.requireAll();
    return jobs.all().slots(from, to, consistency);
  }

  @Override
  public Map<JobHealth.Reason, Long> unhealthyCounts() {
    jobs.requireAll();
    return jobs.all().unhealthyCounts();
  }

  @Override
  public Backlog backlog() {
    jobs.requireAll();
    return jobs.all().backlog();
  }

  @Override
  public Telemetry.Vitals vitals() {
    jobs.requireAll();
    return jobs.all().vitals();
  }

  @Override
  public String executionId(JobId id, Instant due) {
    return jobs.all().executionId(id, due);
  }

  @Override
  public @Nullable JobHealth health(Job job) {
    return jobs.all().health(job);
  }

  @Override
  public @Nullable PendingRetry pendingRetry(Job job) {
    return jobs.all().pendingRetry(job);
  }
}
