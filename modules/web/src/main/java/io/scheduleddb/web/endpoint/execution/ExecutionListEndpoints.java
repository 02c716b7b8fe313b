package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.Abbreviation;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ExecutionWriter;
import io.scheduleddb.web.resource.StepWriter;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `GET /executions`, which lists the open executions and then the finished ones.
public final class ExecutionListEndpoints {
  public static final Set<String> QUERY =
      ExecutionQuery.parameters("cursor", "status", "limit", QueryParameters.CONSISTENCY);

  private static final int PREVIEW_CHARS = 120;

  private ExecutionListEndpoints() {}

  public static ApiResponse list(ApiRequest exchange) {
    int limit = exchange.query().count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    JobService jobs = exchange.parts().scheduling();
    ExecutionService executions = exchange.parts().services().executions();
    StepService steps = exchange.parts().services().steps();
    ExecutionQuery query = ExecutionQuery.read(exchange, Set.of());
    return new ListResponse<Snapshot, String>(
            out -> out.name("executions"),
            (it, out) -> {
              ExecutionWriter.open(it, jobs.executionId(it.id(), it.execution().due()), out);
              write(executions.subject(it), executions.payload(it), out);
              ExecutionWriter.writeFirstStart(steps.startedAt(it.job(), it.execution().due()), out);
              out.close('}');
            },
            cursor -> cursor,
            out -> query.writeImplied(exchange, out))
        .respond(exchange, new ExecutionPager(exchange, query).next(limit));
  }

  private static void write(
      ExecutionService.Subject subject, @Nullable String payload, JsonBuffer out) {
    out.maybeText("job_name", subject.name());
    out.maybeText("queue", subject.queue());
    out.maybeText("handler", subject.handler());
    out.maybeText("concurrency_key", subject.concurrencyKey());
    out.maybeText("unique_key", subject.uniqueKey());
    if (subject.parent() != null) {
      StepWriter.writeChild(subject.parent(), out);
    }
    if (payload != null) {
      out.name("payload_preview").text(Abbreviation.of(payload, PREVIEW_CHARS));
    }
  }
}
