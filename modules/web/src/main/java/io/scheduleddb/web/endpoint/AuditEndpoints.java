package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `GET /audit`.
public final class AuditEndpoints {
  public static final Set<String> QUERY =
      Set.of(
          "actor",
          "address",
          "action",
          "subject",
          "result",
          "from",
          "to",
          "cursor",
          "limit",
          QueryParameters.CONSISTENCY);

  private AuditEndpoints() {}

  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    AuditFilter filter =
        new AuditFilter(
            query.one("actor"),
            query.one("address"),
            query.one("action"),
            query.one("subject"),
            result(query),
            query.maybeInstant("from"),
            query.maybeInstant("to"));
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    long cursor = Cursor.number(query);
    AuditStore.Found found =
        exchange
            .parts()
            .services()
            .audit()
            .records(
                filter, cursor == 0 ? Long.MAX_VALUE : cursor, limit, exchange.awaitConsistency());
    JsonBuffer out = new JsonBuffer().open('{').name("records").open('[');
    found.records().forEach(line -> write(line, out));
    out.close(']');
    if (found.next() == 0) {
      return ApiResponse.ok(out.close('}'));
    }
    String next = Cursor.of(found.next());
    out.name("next_cursor").text(next);
    return ApiResponse.ok(out.close('}')).with(ListResponse.link(exchange, next));
  }

  private static AuditEntry.@Nullable Result result(QueryParameters query) {
    String wanted = query.one("result");
    if (wanted == null) {
      return null;
    }
    return Arrays.stream(AuditEntry.Result.values())
        .filter(result -> result.text().equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            QueryParameters.bad(
                "result",
                "must be one of "
                    + Arrays.stream(AuditEntry.Result.values())
                        .map(AuditEntry.Result::text)
                        .collect(Collectors.joining(", "))));
  }

  private static void write(AuditRecord line, JsonBuffer out) {
    AuditEntry entry = line.entry();
    AuditedRequest request = entry.request();
    out.open('{').name("number").number(line.number()).name("at").instant(line.at());
    out.name("actor").text(request.actor());
    out.maybeText("key", request.key());
    out.name("address").text(request.address()).name("action").text(request.action());
    out.maybeText("subject", entry.subject());
    out.name("result").text(entry.result().text()).name("count").number(entry.count());
    out.name("hash").text(line.hash()).close('}');
  }
}
