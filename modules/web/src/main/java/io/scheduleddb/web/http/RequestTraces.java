package io.scheduleddb.web.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.telemetry.Tracing;
import org.jspecify.annotations.Nullable;

/// Traces client requests that match an endpoint. Probes, metric scrapes and requests between nodes
/// are too frequent and uninformative to trace.
public record RequestTraces(Tracing tracing) {
  private static final HeaderName TRACEPARENT = HeaderNames.create("traceparent");

  /// Starts a span, continuing the client's trace if it sent one.
  Tracing.Request begin(ServerRequest request, String path, @Nullable Endpoint endpoint) {
    if (!tracing.isOn() || endpoint == null || endpoint.access() != Endpoint.Access.CLIENT) {
      return Tracing.UNTRACED;
    }
    return tracing.request(
        request.prologue().method().text(),
        endpoint.template(),
        path,
        request.isSecure(),
        caller(request));
  }

  private static @Nullable TraceContext caller(ServerRequest request) {
    boolean once =
        request.headers().contains(TRACEPARENT)
            && request.headers().get(TRACEPARENT).valueCount() == 1;
    return once ? TraceContext.parse(request.headers().get(TRACEPARENT).get()) : null;
  }
}
