package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.service.OverviewService.DuePlace;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.web.endpoint.common.ChildFilter;
import io.scheduleddb.web.endpoint.common.FilterParameters;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.JobFields;
import io.scheduleddb.web.job.JobWriter;
import io.scheduleddb.web.resource.LabelFields;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// `GET /jobs`.
public final class JobListEndpoints {
  public static final Set<String> QUERY =
      Set.of(
          "status",
          "type",
          "label",
          "parent",
          "queue",
          "q",
          "handler",
          "concurrency_key",
          "unique_key",
          "worker",
          "payload",
          "contains",
          "last_outcome",
          "health",
          "retrying",
          "after",
          "sort",
          "due_from",
          "due_to",
          "count",
          "cursor",
          "limit",
          QueryParameters.CONSISTENCY);
  private static final String BY_DUE = "next_due";
  private static final String NEWEST_FIRST = "-created";
  private static final List<String> SORTS = List.of("created", NEWEST_FIRST, BY_DUE);

  /// Counting stops at this many matches.
  private static final int MAX_COUNTED = 10_000;

  private JobListEndpoints() {}

  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    JobFilter filter = filter(exchange);
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    JobService scheduling = exchange.parts().scheduling();
    ExecutionService executions = exchange.parts().services().executions();
    StepService steps = exchange.parts().services().steps();
    BiConsumer<Job, JsonBuffer> writer =
        (job, out) ->
            JobWriter.writeListed(
                job,
                scheduling.health(job),
                scheduling.pendingRetry(job),
                steps.childKey(job),
                executions.sleep(job),
                out);
    boolean matches = query.bool("count");
    if (isByDue(query)) {
      return new ListResponse<Job, DuePlace>(
              out -> out.name("jobs"),
              writer,
              place ->
                  Cursor.of(place.at().toEpochMilli(), place.job(), place.due().toEpochMilli()),
              out -> {
                if (matches) {
                  write(out, count(exchange, filter));
                }
              })
          .respond(exchange, ChildFilter.jobs(exchange, upcoming(exchange, filter, limit)));
    }
    long after = Cursor.number(query);
    boolean counted =
        filter.recurring() == null
            && filter.text() == null
            && filter.labels().isEmpty()
            && filter.queues().isEmpty()
            && filter.lastOutcomes().isEmpty()
            && filter.healthy() == null
            && filter.retrying() == null
            && filter.after() == null
            && filter.content().equals(ContentFilter.ANY)
            && !exchange.rights().binding().isBound();
    NamespaceService namespaces = exchange.parts().services().namespaces();
    return new ListResponse<Job, Long>(
            out -> out.name("jobs"),
            writer,
            Cursor::of,
            out -> {
              if (counted) {
                Map<JobStatus, Long> counts =
                    exchange.in() == null ? scheduling.counts() : namespaces.counts(exchange.in());
                out.name("total").number(total(counts, filter.statuses()));
              }
              if (matches) {
                write(out, count(exchange, filter));
              }
            })
        .respond(
            exchange,
            ChildFilter.jobs(
                exchange, scheduling.jobs(filter, after, limit, exchange.awaitConsistency())));
  }

  private static OverviewService.Matches count(ApiRequest exchange, JobFilter filter) {
    return exchange.query().one("parent") == null
        ? exchange.parts().services().overview().count(filter, MAX_COUNTED, Consistency.LOCAL)
        : ChildFilter.count(exchange, filter, MAX_COUNTED);
  }

  private static void write(JsonBuffer out, OverviewService.Matches matches) {
    out.name("matches").number(matches.count());
    if (!matches.complete()) {
      out.name("matches_complete").bool(false);
    }
  }

  /// Returns whether the request sorts jobs by their next scheduled time.
  private static boolean isByDue(QueryParameters query) {
    return BY_DUE.equals(query.one("sort"))
        || query.one("due_from") != null
        || query.one("due_to") != null;
  }

  private static ResultPage<Job, DuePlace> upcoming(
      ApiRequest exchange, JobFilter filter, int limit) {
    QueryParameters query = exchange.query();
    if (query.one("sort") != null && !BY_DUE.equals(query.one("sort"))) {
      throw QueryParameters.bad("sort", "must be next_due when due_from or due_to is set");
    }
    Instant from = query.maybeInstant("due_from");
    Instant to = query.maybeInstant("due_to");
    HistoryEntry.Place cursor = Cursor.place(query);
    return exchange
        .parts()
        .services()
        .overview()
        .upcoming(
            filter,
            from == null ? Instant.EPOCH : from,
            to == null ? Instant.ofEpochMilli(Long.MAX_VALUE) : to,
            cursor == null ? null : new DuePlace(cursor.recordedAt(), cursor.job(), cursor.due()),
            limit,
            exchange.awaitConsistency());
  }

  private static long total(Map<JobStatus, Long> counts, Set<JobStatus> statuses) {
    return counts.entrySet().stream()
        .filter(entry -> statuses.isEmpty() || statuses.contains(entry.getKey()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  static JobFilter filter(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    Set<JobStatus> statuses = query.some("status", JobStatus.class, JobStatus::text);
    String type = query.one("type");
    Boolean recurring = type == null ? null : JobFields.TYPES.get(type);
    if (type != null && recurring == null) {
      throw QueryParameters.bad("type", "must be one_time or recurring");
    }
    String queue = query.one("queue");
    String sort = query.one("sort");
    if (sort != null && !SORTS.contains(sort)) {
      throw QueryParameters.bad("sort", "must be one of " + String.join(", ", SORTS));
    }
    return new JobFilter(
        statuses,
        recurring,
        labels(query),
        queue == null ? Set.of() : exchange.qualified(queue),
        query.one("q"),
        query.some("last_outcome", Outcome.class, Outcome::text),
        NEWEST_FIRST.equals(sort),
        exchange.in(),
        query.one("retrying") == null ? null : query.bool("retrying"),
        predecessor(exchange),
        FilterParameters.content(exchange),
        healthy(query));
  }

  private static @Nullable Boolean healthy(QueryParameters query) {
    String health = query.one("health");
    return switch (health) {
      case null -> null;
      case "healthy" -> true;
      case "unhealthy" -> false;
      default ->
          throw QueryParameters.bad(
              "health", "is \"" + health + "\", but must be healthy or unhealthy");
    };
  }

  private static @Nullable JobId predecessor(ApiRequest exchange) {
    String name = exchange.query().one("after");
    if (name == null) {
      return null;
    }
    NamespaceName namespace = exchange.in();
    if (namespace == null) {
      throw QueryParameters.bad("after", "requires a single namespace");
    }
    if (!NameSyntax.JOB.allows(name)) {
      throw QueryParameters.bad(
          "after", "must be a job ID, which matches " + NameSyntax.JOB.pattern());
    }
    return new JobId(namespace.qualify(name));
  }

  public static Map<String, String> labels(QueryParameters query) {
    Map<String, String> labels = new HashMap<>();
    for (String label : query.all("label")) {
      int colon = label.indexOf(':');
      String key = colon < 0 ? "" : label.substring(0, colon);
      if (!LabelFields.isKey(key)) {
        throw QueryParameters.bad("label", "must be key:value");
      }
      if (labels.put(key, label.substring(colon + 1)) != null) {
        throw QueryParameters.bad("label", "contains the key " + key + " twice");
      }
    }
    String parent = query.one("parent");
    if (parent != null && (!parent.matches(".+@-?\\d+") || labels.containsKey(ParentLink.LABEL))) {
      throw QueryParameters.bad(
          "parent", "must be the execution_id of one execution, such as " + ExecutionIds.EXAMPLE);
    }
    if (parent != null) {
      labels.put(ParentLink.LABEL, ExecutionIds.canonical(parent));
    }
    return labels;
  }
}
