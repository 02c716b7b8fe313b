package io.scheduleddb.web.endpoint.job;

import static java.time.temporal.ChronoUnit.MILLIS;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.JobWriter;
import java.time.Instant;
import java.util.ArrayList;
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
    Job job = placed.job();
    boolean retryPending =
        !job.spec().schedule().recurring() && scheduling.pendingRetry(job) != null;
    return placed(placed, scheduling, retryPending)
        .warning(PauseWarnings.of(exchange, job))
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
    JobPauser pauser = new JobPauser(parts, form.holdsRetries);
    PauseLosses losses = new PauseLosses(parts);
    JobId id = exchange.id();
    Job job =
        losses.ofPause(
            id, () -> pauser.pause(id, until, form.misfire, form.reason, exchange.ifMatch()));
    List<StepService.Resumable> resumable = parts.services().steps().resumableExecutions(job);
    return response(parts.scheduling(), job, losses)
        .warning(held(resumable))
        .warning(pauser.warnings());
  }

  private static ApiResponse response(JobService jobs, Job job, PauseLosses losses) {
    JsonBuffer out = new JsonBuffer().open('{');
    JobWriter.writeFields(job, jobs.outlook(job, 0), jobs.health(job), jobs.pendingRetry(job), out);
    losses.write(out);
    return ApiResponse.ok(out.close('}'))
        .with(JobWriteEndpoints.etag(job))
        .warning(losses.warnings());
  }

  /// Describes the work that a pause holds, other than executions that haven't started.
  private static List<String> held(List<StepService.Resumable> executions) {
    List<StepService.Resumable> held =
        executions.stream().filter(StepService.Resumable::isHeld).toList();
    if (held.isEmpty()) {
      return List.of();
    }
    long suspended = held.stream().filter(StepService.Resumable::isSuspended).count();
    int children = held.stream().mapToInt(StepService.Resumable::openChildren).sum();
    List<String> parts = new ArrayList<>();
    if (suspended > 0) {
      parts.add(executions(suspended, "suspended"));
    }
    if (suspended < held.size()) {
      parts.add(executions(held.size() - suspended, "running") + " from the next wait on");
    }
    if (children > 0) {
      parts.add("the open children (" + children + ") that haven't started");
    }
    return List.of("until the job is resumed, the pause holds " + String.join(", and ", parts));
  }

  private static String executions(long count, String state) {
    return count + " " + state + (count == 1 ? " execution" : " executions");
  }

  public static ApiResponse resume(ApiRequest exchange) {
    ControlForm form = ControlForm.read(exchange.content().text(), "misfire_policy", "reason");
    NodeServices parts = exchange.parts();
    PauseLosses losses = new PauseLosses(parts);
    JobId id = exchange.id();
    Job job =
        losses.ofResume(
            id,
            form.misfire,
            () -> parts.pauses().resume(id, form.misfire, form.reason, exchange.ifMatch()));
    return response(parts.scheduling(), job, losses).warning(PauseWarnings.of(exchange, job));
  }

  public static ApiResponse acknowledge(ApiRequest exchange) {
    var _ = ControlForm.read(exchange.content().text());
    NodeServices parts = exchange.parts();
    Job job = parts.services().notifications().acknowledge(exchange.id(), exchange.ifMatch());
    return JobWriteEndpoints.job(parts.scheduling(), job);
  }

  public static ApiResponse placed(Reply.Placed placed, JobService scheduling) {
    return placed(placed, scheduling, false);
  }

  private static ApiResponse placed(
      Reply.Placed placed, JobService scheduling, boolean retryPending) {
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", placed.job().id().value(), out);
    out.name("scheduled_at").instant(placed.due());
    ExecutionIds.write(scheduling.executionId(placed.job().id(), placed.due()), out);
    out.name("origin").text(placed.origin().text());
    if (retryPending) {
      out.name("retry_pending").bool(true);
    }
    return ApiResponse.json(Status.ACCEPTED_202, out.close('}'))
        .with(JobWriteEndpoints.etag(placed.job()));
  }
}
