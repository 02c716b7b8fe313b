package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.LocalNames;
import java.time.Instant;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Writes executions as JSON.
public final class ExecutionWriter {
  private ExecutionWriter() {}

  public static void write(Execution execution, String executionId, JsonBuffer out) {
    open(execution, executionId, out).close('}');
  }

  /// Writes when an execution with steps or suspensions started, which its attempts don't show.
  public static JsonBuffer writeFirstStart(@Nullable Instant start, JsonBuffer out) {
    return start == null ? out : out.name("first_started_at").instant(start);
  }

  /// Writes an execution as an unclosed object.
  public static JsonBuffer open(Execution execution, String executionId, JsonBuffer out) {
    writeMembers(execution, executionId, (_, _) -> {}, out.open('{'));
    return out;
  }

  /// Writes an execution with its job's ID and its state, as an unclosed object.
  public static JsonBuffer open(
      ExecutionService.Snapshot snapshot, String executionId, JsonBuffer out) {
    return open(snapshot, executionId, (_, _) -> {}, out);
  }

  /// @param details writes further members of each attempt
  static JsonBuffer open(
      ExecutionService.Snapshot snapshot,
      String executionId,
      BiConsumer<Attempt, JsonBuffer> details,
      JsonBuffer out) {
    LocalNames.write("job_id", snapshot.id().value(), out.open('{'));
    writeMembers(snapshot.execution(), executionId, details, out);
    if (snapshot.execution().outcome() != null) {
      out.name("state").text(snapshot.execution().outcome().text());
    }
    ExecutionService.Open open = snapshot.open();
    if (open != null) {
      write(open.progress(), out);
      if (open.attemptsLimit() > 0) {
        out.name("attempts_limit").number(open.attemptsLimit());
      }
    }
    return out;
  }

  private static void write(ExecutionProgress progress, JsonBuffer out) {
    out.name("state").text(progress.state());
    switch (progress) {
      case ExecutionProgress.NotDue(Instant at) -> out.name("next_attempt_at").instant(at);
      case ExecutionProgress.Retrying(Instant at) -> out.name("next_attempt_at").instant(at);
      case ExecutionProgress.Waiting(var obstacle) -> out.name("waiting_for").text(obstacle.text());
      case ExecutionProgress.Suspended sleep -> writeSleep(sleep, out);
      case ExecutionProgress.SuspendedInPause _ ->
          out.name("sleeping").bool(true).name("waiting_for").text(Obstacle.Kind.JOB_PAUSED.text());
      case ExecutionProgress.Running _ -> {}
    }
  }

  /// Writes the members of a sleeping job or execution. Writes nothing for null.
  public static void writeSleep(ExecutionProgress.@Nullable Suspended sleep, JsonBuffer out) {
    if (sleep != null) {
      out.name("sleeping").bool(true).name("waiting_for").text(sleep.awaited().text());
      out.name("resumes_at").instant(sleep.until());
    }
  }

  private static void writeMembers(
      Execution execution,
      String executionId,
      BiConsumer<Attempt, JsonBuffer> details,
      JsonBuffer out) {
    out.name("scheduled_at").instant(execution.due());
    ExecutionIds.write(executionId, out);
    out.name("origin").text(execution.origin().text());
    if (execution.outcome() != null) {
      out.name("outcome").text(execution.outcome().text());
    }
    out.maybeInstant("recorded_at", execution.recordedAt());
    out.maybeText("reason", execution.reason());
    out.name("attempts").open('[');
    execution.attempts().forEach(attempt -> write(attempt, details, out));
    out.close(']');
  }

  private static void write(
      Attempt attempt, BiConsumer<Attempt, JsonBuffer> details, JsonBuffer out) {
    Attempt.Result result = attempt.result();
    out.open('{');
    out.name("attempt").number(attempt.number());
    out.name("node_id").text(attempt.node());
    out.name("fence").number(attempt.fence());
    out.name("started_at").instant(result.startedAt());
    out.name("ended_at").instant(result.endedAt());
    out.name("lateness_ms").number(attempt.lateness().toMillis());
    if (!attempt.waited().isZero()) {
      out.name("queued_ms").number(attempt.waited().toMillis());
    }
    out.maybeText("worker", attempt.worker());
    out.maybeText("trace_id", attempt.diagnostics().traceId());
    out.maybeText(
        result.errorType() == null ? "unreached_step" : "failed_step",
        attempt.diagnostics().failedStep());
    writeResult(result, out);
    details.accept(attempt, out);
    out.close('}');
  }

  /// Writes the members that describe the response or the error of a call.
  public static void writeResult(Attempt.Result result, JsonBuffer out) {
    if (result.httpStatus() != 0) {
      out.name("http_status").number(result.httpStatus());
    }
    if (result.retryAfter() != null) {
      out.name("retry_after_ms").number(result.retryAfter().toMillis());
    }
    out.name("response_time_ms").number(result.responseTime().toMillis());
    out.maybeText("response_excerpt", result.excerpt());
    if (result.errorType() != null) {
      out.name("error_type").text(result.errorType().text());
    }
    out.maybeText("error_message", result.errorMessage());
  }
}
