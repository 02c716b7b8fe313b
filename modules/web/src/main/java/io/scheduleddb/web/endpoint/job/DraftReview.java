package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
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
import io.scheduleddb.web.endpoint.common.PastMoves;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.endpoint.common.ZoneWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the jobs of one request against the caller's rights, and collects warnings about them.
///
/// Warnings judge the request. A change therefore doesn't get those that the stored job's settings
/// already had, and gets one about the job's status only if it expects the job to run.
public final class DraftReview {
  /// Reviewing a job's settings repeats its validation, which counts toward the request's work.
  private static final int MAX_REVIEWED_JOBS = 100;

  /// Comparing a new queue's name with the others takes many queries.
  private static final int MAX_REVIEWED_QUEUES = 5;

  private final ApiRequest exchange;
  private final CallerIdentityCheck identity;
  private final SecretWarnings secrets;
  private final QueueService queues;
  private final JobService scheduling;
  private final DuplicateWarnings duplicates;
  private final OverdueWarnings overdue;
  private final PastTimestamps timestamps;
  private final Set<String> reviewedQueues = new HashSet<>();
  private final Set<String> inherited = new HashSet<>();
  private @Nullable Job before;
  private boolean isPatch;
  private int reviewed;

  /// Grows with the request, by a few texts per job. The response counts those that it omits.
  private final Set<String> warnings = new LinkedHashSet<>();

  public DraftReview(ApiRequest exchange) {
    this.exchange = exchange;
    secrets = newSecretWarnings();
    duplicates = new DuplicateWarnings(exchange.parts().clock(), exchange.parts().scheduling());
    timestamps = new PastTimestamps(exchange.parts().clock().instant());
    overdue = new OverdueWarnings(exchange);
    identity = exchange.identityCheck();
    scheduling = exchange.parts().scheduling();
    queues = Objects.requireNonNull(exchange.node()).services().queues();
  }

  private SecretWarnings newSecretWarnings() {
    return new SecretWarnings(exchange.parts().services().secrets(), exchange.namespace());
  }

  /// Notes the job that a `PUT` is about to replace, if it exists.
  void replacing(JobId id) {
    before = find(id);
  }

  private @Nullable Job find(JobId id) {
    try {
      return scheduling.job(id, Consistency.LOCAL);
    } catch (ProblemException e) {
      return null; // A warning must not fail the request.
    }
  }

  /// Checks the result of patching `stored`, like [#check].
  void checkPatched(Job stored, JobDraft draft) {
    before = stored;
    isPatch = true;
    check(draft);
  }

  /// Checks that the caller may store the job.
  ///
  /// @throws io.scheduleddb.api.ProblemException if the job's body, token or signature would
  ///   impersonate another team or queue
  public void check(JobDraft draft) {
    identity.require(draft);
    secrets.check(draft);
    duplicates.requested(draft);
    timestamps.requested(draft);
    if (reviewed++ < MAX_REVIEWED_JOBS) {
      warnings.addAll(scheduling.warnings(draft));
    }
    fieldWarnings(draft).forEach(this::warn);
    String queue = draft.get(JobSchema.QUEUE);
    if (queue != null && reviewedQueues.size() < MAX_REVIEWED_QUEUES && reviewedQueues.add(queue)) {
      UnknownNames.ofMisspelledQueue(exchange, queue).forEach(this::warn);
    }
  }

  private List<String> fieldWarnings(JobDraft draft) {
    List<String> found = new ArrayList<>(JobWarnings.of(draft));
    found.addAll(ZoneWarnings.ofJob(draft));
    found.addAll(overdue.ofJob(draft));
    found.addAll(unlimitedKey(draft));
    return found;
  }

  private List<String> unlimitedKey(JobDraft draft) {
    String queue = draft.get(JobSchema.QUEUE);
    if (queue == null
        || !draft.get(JobSchema.HOLD_KEY, false)
        || draft.get(JobSchema.CONCURRENCY_KEY) == null
        || queues.settings(queue).concurrencyOf(draft.get(JobSchema.CONCURRENCY_KEY)) > 0) {
      return List.of();
    }
    return List.of(
        "hold_key has no effect, because queue %s runs any number of jobs with one key; set its key_concurrency"
            .formatted(NamespaceName.local(queue)));
  }

  private void warn(String warning) {
    warnings.add(warning);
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
    if (stored.created() && !stored.job().status().isFinal()) {
      timestamps.about(stored.job().spec()).forEach(this::warn);
    }
    if (stored.match() == Reply.Match.ID) {
      warnOfStatus(stored.job());
    }
    return stored;
  }

  /// Returns whether the dry run of a create has found its own job, and not the holder of its
  /// unique key. If so, warns as the create would.
  boolean foundOwnJob(JobDraft draft, Reply.@Nullable Stored found) {
    if (found == null || (found.isDuplicate() && !found.job().id().equals(draft.id()))) {
      return false;
    }
    var _ = created(found);
    return true;
  }

  /// Warns about the result that the dry run of a create predicts.
  void previewedCreation(JobService.Preview preview) {
    List<String> past = timestamps.about(preview.spec());
    if (!past.isEmpty()
        && !preview.outlook().next().isEmpty()
        && find(preview.spec().id()) == null) {
      past.forEach(this::warn);
    }
  }

  /// Warns about the result of replacing `stored` in a dry run, as [#replaced] would.
  void previewedReplacement(Job stored, JobService.Preview preview) {
    JobChange change = new JobChange(stored, preview.spec(), false);
    review(change, !preview.outlook().next().isEmpty());
    preview.outlook().next().stream().findFirst().ifPresent(next -> reviewNext(change, next));
    if (change.expectsRun() && !(stored.status().isFinal() && change.reschedules())) {
      warnOfStatus(stored);
    }
  }

  private void review(JobChange change, boolean isScheduled) {
    if (!warnings.isEmpty()) {
      JobDraft baseline = change.baseline();
      warnings.removeAll(scheduling.warnings(baseline));
      warnings.removeAll(fieldWarnings(baseline));
    }
    // A declaration asks for a job that works, so it always learns of a missing secret.
    if (isPatch && !secrets.warnings().isEmpty()) {
      SecretWarnings stored = newSecretWarnings();
      stored.check(change.baseline());
      inherited.addAll(stored.warnings());
    }
    if (isScheduled && change.reschedules() && !change.after().schedule().recurring()) {
      timestamps.about(change.after()).forEach(this::warn);
    }
    if (isScheduled && change.repeatsWork()) {
      new StepWarnings(exchange).ofFailure(change.before(), null).forEach(this::warn);
    }
    warnOfLostSettings(change);
  }

  private void warnOfDroppedPeriod(JobChange change, Instant next) {
    JobService.DroppedPeriod dropped;
    try {
      dropped = scheduling.droppedPeriod(change.before(), change.after(), next);
    } catch (ProblemException e) {
      return; // A warning must not fail the request.
    }
    if (dropped != null) {
      warn(
          "job %s loses the run of the current %s, because the new schedule replaces %s with %s; trigger the job if you need that run"
              .formatted(
                  change.after().id().name(), dropped.cadence().text(), dropped.due(), next));
    }
  }

  private void reviewNext(JobChange change, @Nullable Instant next) {
    if (next != null) {
      warnOfDroppedPeriod(change, next);
    }
    if (change.movesIntoPast(next, exchange.parts().clock().instant())) {
      PastMoves.warnings(List.of(change.after().id())).forEach(this::warn);
    }
  }

  private void warnOfStatus(Job job) {
    if (job.status() != JobStatus.PAUSED || !PausedCreates.areRequested(exchange)) {
      JobWarnings.ofStatus(job).forEach(this::warn);
    }
  }

  private void warnOfLostSettings(JobChange change) {
    String from = change.before().spec().placement().name();
    String to = change.after().placement().name();
    List<String> lost =
        from.equals(to)
            ? List.of()
            : InheritedSettings.lost(change.after(), queues.settings(from), queues.settings(to));
    if (!lost.isEmpty()) {
      warn(InheritedSettings.warning(lost.stream(), Stream.of(from), to));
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

  /// Warns if a replaced job won't run.
  void replaced(Reply.Stored stored, JobService jobs) {
    Job job = stored.job();
    if (stored.created() && !job.status().isFinal()) {
      timestamps.about(job.spec()).forEach(this::warn);
    }
    JobChange change =
        before == null || stored.created()
            ? null
            : new JobChange(before, jobs.withWholeJob(stored).job().spec(), isPatch);
    if (change != null) {
      review(change, !job.status().isFinal());
      reviewNext(change, job.nextDue());
    }
    // A repeated request finds the job as its first try has left it, which may have run since.
    if (stored.match() != Reply.Match.IDEMPOTENCY_KEY && (change == null || change.expectsRun())) {
      warnOfStatus(job);
    }
  }

  /// Adds the warnings about all checked jobs to `response`.
  public ApiResponse warned(ApiResponse response) {
    Stream<String> aboutSecrets =
        secrets.warnings().stream().filter(text -> !inherited.contains(text));
    return response.warning(Stream.concat(aboutSecrets, warnings.stream()).toList());
  }
}
