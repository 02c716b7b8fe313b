package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.JobWriter;
import org.jspecify.annotations.Nullable;

/// `POST /jobs/{id}/retry`, which starts a job's retries or, if it has none, ends its sleeps.
///
/// The request and its dry run begin with the same preview. The command may end sleeps only if the
/// preview predicts that, so a sleep that begins in between is never ended unreported.
public final class RetryEndpoints {

  private RetryEndpoints() {}

  public static ApiResponse retryNow(ApiRequest request) {
    boolean dryRun = request.query().bool("dry_run");
    String body = request.content().text();
    var _ = ControlForm.read(body);
    IdempotencyKey key = request.key(body);
    return dryRun ? preview(request, key) : apply(request, key);
  }

  private static ApiResponse preview(ApiRequest request, @Nullable IdempotencyKey key) {
    // The response has the job, which a dry run would reveal without leaving a trace.
    if (!request.rights().seesPayloads()) {
      request.rights().require(Permission.READ);
    }
    Job job = find(request);
    Problem violation = job == null ? null : request.ifMatch().violation(job.id(), job);
    if (violation != null) {
      throw new ProblemException(violation);
    }
    boolean endsSleep = endsSleep(request, key);
    if (job == null) {
      throw new ProblemException(Problem.jobNotFound(request.id().value()));
    }
    return response(request, job, endsSleep);
  }

  private static ApiResponse apply(ApiRequest request, @Nullable IdempotencyKey key) {
    boolean endsSleep = false;
    ProblemException previewed = null;
    Job job = find(request);
    try {
      endsSleep = job != null && endsSleep(request, key);
    } catch (ProblemException refusal) {
      // The state machine has the last word, because only the leader knows the calls in flight.
      previewed = isConflict(refusal) ? refusal : null;
    }
    try {
      DeliveryService deliveries = request.parts().services().deliveries();
      return response(
          request,
          deliveries.retryNow(request.id(), !endsSleep, key, request.ifMatch()),
          endsSleep);
    } catch (ProblemException refusal) {
      // The command was told to keep sleeps, so only the preview says why none could be ended.
      throw previewed != null && isConflict(refusal) ? previewed : refusal;
    }
  }

  private static boolean isConflict(ProblemException refusal) {
    return refusal.problem().kind() == Problem.Kind.CONFLICT;
  }

  private static @Nullable Job find(ApiRequest request) {
    return JobReplaceEndpoints.find(
        request.id(), request.parts().scheduling(), Consistency.LINEARIZABLE);
  }

  private static boolean endsSleep(ApiRequest request, @Nullable IdempotencyKey key) {
    return request.parts().services().executions().previewRetry(request.id(), false, key)
        == ExecutionService.RetryEffect.ENDS_SLEEP;
  }

  private static ApiResponse response(ApiRequest request, Job job, boolean endsSleep) {
    JobService jobs = request.parts().scheduling();
    JsonBuffer out = new JsonBuffer().open('{');
    JobWriter.writeFields(job, jobs.outlook(job, 0), jobs.health(job), jobs.pendingRetry(job), out);
    if (endsSleep) {
      out.name("sleep_ended").bool(true);
    }
    return ApiResponse.ok(out.close('}'))
        .with(JobWriteEndpoints.etag(job))
        .warning(PauseWarnings.of(request, job));
  }
}
