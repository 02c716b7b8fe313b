package io.scheduleddb.web.endpoint;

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
import io.scheduleddb.web.json.JsonBuffer;
import io.scheduleddb.web.json.LocalTimeWriter;
import java.time.Instant;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// Everything that says what jobs do, and why.
public final class InsightEndpoints {
  private InsightEndpoints() {}

  public static ApiResponse explain(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    Instant at = query.instant("at");
    InsightService insight = exchange.parts().services().insight();
    Explanation why = insight.explain(exchange.id(), at, exchange.caughtUp());
    Instant exact = executionInSameSecond(why, exchange.parts().scheduling());
    if (exact != null) {
      why = insight.explain(exchange.id(), exact, Consistency.LOCAL);
    }
    JsonBuffer out = new JsonBuffer().open('{');
    LocalNames.write("job_id", why.job().id().value(), out);
    LocalTimeWriter local = LocalTimeWriter.of(why.job().spec().schedule());
    out.name("at").instant(why.at());
    out.name("local_time").text(local.text(why.at()));
    out.name("verdict").text(why.verdict().text());
    out.name("summary").text(why.summary());
    if (why.due() != null) {
      out.name("due").truth(why.due());
    }
    out.name("reasons").open('[');
    why.reasons().forEach(reason -> write(reason, out));
    out.close(']');
    neighbour("before", why.before(), local, out);
    neighbour("after", why.after(), local, out);
    if (why.execution() != null) {
      out.name("execution");
      String webhookId = exchange.parts().scheduling().webhookId(why.job().id(), why.at());
      ExecutionWriter.write(why.execution(), webhookId, out);
    }
    return ApiResponse.ok(out.close('}'));
  }

  /// Scheduled times have milliseconds, but the dashboard and the CLI display whole seconds. If
  /// nothing is due at a whole second, returns a scheduled time within that second; otherwise null.
  private static @Nullable Instant executionInSameSecond(Explanation why, JobService jobs) {
    if (why.verdict() != Explanation.Verdict.NOT_DUE || why.at().getNano() != 0) {
      return null;
    }
    Instant end = why.at().plusSeconds(1);
    if (why.after() != null && why.after().isBefore(end)) {
      return why.after();
    }
    // Triggered executions, and those of an earlier schedule, are only in the history.
    Iterator<Execution> latest = jobs.executions(why.job().id(), end, 1, Consistency.LOCAL).items();
    Instant due = latest.hasNext() ? latest.next().due() : null;
    return due != null && due.isAfter(why.at()) && due.isBefore(end) ? due : null;
  }

  private static void neighbour(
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
    JobSimulation rehearsal = node.services().insight().simulate(asked.draft(), asked.script());
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("job").open('{');
    JobWriter.writeSpec(rehearsal.job().spec(), out);
    out.name("status").text(rehearsal.job().status().text());
    JobWriter.writeState(rehearsal.job(), out);
    out.close('}');
    out.name("from").instant(asked.script().from()).name("until").instant(rehearsal.until());
    out.name("end").text(rehearsal.end().text());
    shared(LocalNames.local(rehearsal.job().spec()).placement(), out);
    LocalTimeWriter local = LocalTimeWriter.of(rehearsal.job().spec().schedule());
    out.name("occurrences").open('[');
    rehearsal.occurrences().forEach(occurrence -> write(occurrence, local, out));
    return ApiResponse.ok(out.close(']').close('}'));
  }

  /// A job is played alone: a client that names what other jobs take places in is told so.
  private static void shared(QueuePlacement placement, JsonBuffer out) {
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
      JobSimulation.Occurrence occurrence, LocalTimeWriter local, JsonBuffer out) {
    Execution execution = occurrence.execution();
    out.open('{').name("scheduled_at").instant(execution.due());
    out.name("local_time").text(local.text(execution.due()));
    out.name("called_at").open('[');
    occurrence.calls().forEach(out::instant);
    out.close(']');
    if (execution.outcome() != null) {
      out.name("outcome").text(execution.outcome().text());
    }
    if (execution.recordedAt() != null) {
      out.name("recorded_at").instant(execution.recordedAt());
    }
    if (execution.reason() != null) {
      out.name("reason").text(execution.reason());
    }
    out.close('}');
  }
}
