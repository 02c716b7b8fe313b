package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.dependency.JobGraph;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.time.Instant;
import java.util.List;

/// `GET /jobs/{id}/graph`.
public final class GraphEndpoints {
  private GraphEndpoints() {}

  public static ApiResponse graph(ApiRequest exchange) {
    Instant requested = exchange.query().maybeInstant("scheduled_at");
    JobGraph graph =
        exchange
            .parts()
            .services()
            .insight()
            .graph(exchange.id(), requested, _ -> true, exchange.awaitConsistency());
    JsonBuffer out = new JsonBuffer().open('{');
    out.maybeInstant("scheduled_at", graph.due());
    out.name("jobs").open('[');
    graph.jobs().forEach(member -> write(member, out));
    return ApiResponse.ok(out.close(']').name("truncated").bool(graph.truncated()).close('}'));
  }

  private static void write(JobGraph.Member member, JsonBuffer out) {
    out.open('{').name("id").text(member.id().name());
    out.maybeText("name", member.name());
    if (member.schedule() instanceof Schedule.After after) {
      writeNames("after", after.predecessors(), out);
      out.name("after_outcome").text(after.outcome().text());
    }
    JobGraph.Step step = member.step();
    out.name("state").text(step.state());
    out.maybeInstant("scheduled_at", step.due());
    if (!step.waitingFor().isEmpty()) {
      writeNames("waiting_for", step.waitingFor(), out);
    }
    out.maybeText("reason", step.reason());
    out.close('}');
  }

  private static void writeNames(String field, List<String> names, JsonBuffer out) {
    out.name(field).open('[');
    names.forEach(out::text);
    out.close(']');
  }
}
