package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.SelectedJob;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.job.BulkForm;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Applies a bulk action to one job, or checks it for a dry run. In either case, a
/// [ProblemException] is thrown if the job's state doesn't allow the action.
record BulkChange(
    ApiRequest request,
    BulkForm form,
    JobService jobs,
    JobPauser pauser,
    InFlightAttempts inFlight,
    DeliveryService deliveries,
    InstantSource clock) {

  /// @param selected null for a job that the request named by its id
  void apply(JobId id, @Nullable SelectedJob selected) {
    if (selected == null) {
      apply(id, null, Precondition.none());
    } else {
      selected.change(jobs, expected -> apply(id, selected.filter(), expected));
    }
  }

  private void apply(JobId id, @Nullable JobFilter filter, Precondition expected) {
    switch (form.action()) {
      case PAUSE -> pauser.pause(id, null, form.holdsRetries(), expected);
      case RESUME -> pauser.resume(id, filter, expected);
      case TRIGGER -> jobs.trigger(id, null, form.reason(), null, expected);
      case RETRY -> deliveries.retryNow(id, true, null, expected);
      case CANCEL -> inFlight.add(jobs.cancel(id, form.reason(), expected));
      case DELETE -> jobs.delete(id, expected);
      case REASSIGN -> new Reassignment(request, form).apply(id, expected);
      case MOVE ->
          JobReplaceEndpoints.patched(request, id, null, expected, this::movePatch, (_, _) -> {});
    }
  }

  /// Returns the length of a job that the action patches, or else 0.
  long patchedLength(JobId id) {
    try {
      return form.patchesJobs()
          ? request.unmaskedJobs().job(id, Consistency.LOCAL).spec().length()
          : 0;
    } catch (ProblemException e) {
      return 0; // The change reports the problem.
    }
  }

  /// Throws the refusal that the action would get, and otherwise returns the job. That is null for
  /// the deletion of a purged job. The caller has already waited for this node to catch up.
  ///
  /// @param takenKeys the unique keys that earlier jobs of the request would take
  @Nullable Job check(JobId id, @Nullable SelectedJob selected, Set<String> takenKeys) {
    Job job = JobReplaceEndpoints.find(id, jobs, Consistency.LOCAL);
    if (job == null) {
      if (form.action() != BulkForm.Action.DELETE) {
        throw new ProblemException(Problem.jobNotFound(id.value()));
      }
      jobs.previewDelete(id);
      return null;
    }
    switch (form.action()) {
      case PAUSE -> request.parts().pauses().previewPause(job);
      case RESUME -> pauser.previewResume(job, selected == null ? null : selected.filter());
      case TRIGGER -> {
        jobs.previewTrigger(job);
        takeUniqueKey(job, takenKeys);
      }
      case RETRY -> request.parts().services().executions().previewRetry(id, true, null);
      case CANCEL -> jobs.previewCancel(job);
      case DELETE -> {}
      case REASSIGN -> new Reassignment(request, form).check(id);
      case MOVE -> JobReplaceEndpoints.previewPatch(request, id, this::movePatch, (_, _) -> {});
    }
    return job;
  }

  private static void takeUniqueKey(Job job, Set<String> takenKeys) {
    Uniqueness unique = job.spec().policies().unique();
    if (unique != null && !takenKeys.add(job.id().namespace() + "/" + unique.key())) {
      throw new ProblemException(
          Problem.of(
              Problem.Code.UNIQUE_KEY_HELD, Uniqueness.CONFLICT + "another job of this request"));
    }
  }

  private String movePatch(Job job) {
    if (!isMovable(job)) {
      throw notMovable();
    }
    Duration by = Objects.requireNonNull(form.by());
    return "{\"timestamp\":\"" + Objects.requireNonNull(job.nextDue()).plus(by) + "\"}";
  }

  /// Returns whether the job can be moved. An execution that is already due may start at any
  /// moment, and its new time may be in the past, so moving it could deliver the job twice. A job
  /// that was paused before its scheduled time has no such execution.
  private boolean isMovable(Job job) {
    Instant due = job.nextDue();
    if (job.spec().schedule().recurring() || due == null || job.status() == JobStatus.IN_PROGRESS) {
      return false;
    }
    return due.isAfter(clock.instant())
        || (job.status() == JobStatus.PAUSED && !hasOpenExecution(job));
  }

  private boolean hasOpenExecution(Job job) {
    Iterator<Execution> latest = jobs.executions(job.id(), null, 1, Consistency.LOCAL).items();
    return latest.hasNext() && latest.next().outcome() == null;
  }

  private static ProblemException notMovable() {
    return new ProblemException(
        Problem.Kind.CONFLICT, "only a one-time job that isn't due yet can be moved");
  }
}
