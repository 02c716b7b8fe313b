package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.Event;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.QueryParameters;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Logs bulk requests. A cluster without API keys has no audit log, so the line that this class
/// logs is the only record of a request that changed or deleted many jobs.
public final class BulkLog {
  private static final int MAX_FILTER_CHARS = 1_000;
  private static final Set<String> NOT_FILTERS = Set.of("cursor", "limit", "dry_run");

  private BulkLog() {}

  public static void write(
      ApiRequest request, String action, int done, int refused, @Nullable String reason) {
    Event.of("bulk-action")
        .with("action", action)
        .with("namespace", request.namespace().value())
        .with("filter", filter(request.query()))
        .with("done", done)
        .with("refused", refused)
        .with("actor", request.rights().name())
        .with("reason", reason)
        .info("applied a bulk action");
  }

  /// Returns the filter parameters, or null if the request has none.
  private static @Nullable String filter(QueryParameters query) {
    String filter =
        query.names().stream()
            .filter(name -> !NOT_FILTERS.contains(name))
            .flatMap(name -> query.all(name).stream().map(value -> name + "=" + value))
            .collect(Collectors.joining("&"));
    if (filter.length() > MAX_FILTER_CHARS) {
      return filter.substring(0, MAX_FILTER_CHARS) + "...";
    }
    return filter.isEmpty() ? null : filter;
  }
}
