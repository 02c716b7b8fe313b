package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.service.OverviewService.Activity;
import io.scheduleddb.api.service.OverviewService.Host;
import io.scheduleddb.api.service.OverviewService.Timeline;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.QueryParameters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The endpoints that summarize the last hour's calls and the upcoming load.
public final class OverviewEndpoints {
  private static final Duration MAX_SPAN = Duration.ofDays(62);
  private static final int MAX_PARTS = 500;
  private static final int DEFAULT_PARTS = 96;

  private OverviewEndpoints() {}

  /// Returns whether the response may list the hosts that jobs call. The list spans all namespaces,
  /// so it is hidden from callers who can't see other teams' jobs.
  private static boolean mayNameHosts(ApiRequest exchange) {
    return exchange.rights().mayEnter(null) || !exchange.parts().services().namespaces().areMany();
  }

  /// `GET /activity`.
  public static ApiResponse activity(ApiRequest exchange) {
    Activity activity = exchange.parts().services().overview().activity();
    JsonBuffer out = new JsonBuffer().open('{').name("since").instant(activity.since());
    out.name("minutes").open('[');
    for (OverviewService.Minute minute : activity.minutes()) {
      out.open('{').name("at").instant(minute.at()).name("calls").number(minute.calls());
      out.name("failed").number(minute.failed());
      out.name("lateness_p50_ms").number(minute.late50().toMillis());
      out.name("lateness_p99_ms").number(minute.late99().toMillis()).close('}');
    }
    out.close(']').name("hosts").open('[');
    for (Host host : mayNameHosts(exchange) ? activity.hosts() : List.<Host>of()) {
      out.open('{').name("host").text(host.name()).name("calls").number(host.calls());
      out.name("failed").number(host.failed());
      out.name("response_time_ms").number(host.mean().toMillis());
      out.maybeText("last_error", host.lastError());
      out.close('}');
    }
    return ApiResponse.ok(out.close(']').close('}'));
  }

  /// `GET /timeline`.
  public static ApiResponse timeline(ApiRequest exchange) {
    return timeline(exchange, null);
  }

  /// `GET /executions/timeline`.
  public static ApiResponse namespaceTimeline(ApiRequest exchange) {
    return timeline(exchange, exchange.in());
  }

  private static ApiResponse timeline(ApiRequest exchange, @Nullable NamespaceName namespace) {
    QueryParameters query = exchange.query();
    Instant from = query.instant("from");
    Instant to = query.instant("to");
    int parts = query.count("parts", DEFAULT_PARTS, MAX_PARTS);
    Duration span = Duration.between(from, to);
    if (!span.isPositive() || span.compareTo(MAX_SPAN) > 0 || span.toMillis() < parts) {
      throw QueryParameters.bad(
          "to", "must be later than \"from\", by at most " + MAX_SPAN.toDays() + " days");
    }
    Duration step = Duration.ofMillis(Math.ceilDiv(span.toMillis(), parts));
    Timeline timeline =
        exchange
            .parts()
            .services()
            .overview()
            .timeline(namespace, from, to, step, exchange.awaitConsistency());
    JsonBuffer out = new JsonBuffer().open('{').name("from").instant(timeline.from());
    out.name("step_ms").number(timeline.step().toMillis()).name("runs").open('[');
    timeline.runs().forEach(out::number);
    out.close(']').name("frequent").open('[');
    timeline.frequent().forEach(out::number);
    return ApiResponse.ok(out.close(']').name("complete").bool(timeline.complete()).close('}'));
  }
}
