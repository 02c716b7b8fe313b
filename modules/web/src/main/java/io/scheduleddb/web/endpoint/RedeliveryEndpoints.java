package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ControlForm;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/// The endpoints that redeliver finished executions.
public final class RedeliveryEndpoints {
  /// The query parameters of a bulk redelivery.
  public static final Set<String> FILTER =
      Set.of(
          "status",
          "job",
          "label",
          "queue",
          "error_type",
          "error",
          "from",
          "to",
          "cursor",
          "limit",
          "dry_run");

  private RedeliveryEndpoints() {}

  public static ApiResponse redeliver(ApiRequest exchange) {
    String body = exchange.content().text();
    ControlForm form = ControlForm.read(body, "reason", "resume", "include_dependents");
    JobId id = exchange.id();
    JobService scheduling = exchange.parts().scheduling();
    Instant due = ExecutionEndpoints.scheduledTime(exchange);
    return JobControlEndpoints.placed(
        exchange
            .parts()
            .redeliveries()
            .redeliver(
                id,
                due,
                new RedeliveryOptions(form.reason, form.resume, form.dependents),
                exchange.key(body),
                exchange.ifMatch()),
        scheduling);
  }

  public static ApiResponse redeliverAll(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    ControlForm form = ControlForm.read(exchange.content().text(), "reason", "resume");
    int limit = query.count("limit", ListResponse.MAX_LIMIT, ListResponse.MAX_LIMIT);
    if (query.bool("dry_run")) {
      return ApiResponse.ok(counts(preview(exchange, limit)).name("dry_run").bool(true).close('}'));
    }
    RedeliveryService.Redelivered redelivered =
        exchange
            .parts()
            .redeliveries()
            .redeliver(
                ExecutionQuery.readFinished(exchange),
                Cursor.place(query),
                limit,
                form.reason,
                form.resume);
    BulkLog.write(exchange, "redeliver", redelivered.taken(), redelivered.left(), form.reason);
    return ApiResponse.json(Status.ACCEPTED_202, counts(redelivered).close('}'));
  }

  /// Returns an unclosed JSON object with the counts and the cursor.
  private static JsonBuffer counts(RedeliveryService.Redelivered redelivered) {
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("taken").number(redelivered.taken()).name("left").number(redelivered.left());
    if (redelivered.next() != null) {
      out.name("next_cursor").text(Cursor.of(redelivered.next()));
    }
    return out;
  }

  /// Counts the executions that a bulk redelivery would redeliver. Like the state machine, it skips
  /// executions of cancelled jobs and executions whose scheduled time is in the future.
  private static RedeliveryService.Redelivered preview(ApiRequest exchange, int limit) {
    ResultPage<HistoryEntry, HistoryEntry.Place> page =
        exchange
            .parts()
            .redeliveries()
            .settled(
                ExecutionQuery.readFinished(exchange),
                Cursor.place(exchange.query()),
                limit,
                exchange.awaitConsistency());
    JobService jobs = exchange.parts().scheduling();
    Instant now = exchange.parts().clock().instant();
    Map<JobId, Boolean> accepting = new HashMap<>();
    int taken = 0;
    int left = 0;
    for (Iterator<HistoryEntry> entries = page.items(); entries.hasNext(); ) {
      HistoryEntry entry = entries.next();
      if (!entry.execution().due().isAfter(now)
          && accepting.computeIfAbsent(entry.id(), id -> acceptsRedelivery(id, jobs))) {
        taken++;
      } else {
        left++;
      }
    }
    return new RedeliveryService.Redelivered(taken, left, page.next());
  }

  private static boolean acceptsRedelivery(JobId id, JobService jobs) {
    try {
      return jobs.job(id, Consistency.LOCAL).status() != JobStatus.CANCELLED;
    } catch (ProblemException refusal) {
      if (refusal.problem().kind() == Problem.Kind.NOT_FOUND) {
        return false;
      }
      throw refusal;
    }
  }
}
