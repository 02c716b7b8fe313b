package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.scheduleddb.api.TraceContext;
import org.jspecify.annotations.Nullable;

/// Converts between [TraceContext] and OpenTelemetry's contexts, without using OpenTelemetry's
/// thread-local context.
final class TraceContexts {
  private TraceContexts() {}

  /// Returns a context with the remote caller's span as the parent, or the root context if the
  /// caller sent no trace context.
  static Context caller(@Nullable TraceContext caller) {
    return caller == null ? Context.root() : Context.root().with(Span.wrap(remote(caller)));
  }

  /// Returns a context with `own`, a span of this process, as the parent.
  static Context parent(TraceContext own) {
    TraceFlags flags = TraceFlags.fromByte(own.flags());
    return Context.root()
        .with(
            Span.wrap(SpanContext.create(own.trace(), own.span(), flags, TraceState.getDefault())));
  }

  static SpanContext remote(TraceContext other) {
    TraceFlags flags = TraceFlags.fromByte(other.flags());
    return SpanContext.createFromRemoteParent(
        other.trace(), other.span(), flags, TraceState.getDefault());
  }

  static TraceContext of(Span span) {
    SpanContext context = span.getSpanContext();
    return new TraceContext(
        context.getTraceId(), context.getSpanId(), context.getTraceFlags().asByte());
  }
}
