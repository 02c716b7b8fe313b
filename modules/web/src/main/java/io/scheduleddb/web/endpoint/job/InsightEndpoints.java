package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ExecutionWriter;
import io.scheduleddb.web.job.JobWriter;
import io.scheduleddb.web.job.SimulationForm;
import io.scheduleddb.web.json.LocalTimeWriter;
import java.time.Instant;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// The endpoints that explain and simulate a job's behavior.
public final class InsightEndpoints {
  private InsightEndpoints() {}

  public static ApiResponse explain(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    Instant at = query.instant("at");
    InsightService insight = exchange.parts().services().insight();
    Explanation explanation = insight.explain(exchange.id(), at, exchange.awaitConsistency());
    Instant exact = executionInSameSecond(explanation, exchange.parts().scheduling());
    if (exact != null) {
      explanation = insight.explain(exchange.id(), exact, Consistency.LOCAL);
    }
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", explanation.job().id().value(), out);
    LocalTimeWriter local = LocalTimeWriter.of(explanation.job().spec().schedule());
    out.name("at").instant(explanation.at());
    out.name("local_time").text(local.text(explanation.at()));
    out.name("verdict").text(explanation.verdict().text());
    out.name("summary").text(explanation.summary());
    if (explanation.due() != null) {
      out.name("due").bool(explanation.due());
    }
    out.name("reasons").open('[');
    explanation.reasons().forEach(reason -> write(reason, out));
    out.close(']');
    writeNeighbor("before", explanation.before(), local, out);
    writeNeighbor("after", explanation.after(), local, out);
    if (explanation.execution() != null) {
      out.name("execution");
      String executionId =
          exchange.parts().scheduling().executionId(explanation.job().id(), explanation.at());
      ExecutionWriter.write(explanation.execution(), executionId, out);
    }
    return ApiResponse.ok(out.close('}'));
  }

  /// Scheduled times have milliseconds, but the dashboard and the CLI display whole seconds. If the
  /// requested time is a whole second at which nothing is due, returns a scheduled time later in
  /// that second. Returns null if there is none, or in any other case.
  private static @Nullable Instant executionInSameSecond(Explanation explanation, JobService jobs) {
    if (explanation.verdict() != Explanation.Verdict.NOT_DUE || explanation.at().getNano() != 0) {
      return null;
    }
    Instant end = explanation.at().plusSeconds(1);
    if (explanation.after() != null && explanation.after().isBefore(end)) {
      return explanation.after();
    }
    // Triggered executions, and those of an earlier schedule, are only in the history.
    Iterator<Execution> latest =
        jobs.executions(explanation.job().id(), end, 1, Consistency.LOCAL).items();
    Instant due = latest.hasNext() ? latest.next().due() : null;
    return due != null && due.isAfter(explanation.at()) && due.isBefore(end) ? due : null;
  }

  private static void writeNeighbor(
      String name, @Nullable Instant due, LocalTimeWriter local, JsonBuffer out) {
    if (due != null) {
      out.name(name);
      local.write(due, out);
    }
  }

  private static void write(Explanation.Reason reason, JsonBuffer out) {
    out.open('{').name("code").text(reason.code().text());
    out.name("text").text(reason.text()).name("parameters").open('{');
    reason
        .parameters()
        .forEach((name, value) -> {
          out.name(name);
          switch (value) {
            case Instant instant -> out.instant(instant);
            case Number number -> out.number(number.longValue());
            default -> out.text(value.toString());
          }
        });
    out.close('}').close('}');
  }

  public static ApiResponse simulate(ApiRequest exchange) {
    NodeServices node = exchange.parts();
    SimulationForm.Asked asked =
        SimulationForm.read(
            exchange.content().requiredText(), node.clock().instant(), exchange.namespace());
    JobSimulation simulation = node.services().insight().simulate(asked.draft(), asked.script());
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("job").open('{');
    JobWriter.writeSpec(simulation.job().spec(), out);
    out.name("status").text(simulation.job().status().text());
    JobWriter.writeState(simulation.job(), out);
    out.close('}');
    out.name("from").instant(asked.script().from()).name("until").instant(simulation.until());
    out.name("end").text(simulation.end().text());
    writeSharedLimits(LocalNames.local(simulation.job().spec()).placement(), out);
    LocalTimeWriter local = LocalTimeWriter.of(simulation.job().spec().schedule());
    out.name("occurrences").open('[');
    simulation.executions().forEach(simulated -> write(simulated, local, out));
    return ApiResponse.ok(out.close(']').close('}'));
  }

  /// Writes the limits that this job shares with other jobs. The simulation ignores those jobs, so
  /// it doesn't show how they would delay this one.
  private static void writeSharedLimits(QueuePlacement placement, JsonBuffer out) {
    if (!placement.waits()) {
      return;
    }
    out.name("shared_with_others").open('[');
    if (placement.queue() != null) {
      out.text("queue");
    }
    if (placement.key() != null) {
      out.text("concurrency_key");
    }
    out.close(']');
  }

  private static void write(
      JobSimulation.SimulatedExecution simulated, LocalTimeWriter local, JsonBuffer out) {
    Execution execution = simulated.execution();
    out.open('{').name("scheduled_at").instant(execution.due());
    out.name("local_time").text(local.text(execution.due()));
    out.name("called_at").open('[');
    simulated.calls().forEach(out::instant);
    out.close(']');
    if (execution.outcome() != null) {
      out.name("outcome").text(execution.outcome().text());
    }
    out.maybeInstant("recorded_at", execution.recordedAt());
    out.maybeText("reason", execution.reason());
    out.close('}');
  }
}
