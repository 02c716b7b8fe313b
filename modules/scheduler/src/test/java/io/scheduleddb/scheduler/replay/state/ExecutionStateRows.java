package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/// A job's open executions, history and attempts.
final class ExecutionStateRows {
  private ExecutionStateRows() {}

  /// Adds the rows of a job's executions, and returns their due times.
  static Set<Instant> add(long job, Rows rows) {
    Set<Instant> dues = new HashSet<>();
    for (SlotEntry entry : rows.reader().entries(job)) {
      dues.add(entry.due());
      addOpen(entry, rows);
    }
    for (Execution execution : rows.reader().executions(job, null, Rows.ALL)) {
      dues.add(execution.due());
      String key = Rows.key(job, execution.due());
      rows.put(
          "history " + key,
          new Fields()
              .add("origin", execution.origin().text())
              .add("outcome", execution.outcome(), Outcome::text)
              .add("reason", execution.reason())
              .add("recorded", execution.recordedAt()));
      for (Attempt attempt : execution.attempts()) {
        rows.put("attempt " + key + " " + attempt.number(), fields(attempt));
      }
    }
    return dues;
  }

  private static void addOpen(SlotEntry entry, Rows rows) {
    String key = Rows.key(entry.job(), entry.due());
    rows.put(
        "open " + key,
        new Fields()
            .add("origin", entry.cause().origin().text())
            .add("overlap", entry.cause().overlap(), ExecutionStateRows::text)
            .add("reason", entry.cause().reason())
            .add("attempt", entry.attempt())
            .add("earlier_attempts", entry.cause().before())
            .add("claim", rows.reader().claimFence(entry), fence -> Long.toString(fence))
            .add("start", start(entry)));
    QueueTicket ticket = rows.writer().queues().ticket(entry.job(), entry.due());
    if (ticket != null) {
      rows.put("ticket " + key, QueueRows.fields(ticket));
    }
  }

  private static String start(SlotEntry entry) {
    return switch (entry.state()) {
      case ExecutionState.Timed _ -> entry.at().toEpochMilli() + " in slot " + entry.slot();
      case ExecutionState.Untimed.QUEUED -> "queued";
      case ExecutionState.Untimed.PARKED -> "parked";
      case ExecutionState.Untimed.LEASED -> "leased";
      case ExecutionState.Untimed.HELD -> "held";
    };
  }

  private static Fields fields(Attempt attempt) {
    Attempt.Result result = attempt.result();
    return new Fields()
        .add("node", attempt.node())
        .add("worker", attempt.worker())
        .add("status", result.httpStatus())
        .add("excerpt", result.excerpt())
        .add("error", result.errorType(), ErrorType::text)
        .add("message", result.errorMessage())
        .add("retry_after", result.retryAfter())
        .add("waited", attempt.waited())
        .add("lateness", attempt.lateness())
        .add("fence", attempt.fence())
        .add("started", result.startedAt())
        .add("ended", result.endedAt());
  }

  private static String text(Policies.Overlap overlap) {
    return switch (overlap) {
      case SKIP -> "skip";
      case ALLOW -> "allow";
      case QUEUE -> "queue";
      case REPLACE -> "replace";
    };
  }
}
