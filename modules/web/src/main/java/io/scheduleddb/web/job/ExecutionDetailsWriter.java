package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.ExecutionDetails;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.step.Passes;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes the members that only a single execution has.
///
/// @param settings has the templates of links
public record ExecutionDetailsWriter(
    ExecutionService.Snapshot snapshot,
    String executionId,
    ExecutionDetails details,
    CallSettings settings) {
  /// Writes the execution as an unclosed object.
  public JsonBuffer open(JsonBuffer out) {
    ExecutionWriter.open(snapshot, executionId, this::write, out);
    Execution execution = snapshot.execution();
    if (execution.outcome() == Outcome.COMPLETED && !execution.attempts().isEmpty()) {
      ExecutionDetails.OfAttempt last =
          details.attempts().get(execution.attempts().getLast().number());
      AttemptOutput.writeResult(last == null ? null : last.output().result(), out);
    }
    if (details.completedJob()) {
      out.name("completed_job").bool(true);
    }
    lines("log", details.log(), out);
    writePasses(out);
    out.maybeText("trace_id", details.traceId());
    writeTraceUrl(details.traceId(), out);
    if (details.ownPayload() != null) {
      out.name("own_payload").raw(details.ownPayload());
    }
    if (details.input() != null) {
      write(details.input(), out.name("input"));
    }
    return out;
  }

  private void writePasses(JsonBuffer out) {
    Passes passes = details.passes();
    StoredLease lease = details.lease();
    if (passes.kept().isEmpty() && lease == null) {
      return;
    }
    out.name("passes").open('[');
    passes.kept().forEach(pass -> writePass(pass.attempt(), pass.startedAt(), pass.endedAt(), out));
    if (lease != null) {
      writePass(lease.attempt(), lease.timing().leasedAt(), null, out);
    }
    out.close(']');
    if (passes.omitted() > 0) {
      out.name("passes_omitted").number(passes.omitted());
    }
  }

  private static void writePass(int attempt, Instant start, @Nullable Instant end, JsonBuffer out) {
    out.open('{').name("attempt").number(attempt).name("started_at").instant(start);
    out.maybeInstant("ended_at", end);
    out.close('}');
  }

  private void writeTraceUrl(@Nullable String traceId, JsonBuffer out) {
    if (traceId != null && settings.traceUrl() != null) {
      out.name("trace_url").text(settings.traceUrl().expand(traceId));
    }
  }

  private void write(Attempt attempt, JsonBuffer out) {
    ExecutionDetails.OfAttempt own = details.attempts().get(attempt.number());
    String handler = own == null ? null : own.handler();
    out.maybeText("handler", handler);
    writeTraceUrl(attempt.diagnostics().traceId(), out);
    if (own != null) {
      lines("stack_trace", own.output().stackTrace(), out);
      lines("log", own.output().log(), out);
      AttemptOutput.writeResult(own.output().result(), out);
    }
    if (details.omitted().contains(attempt.number())) {
      out.name("details_omitted").bool(true);
    } else if (settings.logUrl() != null) {
      out.name("log_url")
          .text(settings.logUrl().expand(snapshot.id(), executionId, attempt, handler));
    }
  }

  private static void write(ExecutionDetails.Input input, JsonBuffer out) {
    out.open('{').name("attempt").number(input.attempt()).name("handler").text(input.handler());
    out.name("queue").text(NamespaceName.local(input.queue()));
    out.name("payload").raw(Objects.requireNonNullElse(input.payload(), "null"));
    if (input.after() != null) {
      out.name("after").raw(input.after());
    }
    if (input.jobChanged()) {
      out.name("job_changed").bool(true);
    }
    out.close('}');
  }

  private static void lines(String name, @Nullable String text, JsonBuffer out) {
    if (text != null && !text.isEmpty()) {
      out.name(name).open('[');
      text.lines().forEach(out::text);
      out.close(']');
    }
  }
}
