package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.AttemptFailure.Place;
import io.scheduleddb.api.delivery.ErrorGroup;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.web.endpoint.common.BulkResponse;
import io.scheduleddb.web.endpoint.common.ChildFilter;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// `GET /executions/failed-attempts` and its groups, which include the failures that a retry has
/// repaired.
public final class FailedAttemptEndpoints {
  public static final Set<String> LIST_QUERY =
      ExecutionQuery.parameters("cursor", "limit", QueryParameters.CONSISTENCY);
  public static final Set<String> GROUPS_QUERY =
      ExecutionQuery.parameters("cursor", QueryParameters.CONSISTENCY);

  /// Attempts are read in steps of at most this size, which bounds the memory of a request.
  private static final int BATCH = 255;

  /// A request stops with a cursor when it has found this many groups.
  private static final int MAX_GROUPS = 500;

  private record Cause(
      NamespaceName namespace,
      ErrorGroup error,
      @Nullable String worker,
      @Nullable String handler) {}

  private record Tally(int count, Instant firstAt, Instant lastAt) {
    Tally plus(Tally other) {
      return new Tally(
          count + other.count,
          firstAt.isBefore(other.firstAt) ? firstAt : other.firstAt,
          lastAt.isAfter(other.lastAt) ? lastAt : other.lastAt);
    }
  }

  private FailedAttemptEndpoints() {}

  public static ApiResponse list(ApiRequest request) {
    int limit = request.query().count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    List<AttemptFailure> found = new ArrayList<>();
    Place next = scan(request, () -> Math.min(limit, BATCH) - found.size(), found::add);
    return new ListResponse<AttemptFailure, Place>(
            out -> out.name("attempts"), FailedAttemptEndpoints::write, Cursor::of)
        .respond(request, new ResultPage<>(found, next));
  }

  public static ApiResponse groups(ApiRequest request) {
    Map<Cause, Tally> groups = new LinkedHashMap<>();
    Place next =
        scan(
            request,
            () -> groups.size() < MAX_GROUPS ? BATCH : 0,
            each ->
                groups.merge(
                    new Cause(each.id().namespace(), each.group(), each.worker(), each.handler()),
                    new Tally(1, each.endedAt(), each.endedAt()),
                    Tally::plus));
    JsonBuffer out = new JsonBuffer().open('{').name("groups").open('[');
    groups.entrySet().stream()
        .sorted(Comparator.comparingInt(group -> -group.getValue().count))
        .forEach(group -> write(group.getKey(), group.getValue(), out));
    return ApiResponse.ok(
        BulkResponse.close(out.close(']'), false, next == null ? null : Cursor.of(next)));
  }

  /// Passes the matches to `each` while there is time and `room` is positive. Returns the position
  /// from which to continue, or null at the end.
  private static @Nullable Place scan(
      ApiRequest request, IntSupplier room, Consumer<AttemptFailure> each) {
    HistoryEntry.Filter filter = ExecutionQuery.readFinished(request);
    Place next = Cursor.attemptPlace(request.query());
    request.catchUp(request.awaitConsistency());
    ExecutionService executions = request.parts().services().executions();
    ScanBudget budget = new ScanBudget();
    do {
      ResultPage<AttemptFailure, Place> page =
          executions.failedAttempts(
              filter.in(filter.labels(), Set.of()), filter.queues(), next, room.getAsInt());
      ChildFilter.ofJobs(request, page, AttemptFailure::id).items().forEachRemaining(each);
      next = page.next();
    } while (next != null && room.getAsInt() > 0 && budget.hasTime());
    return next;
  }

  private static void write(AttemptFailure failure, JsonBuffer out) {
    LocalNames.write("job_id", failure.id().value(), out.open('{'));
    out.name("scheduled_at").instant(failure.place().due());
    out.name("attempt").number(failure.place().attempt());
    out.name("ended_at").instant(failure.endedAt()).name("error").text(failure.error().text());
    String queue = NamespaceName.local(Objects.requireNonNullElse(failure.queue(), ""));
    out.maybeText("queue", queue.isEmpty() ? null : queue);
    out.maybeText("handler", failure.handler());
    out.maybeText("worker", failure.worker());
    out.close('}');
  }

  private static void write(Cause cause, Tally tally, JsonBuffer out) {
    out.open('{')
        .name("error_group")
        .text(cause.error.id())
        .name("pattern")
        .text(cause.error.pattern());
    out.maybeText("host", cause.error.host());
    out.maybeText("namespace", cause.namespace.isDefault() ? null : cause.namespace.value());
    out.maybeText("handler", cause.handler);
    out.maybeText("worker", cause.worker);
    out.name("count").number(tally.count);
    out.name("first_at").instant(tally.firstAt).name("last_at").instant(tally.lastAt).close('}');
  }
}
