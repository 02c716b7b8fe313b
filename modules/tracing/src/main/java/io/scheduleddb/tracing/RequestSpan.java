package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.telemetry.Tracing;

/// The span of an API request. OpenTelemetry's conventions for HTTP servers do not count a 4xx
/// status as an error.
record RequestSpan(Span span) implements Tracing.Request {
  @Override
  public TraceContext context() {
    return TraceContexts.of(span);
  }

  @Override
  public void responded(int status) {
    span.setAttribute(SpanAttributes.STATUS, (long) status);
    if (status >= 500) {
      span.setAttribute(SpanAttributes.ERROR, Integer.toString(status));
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }

  @Override
  public void broken(Throwable why) {
    span.setAttribute(SpanAttributes.ERROR, why.getClass().getName());
    span.setStatus(StatusCode.ERROR);
    span.end();
  }
}
