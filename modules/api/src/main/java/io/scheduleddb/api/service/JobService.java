package io.scheduleddb.api.service;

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
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Port for managing jobs. Like all ports in this package, it is implemented by the scheduler and
/// called by the `web` module.
///
/// Every method may block (callers are virtual threads), and throws a `ProblemException` if the
/// request is rejected. Previews and tests read the local store, so their caller catches up first.
public interface JobService {

  /// Creates a job. If the same request was already processed, returns the job that it created.
  Reply.Stored create(JobDraft draft);

  /// Replaces the summary in a reply from [Reply.Stored#found] with the whole job. A job that has
  /// been deleted in the meantime keeps its summary.
  Reply.Stored withWholeJob(Reply.Stored stored);

  /// Like [#create], but asynchronous, so concurrent proposals can share log entries. The future
  /// completes on the apply thread, and fails with a `ProblemException` if the state machine
  /// rejects the job. Errors that are detected before submission are thrown directly.
  CompletableFuture<Reply.Stored> propose(JobDraft draft);

  /// Runs `proposals`, whose calls of [#propose] then share a log entry if possible. It must not
  /// wait for their futures.
  void together(Runnable proposals);

  /// Creates all of the jobs or none. An error includes the index of the first rejected job.
  List<Reply.Stored> createAll(List<JobDraft> drafts, @Nullable IdempotencyKey key);

  /// Reserves an idempotency key for a request that consists of several parts. Fails if the key
  /// belongs to a different request. Each part also needs its own key.
  void use(IdempotencyKey key);

  /// Notes that the creates with these outbox keys won't be repeated. Ignores unknown keys.
  void confirm(List<String> keys);

  /// Returns those of the idempotency keys that belong to a job that meets `condition`.
  List<String> keysOfJobs(List<String> keys, Predicate<Job> condition);

  /// Returns the job that a draft defines, with its first scheduled times. Other jobs may have its
  /// ID or its keys.
  Preview preview(JobDraft draft, int count);

  /// The result of the dry run of a create.
  ///
  /// @param found the job that the create would return instead of storing one, or null
  /// @param preview returns the job as [#preview] does, or throws if its predecessors are invalid
  record CreatePreview(Reply.@Nullable Stored found, Supplier<Preview> preview) {}

  /// Returns what [#create] would do, or throws its refusal.
  CreatePreview previewCreate(JobDraft draft, int count);

  /// Returns what [#createAll] would do with each job, or throws its refusal.
  List<CreatePreview> previewCreateAll(List<JobDraft> drafts, @Nullable IdempotencyKey key);

  /// Throws the refusal that [#use] would get.
  void previewUse(IdempotencyKey key);

  /// Returns warnings about valid settings that probably won't do what the user expects.
  List<String> warnings(JobDraft draft);

  /// Returns the first few recurring jobs whose schedules would end if `deleted` were deleted or
  /// cancelled. Each is mapped to a deleted job that it depends on, directly or not.
  ///
  /// @param isDeletedLater selects further jobs to leave out
  Map<JobId, JobId> endedByDeleting(List<JobId> deleted, Predicate<Job> isDeletedLater);

  /// Like [#preview], with one scheduled time, for jobs that may depend on each other.
  List<Preview> previewAll(List<JobDraft> drafts);

  /// Replaces the job that has the draft's ID. If there is none, creates it and sets `created` in
  /// the reply.
  ///
  /// @param key if the key was already used for this request, the job is returned unchanged. The
  ///   key is ignored while a node of an earlier release is a member
  Reply.Stored replace(JobDraft draft, @Nullable IdempotencyKey key, Precondition expected);

  /// Replaces or creates a job, for a request without an idempotency key.
  default Reply.Stored replace(JobDraft draft, Precondition expected) {
    return replace(draft, null, expected);
  }

  /// Returns the current state of the job that the request with this key stored. Returns null if
  /// that request hasn't taken effect, or if the job no longer exists.
  @Nullable Job storedBy(IdempotencyKey key);

  /// Returns the job that holds the draft's `unique_key`, or null.
  @Nullable Job uniqueHolder(JobDraft draft, Consistency consistency);

  /// Returns the job that [#replace] would store, with its next scheduled times, or throws its
  /// refusal.
  Preview previewReplacement(
      JobDraft draft, @Nullable IdempotencyKey key, Precondition expected, int count);

  /// Previews a replacement without an idempotency key.
  default Preview previewReplacement(JobDraft draft, Precondition expected, int count) {
    return previewReplacement(draft, null, expected, count);
  }

  /// Returns the spec that [#replace] would store, for a test call. The call is made now, so the
  /// job's history and open executions needn't allow its schedule.
  JobSpec specForTest(JobDraft draft);

  /// Throws the refusal that [#cancel] would get for a job that the caller may read.
  void previewCancel(Job job);

  /// Restarts a cancelled recurring job at its next time. It keeps its history, and doesn't catch
  /// up on the times since its cancellation.
  Job restart(JobId id, @Nullable String reason, Precondition expected);

  /// Throws the refusal that [#restart] would get for a job that the caller may read.
  void previewRestart(Job job);

  /// Throws the refusal that [#delete] would get.
  void previewDelete(JobId id);

  /// Throws the refusal that [#trigger] would get, without options, for a job that the caller may
  /// read.
  void previewTrigger(Job job);

  Reply.Cancelled cancel(JobId id, @Nullable String reason, Precondition expected);

  void delete(JobId id, Precondition expected);

  /// Runs a job now, in addition to its schedule.
  ///
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param payload JSON text that replaces the job's payload for this execution, or null
  Reply.Placed trigger(
      JobId id,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable String payload,
      @Nullable IdempotencyKey key,
      Precondition expected);

  /// Runs a job now with its own payload.
  default Reply.Placed trigger(
      JobId id,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    return trigger(id, overlap, reason, null, key, expected);
  }

  Job job(JobId id, Consistency consistency);

  /// Returns the job's next retry from the local store, or null if it isn't retrying.
  @Nullable PendingRetry pendingRetry(Job job);

  /// Returns the job's health, or null if it has none.
  @Nullable JobHealth health(Job job);

  /// Returns the jobs after job number `after`, in creation order.
  ResultPage<Job, Long> jobs(JobFilter filter, long after, int limit, Consistency consistency);

  /// Returns the number of jobs by status.
  Map<JobStatus, Long> counts();

  /// Returns a job's history, newest first. If `before` is null, starts with the newest execution.
  ResultPage<Execution, Instant> executions(
      JobId id, @Nullable Instant before, int limit, Consistency consistency);

  /// Returns the interpretation of a job's schedule, with up to `count` scheduled times. Computed
  /// locally.
  Outlook outlook(Job job, int count);

  /// Returns the next `count` scheduled times, starting with the pending one.
  List<Instant> next(JobId id, int count, Consistency consistency);

  /// Returns the number of entries per slot in a time range.
  List<Load> slots(Instant from, Instant to, Consistency consistency);

  /// Returns the number of pending entries around the current time. Recounted at most once per
  /// second.
  Backlog backlog();

  /// Counts the jobs for which [JobHealth#needsAttention] holds, at most every ten seconds.
  Map<JobHealth.Reason, Long> unhealthyCounts();

  /// Returns the scheduler's current gauges.
  Telemetry.Vitals vitals();

  /// Returns the `webhook-id` that all attempts of an execution share.
  String executionId(JobId id, Instant due);

  /// One page of a list. `more` is true if another page follows.
  record Page<T>(List<T> items, boolean more) {
    public Page {
      items = List.copyOf(items);
    }
  }

  /// Returns the attempts that a job's next execution would get, in words.
  ///
  /// @param next at least two of the job's upcoming scheduled times, or all of them
  String retrySummary(JobSpec spec, List<Instant> next);

  /// Returns the retry fields of a job whose values are defaults that depend on its other fields.
  List<JobField<?>> derivedRetryFields(JobSpec spec);

  /// Returns the run that a job loses by changing to `after`, or null.
  ///
  /// @param next the first time of the new schedule
  @Nullable DroppedPeriod droppedPeriod(Job before, JobSpec after, Instant next);

  /// The time of an old schedule whose period has no run under the new one.
  record DroppedPeriod(Instant due, Cadence cadence) {}

  /// The job that a draft would create.
  record Preview(JobSpec spec, Outlook outlook) {}

  /// The interpretation of a job's schedule.
  ///
  /// @param normalized the cron expression in canonical form; null for other schedules
  /// @param dst the DST rules; null if they don't apply to the schedule
  /// @param next the upcoming scheduled times, starting with the pending one
  /// @param reason why an edit has left out the time before the first of `next`, or null
  record Outlook(
      @Nullable String normalized,
      @Nullable DstRules dst,
      List<Instant> next,
      @Nullable String reason) {
    public Outlook {
      next = List.copyOf(next);
    }
  }

  /// The numbers of pending entries, each capped at [#MOST].
  ///
  /// @param current the entries in the current slot
  /// @param next the entries in the next slot
  /// @param overdue the entries in all earlier slots, except those counted in `held`, and those
  ///   that wait for an earlier execution of their job, as triggers do
  /// @param held the entries in earlier slots that are, or were, delayed by a delivery pause
  record Backlog(long current, long next, long overdue, long held) {
    /// The cap for each count.
    public static final int MOST = 100_000;
  }

  /// The number of entries in a slot.
  record Load(Instant start, Instant end, long entries) {}
}
