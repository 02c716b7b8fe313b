package io.scheduleddb.web.endpoint.execution;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.web.endpoint.common.AffectedWork;
import io.scheduleddb.web.endpoint.common.BulkLog;
import io.scheduleddb.web.endpoint.common.BulkResponse;
import io.scheduleddb.web.endpoint.common.ChildFilter;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.endpoint.job.JobControlEndpoints;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ControlForm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/// The endpoints that redeliver finished executions.
public final class RedeliveryEndpoints {
  /// The query parameters of a bulk redelivery.
  public static final Set<String> FILTER =
      ExecutionQuery.parameters("cursor", "status", "limit", "dry_run");

  private RedeliveryEndpoints() {}

  public static ApiResponse redeliver(ApiRequest exchange) {
    String body = exchange.content().text();
    ControlForm form =
        ControlForm.read(
            body, "reason", "resume", "include_dependents", "restart", "failed_children");
    JobId id = exchange.id();
    JobService scheduling = exchange.parts().scheduling();
    Instant due = ExecutionEndpoints.scheduledTime(exchange);
    List<String> restarts =
        form.redelivery().steps() == RedeliveryOptions.Steps.RESTART
            ? List.of()
            : RestartWarnings.of(exchange, id, due);
    Reply.Placed placed =
        exchange
            .parts()
            .redeliveries()
            .redeliver(id, due, form.redelivery(), exchange.key(body), exchange.ifMatch());
    return JobControlEndpoints.placed(placed, scheduling)
        .warning(restarts)
        .warning(omittedDependents(placed.job(), scheduling))
        .warning(PauseWarnings.ofRepetition(exchange, placed.job()));
  }

  /// Warns of the dependents that were created before the job changed its type. No outcome of the
  /// job reaches them any more.
  private static List<String> omittedDependents(Job job, JobService jobs) {
    boolean isRecurring = job.spec().schedule().recurring();
    JobFilter others =
        new JobFilter(
            Set.of(),
            !isRecurring,
            Map.of(),
            Set.of(),
            null,
            Set.of(),
            false,
            job.id().namespace(),
            null,
            job.id());
    Iterator<Job> found = jobs.jobs(others, 0, 1, Consistency.LEADER).items();
    return found.hasNext()
        ? List.of(
            "job %s has become %s, so its dependents of the other type, such as %s, don't run again; redeliver or trigger them yourself"
                .formatted(
                    job.id().name(),
                    isRecurring ? "recurring" : "a one-time job",
                    found.next().id().name()))
        : List.of();
  }

  public static ApiResponse redeliverAll(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    ControlForm form =
        ControlForm.read(exchange.content().text(), "reason", "resume", "failed_children");
    int limit = query.count("limit", ListResponse.MAX_LIMIT, ListResponse.MAX_LIMIT);
    boolean dryRun = query.bool("dry_run");
    HistoryEntry.Filter filter = ExecutionQuery.readFinished(exchange);
    AffectedWork affected = new AffectedWork(exchange);
    RestartWarnings restarts = new RestartWarnings(exchange);
    RedeliveryService service = exchange.parts().redeliveries();
    BiFunction<HistoryEntry.Filter, Integer, RedeliveryService.Redelivered> action =
        (selected, most) -> {
          RedeliveryService.Redelivered preview =
              service.preview(
                  selected,
                  Cursor.place(query),
                  most,
                  form.redelivery(),
                  each -> {
                    affected.add(each);
                    restarts.add(each);
                  });
          return dryRun
              ? preview
              : service.redeliver(selected, Cursor.place(query), most, form.redelivery());
        };
    RedeliveryService.Redelivered result =
        query.one("parent") == null
            ? action.apply(filter, limit)
            : ofChildren(exchange, filter, limit, action);
    if (!dryRun) {
      BulkLog.write(exchange, "redeliver", result.taken(), result.left(), form.reason);
    }
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("taken").number(result.taken()).name("left").number(result.left());
    if (result.completedSince() > 0) {
      out.name("completed_since").number(result.completedSince());
    }
    if (result.paused() > 0) {
      out.name("paused").number(result.paused());
    }
    affected.write(out);
    String cursor = result.next() == null ? null : Cursor.of(result.next());
    return ApiResponse.json(
            dryRun ? Status.OK_200 : Status.ACCEPTED_202, BulkResponse.close(out, dryRun, cursor))
        .warning(restarts.texts())
        .warning(UnknownNames.ofFilter(exchange));
  }

  /// Applies `action` to one page, without the jobs that only have the label of children.
  private static RedeliveryService.Redelivered ofChildren(
      ApiRequest exchange,
      HistoryEntry.Filter filter,
      int limit,
      BiFunction<HistoryEntry.Filter, Integer, RedeliveryService.Redelivered> action) {
    ResultPage<HistoryEntry, HistoryEntry.Place> page =
        exchange
            .parts()
            .redeliveries()
            .settled(filter, Cursor.place(exchange.query()), limit, Consistency.LINEARIZABLE);
    List<JobId> labeled = new ArrayList<>();
    page.items().forEachRemaining(each -> labeled.add(each.id()));
    List<JobId> children = new ArrayList<>();
    ChildFilter.ofJobs(exchange, new ResultPage<>(labeled, page.next()), id -> id)
        .items()
        .forEachRemaining(children::add);
    if (children.size() == labeled.size()) {
      return action.apply(filter, limit);
    }
    if (children.isEmpty()) {
      return new RedeliveryService.Redelivered(0, 0, 0, 0, page.next());
    }
    HistoryEntry.Filter narrowed =
        new HistoryEntry.Filter(
            filter.outcomes(),
            Set.copyOf(children),
            filter.labels(),
            filter.queues(),
            filter.from(),
            filter.to(),
            filter.namespace(),
            filter.errors(),
            filter.content());
    RedeliveryService.Redelivered done = action.apply(narrowed, children.size());
    return new RedeliveryService.Redelivered(
        done.taken(), done.left(), done.completedSince(), done.paused(), page.next());
  }
}
