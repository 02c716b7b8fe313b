package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.web.binding.CallerIdentityCheck;
import io.scheduleddb.web.binding.SecretWarnings;
import io.scheduleddb.web.endpoint.common.OverdueWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Checks the jobs of one request against the caller's rights, and collects warnings about them.
public final class DraftReview {
  /// Warnings are headers, so a large batch gets only this many.
  private static final int MAX_WARNINGS = 5;

  /// Reviewing a job's settings repeats its validation, which counts toward the request's work.
  private static final int MAX_REVIEWED_JOBS = 100;

  private final CallerIdentityCheck identity;
  private final SecretWarnings secrets;
  private final QueueService queues;
  private final JobService scheduling;
  private final DuplicateWarnings duplicates;
  private final OverdueWarnings overdue;
  private int reviewed;
  private final List<String> warnings = new ArrayList<>();

  public DraftReview(ApiRequest exchange) {
    secrets = new SecretWarnings(exchange.parts().services().secrets(), exchange.namespace());
    duplicates = new DuplicateWarnings(exchange.parts().clock());
    overdue = new OverdueWarnings(exchange);
    identity = exchange.identityCheck();
    scheduling = exchange.parts().scheduling();
    queues = Objects.requireNonNull(exchange.node()).services().queues();
  }

  /// Checks that the caller may store the job.
  ///
  /// @throws io.scheduleddb.api.ProblemException if the job's body, token or signature would
  ///   impersonate another team or queue
  public void check(JobDraft draft) {
    identity.require(draft);
    secrets.check(draft);
    duplicates.requested(draft);
    if (reviewed++ < MAX_REVIEWED_JOBS) {
      warnings.addAll(scheduling.warnings(draft));
    }
    JobWarnings.of(draft).forEach(this::warn);
    overdue.ofJob(draft).forEach(this::warn);
    warnIfKeyIsUnlimited(draft);
  }

  private void warnIfKeyIsUnlimited(JobDraft draft) {
    String queue = draft.get(JobSchema.QUEUE);
    if (queue == null
        || !draft.get(JobSchema.HOLD_KEY, false)
        || draft.get(JobSchema.CONCURRENCY_KEY) == null
        || queues.settings(queue).keyConcurrency() > 0) {
      return;
    }
    warn(
        "hold_key has no effect, because queue %s runs any number of jobs with one key; set its key_concurrency"
            .formatted(NamespaceName.local(queue)));
  }

  private void warn(String warning) {
    if (warnings.size() < MAX_WARNINGS && !warnings.contains(warning)) {
      warnings.add(warning);
    }
  }

  /// Warns if a create has the ID of a job that won't run, and returns the reply. That of a
  /// duplicate has the holder's target.
  Reply.Stored created(Reply.Stored reply) {
    // The summary of a large job has no target.
    boolean mayBeSummary = reply.job().spec().target() instanceof Target.None;
    Reply.Stored stored =
        reply.isDuplicate() && mayBeSummary ? scheduling.withWholeJob(reply) : reply;
    String duplicate = duplicates.about(stored);
    if (duplicate != null) {
      warn(duplicate);
    }
    if (stored.match() == Reply.Match.ID) {
      JobWarnings.ofStatus(stored.job()).forEach(this::warn);
    }
    return stored;
  }

  /// Warns if replacing `stored` with `spec` would leave a job that won't run.
  void previewedReplacement(Job stored, JobSpec spec) {
    if (!stored.status().isFinal() || spec.isDueAs(stored.spec())) {
      JobWarnings.ofStatus(stored).forEach(this::warn);
    }
  }

  /// Warns if the job of a dry run has a key that another job holds.
  void previewed(JobDraft draft, JobService jobs) {
    Job holder = jobs.uniqueHolder(draft, Consistency.LINEARIZABLE);
    if (holder != null && !holder.id().equals(draft.id())) {
      warnings.add(
          Uniqueness.CONFLICT + "job " + holder.id().name() + ", so this job can't run now");
    }
  }

  /// Warns if a replaced job won't run. Also warns if a one-time job will run more than once,
  /// unless it asks to queue its runs.
  void replaced(Reply.Stored stored, JobService jobs) {
    Job job = stored.job();
    // A repeated request finds the job as its first try has left it, which may have run since.
    if (stored.match() != Reply.Match.IDEMPOTENCY_KEY) {
      JobWarnings.ofStatus(job).forEach(this::warn);
    }
    boolean runsAgain = job.nextDue() != null || !job.spec().schedule().hasInstants();
    boolean queuesRuns = job.spec().policies().overlap() == Policies.Overlap.QUEUE;
    Instant earlier =
        stored.created() || queuesRuns || job.spec().schedule().recurring() || !runsAgain
            ? null
            : jobs.earlierExecution(job);
    if (earlier != null) {
      warnings.add(
          "the earlier execution at "
              + earlier
              + " is still open and runs in addition to the new one; cancel it to run the job only once");
    }
  }

  /// Adds the warnings about all checked jobs to `response`.
  public ApiResponse warned(ApiResponse response) {
    return response.warning(Stream.concat(secrets.warnings().stream(), warnings.stream()).toList());
  }
}
