package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Counter;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Telemetry.RequestResult;
import io.scheduleddb.web.json.Scalars;
import java.util.Map;
import java.util.Objects;

/// The metrics of requests to other nodes.
final class LinkMeters implements Telemetry.Link {
  private final Map<RequestResult, Counter> requests;

  LinkMeters(MeterFactory meterFactory) {
    requests =
        meterFactory.counters(
            "scheduled_db_link_requests",
            "HTTP requests from this node to other nodes, by result",
            "result",
            RequestResult.class,
            Scalars::word);
  }

  @Override
  public void asked(RequestResult result) {
    Objects.requireNonNull(requests.get(result)).increment();
  }
}
