package io.scheduleddb.web.endpoint.job;

import static java.time.temporal.ChronoUnit.MILLIS;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.JobWriter;
import java.time.Instant;
import java.util.List;

/// The endpoints that trigger, pause and resume a job, and acknowledge its failure.
public final class JobControlEndpoints {
  private JobControlEndpoints() {}

  public static ApiResponse trigger(ApiRequest exchange) {
    String body = exchange.content().text();
    ControlForm form = ControlForm.read(body, "overlap_policy", "payload", "reason");
    JobService scheduling = exchange.parts().scheduling();
    if (form.payload != null) {
      JobSpec spec = scheduling.job(exchange.id(), Consistency.LEADER).spec();
      if (!(spec.schedule() instanceof Schedule.Manual)) {
        // Only the receiver of a manual job expects its payload to come from any caller that
        // may trigger it.
        exchange.rights().require(Permission.WRITE);
      }
      exchange.identityCheck().requireForTrigger(spec, form.payload);
    }
    List<String> repeated = new StepWarnings(exchange).ofTrigger(exchange.id(), form.payload);
    Reply.Placed placed =
        scheduling.trigger(
            exchange.id(),
            form.overlap,
            form.reason,
            form.payload,
            exchange.key(body),
            exchange.ifMatch());
    return placed(placed, scheduling)
        .warning(PauseWarnings.of(exchange, placed.job()))
        .warning(repeated);
  }

  public static ApiResponse pause(ApiRequest exchange) {
    ControlForm form =
        ControlForm.read(
            exchange.content().text(), "until", "misfire_policy", "hold_retries", "reason");
    NodeServices parts = exchange.parts();
    Instant until =
        form.span == null
            ? form.until
            : parts.clock().instant().plus(form.span).truncatedTo(MILLIS);
    JobPauser pauser = new JobPauser(parts, form.misfire, form.reason);
    Job job = pauser.pause(exchange.id(), until, form.holdsRetries, exchange.ifMatch());
    return response(parts.scheduling(), job, pauser);
  }

  private static ApiResponse response(JobService jobs, Job job, JobPauser pauser) {
    JsonBuffer out = new JsonBuffer().open('{');
    JobWriter.writeFields(job, jobs.outlook(job, 0), jobs.health(job), jobs.pendingRetry(job), out);
    pauser.write(out);
    return ApiResponse.ok(out.close('}'))
        .with(JobWriteEndpoints.etag(job))
        .warning(pauser.warnings());
  }

  public static ApiResponse resume(ApiRequest exchange) {
    ControlForm form = ControlForm.read(exchange.content().text(), "misfire_policy", "reason");
    JobService jobs = exchange.parts().scheduling();
    JobPauser pauser = new JobPauser(exchange.parts(), form.misfire, form.reason);
    Job job;
    if (exchange.query().bool("dry_run")) {
      job = jobs.job(exchange.id(), Consistency.LINEARIZABLE);
      String mismatch = exchange.ifMatch().rejectionReason(job.id(), job);
      if (mismatch != null) {
        throw new ProblemException(Problem.Kind.PRECONDITION_FAILED, mismatch);
      }
      pauser.previewResume(job, null);
    } else {
      job = pauser.resume(exchange.id(), null, exchange.ifMatch());
    }
    return response(jobs, job, pauser).warning(PauseWarnings.of(exchange, job));
  }

  public static ApiResponse acknowledge(ApiRequest exchange) {
    var _ = ControlForm.read(exchange.content().text());
    NodeServices parts = exchange.parts();
    Job job = parts.services().notifications().acknowledge(exchange.id(), exchange.ifMatch());
    return JobWriteEndpoints.job(parts.scheduling(), job);
  }

  public static ApiResponse placed(Reply.Placed placed, JobService scheduling) {
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", placed.job().id().value(), out);
    out.name("scheduled_at").instant(placed.due());
    ExecutionIds.write(scheduling.executionId(placed.job().id(), placed.due()), out);
    out.name("origin").text(placed.origin().text());
    return ApiResponse.json(Status.ACCEPTED_202, out.close('}'))
        .with(JobWriteEndpoints.etag(placed.job()));
  }
}
