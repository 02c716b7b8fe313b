package io.scheduleddb.web.endpoint.execution;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.json.FieldErrors;
import java.time.Instant;
import java.util.List;

/// `POST /jobs/{id}/backfill`: runs a job for the scheduled times of a past period.
public final class BackfillEndpoints {
  private BackfillEndpoints() {}

  public static ApiResponse backfill(ApiRequest exchange) {
    boolean dryRun = exchange.query().bool("dry_run");
    RedeliveryService.Backfill backfill = read(exchange);
    JobId id = exchange.id();
    RedeliveryService redeliveries = exchange.parts().redeliveries();
    Job job = exchange.parts().scheduling().job(id, Consistency.LEADER);
    if (dryRun) {
      RedeliveryService.Plan plan = redeliveries.plan(id, backfill);
      Problem violation = exchange.ifMatch().violation(id, job);
      if (violation != null) {
        throw new ProblemException(violation);
      }
      JsonBuffer out = write(id, plan.backfilled()).name("first").open('[');
      plan.first().forEach(out::instant);
      return warned(ApiResponse.ok(out.close(']').close('}')), plan.backfilled(), job, exchange);
    }
    RedeliveryService.Backfilled backfilled =
        redeliveries.backfill(id, backfill, exchange.ifMatch());
    return warned(
        ApiResponse.json(Status.ACCEPTED_202, write(id, backfilled).close('}')),
        backfilled,
        job,
        exchange);
  }

  private static ApiResponse warned(
      ApiResponse response, RedeliveryService.Backfilled backfilled, Job job, ApiRequest exchange) {
    return response
        .warning(
            backfilled.taken() == 0 && backfilled.left() == 0 && backfilled.next() == null
                ? List.of("nothing will run, because the job has no scheduled time in this period")
                : List.of())
        .warning(PauseWarnings.ofRepetition(exchange, job));
  }

  private static JsonBuffer write(JobId id, RedeliveryService.Backfilled backfilled) {
    JsonBuffer out = LocalNames.write("job_id", id.value(), new JsonBuffer().open('{'));
    out.name("taken").number(backfilled.taken()).name("left").number(backfilled.left());
    out.maybeInstant("next_from", backfilled.next());
    return out;
  }

  private static RedeliveryService.Backfill read(ApiRequest exchange) {
    ControlForm form =
        ControlForm.read(
            exchange.content().requiredText(),
            "from",
            "to",
            "overlap_policy",
            "include_completed",
            "include_dependents",
            "reason");
    FieldErrors errors = new FieldErrors();
    Instant now = exchange.parts().clock().instant();
    Instant to = form.to == null ? now : form.to;
    Instant from = form.from == null ? to : form.from;
    if (form.from == null) {
      errors.require("from", null);
    } else if (!from.isBefore(to)) {
      errors.add("/from", "must be before " + (form.to == null ? "now" : "to"));
    }
    if (form.overlap != null && !List.of(Overlap.QUEUE, Overlap.ALLOW).contains(form.overlap)) {
      errors.add("/overlap_policy", "must be queue (sequential) or allow (concurrent)");
    }
    errors.refuse();
    return new RedeliveryService.Backfill(
        from, to, form.overlap, form.completed, form.reason, form.dependents);
  }
}
