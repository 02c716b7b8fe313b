package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.telemetry.Tracing;

/// The span of a grant, the log entry that lets the leader deliver a slot. It lasts from the
/// proposal until the entry is committed.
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
