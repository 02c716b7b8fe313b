package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.telemetry.Tracing;

/// The span from proposing a slot's grant until the grant is committed.
record GrantingSpan(Span span) implements Tracing.Granting {
  @Override
  public TraceContext context() {
    return TraceContexts.of(span);
  }

  @Override
  public void granted(Grant grant) {
    span.setAttribute(SpanAttributes.FENCE, grant.fence());
    span.end();
  }
}
