package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ExecutionWriter;
import io.scheduleddb.web.job.JobWriter;
import io.scheduleddb.web.job.LatestExecution;
import io.scheduleddb.web.json.LocalTimeWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The endpoints that read one job, and `GET /slots`.
public final class JobReadEndpoints {
  /// The longest period that `/slots` accepts.
  private static final Duration MAX_SPAN = Duration.ofDays(7);

  /// In these statuses, a job's representation can change while its revision stays the same.
  private static final Set<JobStatus> UNCACHEABLE = Set.of(JobStatus.IN_PROGRESS, JobStatus.PAUSED);

  private JobReadEndpoints() {}

  public static ApiResponse job(ApiRequest exchange) {
    JobService scheduling = exchange.parts().scheduling();
    Job job = scheduling.job(exchange.id(), exchange.awaitConsistency());
    ExecutionProgress.Suspended sleep = exchange.parts().services().executions().sleep(job);
    return !UNCACHEABLE.contains(job.status())
            && sleep == null
            && exchange.isCachedByClient(job)
            && scheduling.pendingRetry(job) == null
        ? ApiResponse.notModified().with(JobWriteEndpoints.etag(job))
        : JobWriteEndpoints.job(
            scheduling, job, exchange.parts().services().steps().childKey(job), sleep);
  }

  /// Returns a job's state and the result of its latest execution.
  public static ApiResponse status(ApiRequest exchange) {
    Consistency consistency = exchange.awaitConsistency();
    JobService scheduling = exchange.parts().scheduling();
    JobId id = exchange.id();
    Job job = scheduling.job(id, consistency);
    List<Execution> newest = new ArrayList<>();
    scheduling
        .executions(id, null, LatestExecution.MAX_EXAMINED, Consistency.LOCAL)
        .items()
        .forEachRemaining(newest::add);
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", id.value(), out).name("status").text(job.status().text());
    out.maybeInstant("next_due", job.nextDue());
    JobWriter.writeRetry(scheduling.pendingRetry(job), out);
    ExecutionWriter.writeSleep(exchange.parts().services().executions().sleep(job), out);
    JobWriter.writeState(job, out);
    writeNewest(LatestExecution.of(job, newest), out);
    return ApiResponse.ok(out.close('}'));
  }

  private static void writeNewest(@Nullable Execution execution, JsonBuffer out) {
    if (execution == null) {
      out.name("attempts").number(0);
      return;
    }
    out.name("attempts")
        .number(execution.attempts().isEmpty() ? 0 : execution.attempts().getLast().number());
    out.name("scheduled_at").instant(execution.due());
    if (!execution.attempts().isEmpty()) {
      Attempt last = execution.attempts().getLast();
      out.name("last_started_at").instant(last.result().startedAt());
      out.name("last_ended_at").instant(last.result().endedAt());
    }
    if (execution.outcome() != null) {
      out.name("outcome").text(execution.outcome().text());
    }
  }

  public static ApiResponse executions(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    Instant before = Cursor.instant(query);
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    JobId id = exchange.id();
    JobService scheduling = exchange.parts().scheduling();
    StepService steps = exchange.parts().services().steps();
    long job = scheduling.job(id, exchange.awaitConsistency()).number();
    return new ListResponse<Execution, Instant>(
            out -> LocalNames.write("job_id", id.value(), out).name("executions"),
            (it, out) -> {
              ExecutionWriter.open(it, scheduling.executionId(id, it.due()), out);
              ExecutionWriter.writeFirstStart(steps.startedAt(job, it.due()), out).close('}');
            },
            Cursor::of)
        .respond(exchange, scheduling.executions(id, before, limit, Consistency.LOCAL));
  }

  public static ApiResponse next(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int count = query.count("count", 10, ListResponse.MAX_LIMIT);
    JobService scheduling = exchange.parts().scheduling();
    JobId id = exchange.id();
    Job job = scheduling.job(id, exchange.awaitConsistency());
    JsonBuffer out = LocalNames.write("job_id", id.value(), new JsonBuffer().open('{'));
    LocalTimeWriter local = LocalTimeWriter.of(job.spec().schedule());
    String zone = job.spec().schedule().zone();
    out.name("time_zone").text(zone == null ? local.zone().getId() : zone);
    List<Instant> next = scheduling.next(id, Math.max(count, 2), Consistency.LOCAL);
    local.write(next.subList(0, Math.min(count, next.size())), out);
    out.name("retry_summary").text(scheduling.retrySummary(job.spec(), next));
    return ApiResponse.ok(out.close('}'));
  }

  public static ApiResponse slots(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    Instant from = query.instant("from");
    Instant to = query.instant("to");
    if (to.isBefore(from) || Duration.between(from, to).compareTo(MAX_SPAN) > 0) {
      throw QueryParameters.bad(
          "to", "must be later than \"from\", by at most " + MAX_SPAN.toDays() + " days");
    }
    JsonBuffer out = new JsonBuffer().open('{').name("slots").open('[');
    Consistency consistency = exchange.awaitConsistency();
    for (JobService.Load load : exchange.parts().scheduling().slots(from, to, consistency)) {
      out.open('{').name("start").instant(load.start()).name("end").instant(load.end());
      out.name("entries").number(load.entries()).close('}');
    }
    return ApiResponse.ok(out.close(']').close('}'));
  }
}
