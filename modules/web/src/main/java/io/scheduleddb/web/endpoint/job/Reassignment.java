package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.job.BulkForm;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The bulk action `reassign`, which patches the handler or queue of jobs under the rules of
/// `PATCH`.
record Reassignment(ApiRequest request, BulkForm form) {
  /// Most of a handler's jobs have completed. Changing them would only prolong their retention.
  private static final Set<JobStatus> DEFAULT_STATUSES =
      EnumSet.complementOf(EnumSet.of(JobStatus.COMPLETED, JobStatus.CANCELLED));

  /// Restricts a filter without statuses to the jobs that may still run or be repaired.
  static JobFilter narrow(JobFilter filter) {
    return filter.statuses().isEmpty() ? filter.withStatuses(DEFAULT_STATUSES) : filter;
  }

  void apply(JobId id, Precondition expected) {
    try {
      var _ =
          JobReplaceEndpoints.patched(
              request,
              id,
              null,
              expected,
              this::patch,
              (_, draft) -> request.identityCheck().require(draft));
    } catch (ProblemException refusal) {
      throw withRemedy(id, refusal);
    }
  }

  /// Throws the [ProblemException] that [#apply] would throw now.
  void check(JobId id) {
    try {
      JobReplaceEndpoints.previewPatch(
          request, id, this::patch, (_, draft) -> request.identityCheck().require(draft));
    } catch (ProblemException refusal) {
      throw withRemedy(id, refusal);
    }
  }

  /// Adds which worker a job still needs if its state keeps it from moving.
  private ProblemException withRemedy(JobId id, ProblemException refusal) {
    Problem problem = refusal.problem();
    if (problem.kind() != Problem.Kind.CONFLICT || !request.rights().mayRead()) {
      return refusal;
    }
    Job job = request.parts().scheduling().job(id, Consistency.LOCAL);
    String handler = JobSchema.HANDLER.of(job.spec());
    if (handler == null || job.status().isFinal()) {
      return refusal;
    }
    String detail =
        "%s; to finish, it needs a worker with the handler \"%s\" in queue \"%s\""
            .formatted(
                problem.detail(), handler, NamespaceName.local(job.spec().placement().name()));
    return new ProblemException(problem.reworded(detail, problem.errors()));
  }

  /// Returns a warning if the new queue looks misspelled. Call it before any job is in that queue.
  List<String> warnings() {
    return form.queue() == null
        ? List.of()
        : UnknownNames.ofMisspelledQueue(request, request.namespace().qualify(form.queue()));
  }

  private String patch(Job job) {
    // The patch would discard the job's URL, headers and credentials.
    if (form.handler() != null && JobSchema.HANDLER.of(job.spec()) == null) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "the job has no handler to replace; only its queue can be reassigned");
    }
    JsonBuffer out = new JsonBuffer().open('{');
    out.maybeText("handler", form.handler());
    out.maybeText("queue", form.queue());
    return out.close('}').toString();
  }
}
