package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.web.endpoint.common.AffectedWork;
import io.scheduleddb.web.endpoint.common.BulkLog;
import io.scheduleddb.web.endpoint.common.BulkResponse;
import io.scheduleddb.web.endpoint.common.FilterParameters;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.endpoint.job.BulkEndpoints;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.job.ControlForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// The bulk actions on open executions.
public final class BacklogEndpoints {
  public static final Set<String> RETRY_QUERY =
      ExecutionQuery.parameters("cursor", "limit", "dry_run");
  public static final Set<String> EMPTY_QUERY =
      Set.of("handler", "concurrency_key", "unique_key", "worker", "cursor", "dry_run");

  /// Each retry is a command of its own, so a full page can take seconds on a busy node.
  private static final int DEFAULT_RETRIES = 250;

  private BacklogEndpoints() {}

  /// `POST /executions/retry`.
  public static ApiResponse retry(ApiRequest request) {
    ControlForm.read(request.content().text());
    boolean dryRun = request.query().bool("dry_run");
    int limit = request.query().count("limit", DEFAULT_RETRIES, ListResponse.MAX_LIMIT);
    ExecutionPager pager = new ExecutionPager(request, ExecutionQuery.readRetrying(request));
    AffectedWork affected = new AffectedWork(request);
    List<JobId> matches = new ArrayList<>();
    Map<JobId, List<Instant>> dues = new LinkedHashMap<>();
    Map<JobId, Precondition> jobs = new LinkedHashMap<>();
    pager
        .next(limit)
        .items()
        .forEachRemaining(each -> {
          matches.add(each.id());
          affected.add(each);
          dues.computeIfAbsent(each.id(), _ -> new ArrayList<>()).add(each.execution().due());
          jobs.put(each.id(), new Precondition.SameJob(each.job(), Precondition.none()));
        });
    Map<JobId, Problem> refusals = new ConcurrentHashMap<>();
    if (!dryRun) {
      DeliveryService deliveries = request.parts().services().deliveries();
      BulkEndpoints.applyConcurrently(
          List.copyOf(jobs.keySet()),
          id ->
              deliveries.retryExecutions(
                  id, Objects.requireNonNull(dues.get(id)), Objects.requireNonNull(jobs.get(id))),
          refusals);
      BulkLog.write(request, "retry", jobs.size() - refusals.size(), refusals.size(), null);
    }
    long left = matches.stream().filter(refusals::containsKey).count();
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("taken").number(matches.size() - left).name("left").number(left);
    affected.write(out);
    return ApiResponse.ok(BulkResponse.close(out, dryRun, pager.cursor()))
        .warning(UnknownNames.ofFilter(request));
  }

  /// `POST /queues/{name}/empty`.
  public static ApiResponse empty(ApiRequest request) {
    String reason = ControlForm.read(request.content().text(), "reason").reason;
    boolean dryRun = request.query().bool("dry_run");
    QueueBacklog.Selection selection =
        new QueueBacklog.Selection(
            request.name("queue"),
            FilterParameters.content(request),
            Cursor.backlogPosition(request.query()));
    AffectedWork affected = new AffectedWork(request);
    String absence = UnknownNames.ofQueue(request, request.name("queue"));
    ExecutionService executions = request.parts().services().executions();
    QueueBacklog.Emptied emptied =
        executions.emptyQueue(
            selection, reason, dryRun ? affected::add : null, new ScanBudget()::hasTime);
    if (!dryRun && emptied.next() == null && emptied.hasHeldLeases()) {
      // Each of those leases starts in this time, or returns to the queue.
      request.await(new CompletableFuture<>(), LeaseRequest.START_WINDOW);
      QueueBacklog.Selection all =
          new QueueBacklog.Selection(
              selection.queue(), selection.content(), QueueBacklog.Position.START);
      emptied = emptied.then(executions.emptyQueue(all, reason, null, new ScanBudget()::hasTime));
    }
    if (!dryRun) {
      BulkLog.write(
          request, "empty " + request.rawId(), emptied.cancelled(), emptied.left(), reason);
    }
    JsonBuffer out = new JsonBuffer().open('{').name("cancelled").number(emptied.cancelled());
    out.name("recurring").number(emptied.recurring()).name("left").number(emptied.left());
    affected.write(out);
    QueueBacklog.Position next = emptied.next();
    return ApiResponse.ok(
            BulkResponse.close(
                out,
                dryRun,
                next == null ? null : Cursor.of(next.job(), next.due().toEpochMilli())))
        .warning(absence == null ? List.of() : List.of(absence));
  }
}
