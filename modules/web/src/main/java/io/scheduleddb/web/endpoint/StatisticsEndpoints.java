package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.QueryParameters;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The endpoints that report calls and outcomes over time.
public final class StatisticsEndpoints {
  public static final Set<String> QUERY = Set.of("range", QueryParameters.CONSISTENCY);

  /// The values of the parameter `range`. Beyond a day, the steps are whole hours, because older
  /// rollups cover an hour each.
  private static final List<Range> RANGES =
      List.of(
          new Range("1h", Duration.ofMinutes(1), 60),
          new Range("6h", Duration.ofMinutes(5), 72),
          new Range("24h", Duration.ofMinutes(15), 96),
          new Range("7d", Duration.ofHours(2), 84),
          new Range("30d", Duration.ofHours(6), 120));

  private record Range(String name, Duration step, int periods) {}

  private StatisticsEndpoints() {}

  /// `GET /executions/stats`.
  public static ApiResponse namespace(ApiRequest exchange) {
    Range range = range(exchange.query());
    return response(
        exchange
            .parts()
            .services()
            .executions()
            .statistics(exchange.in(), range.step, range.periods, exchange.awaitConsistency()));
  }

  /// `GET /jobs/{id}/stats`.
  public static ApiResponse job(ApiRequest exchange) {
    Range range = range(exchange.query());
    return response(
        exchange
            .parts()
            .services()
            .executions()
            .jobStatistics(exchange.id(), range.step, range.periods, exchange.awaitConsistency()));
  }

  private static Range range(QueryParameters query) {
    String name = query.one("range");
    return RANGES.stream()
        .filter(range -> name == null || range.name.equals(name))
        .findFirst()
        .orElseThrow(() ->
            QueryParameters.bad(
                "range",
                "must be one of "
                    + RANGES.stream().map(Range::name).collect(Collectors.joining(", "))));
  }

  private static ApiResponse response(ExecutionService.Statistics statistics) {
    ExecutionSeries series = statistics.series();
    int periods = series.periods().size();
    JsonBuffer out =
        new JsonBuffer()
            .open('{')
            .name("from")
            .instant(series.from())
            .name("to")
            .instant(series.start(periods));
    out.name("step_ms")
        .number(series.step().toMillis())
        .name("complete")
        .bool(statistics.complete());
    write(series.total(), out.name("total").open('{'));
    out.close('}').name("buckets").open('[');
    for (int i = 0; i < periods; i++) {
      write(series.periods().get(i), out.open('{').name("at").instant(series.start(i)));
      out.close('}');
    }
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private static void write(ExecutionTotals totals, JsonBuffer out) {
    out.name("calls").number(totals.calls()).name("failed_calls").number(totals.failedCalls());
    out.name("outcomes").open('{');
    for (Outcome outcome : Outcome.values()) {
      out.name(outcome.text()).number(totals.count(outcome));
    }
    out.close('}');
    if (totals.calls() > 0) {
      out.name("response_time_mean_ms").number(totals.meanResponseTime().toMillis());
      out.name("response_time_p50_ms").number(totals.responseTime(0.5).toMillis());
      out.name("response_time_p99_ms").number(totals.responseTime(0.99).toMillis());
      out.name("response_time_max_ms").number(totals.responseTime(1).toMillis());
      out.name("lateness_p50_ms").number(totals.lateness(0.5).toMillis());
      out.name("lateness_p99_ms").number(totals.lateness(0.99).toMillis());
    }
  }
}
