package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.Clock;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The span of a command's replication, with a child span for the transaction that applied it
/// locally.
record ProposalSpan(Span span, Tracer tracer, Clock clock) implements Tracing.Proposal {
  @Override
  public void sentTo(String node) {
    span.setAttribute(SpanAttributes.LEADER, node);
  }

  @Override
  public void applied(LogPosition position, Duration took) {
    long end = clock.now();
    tracer
        .spanBuilder("apply")
        .setParent(Context.root().with(span))
        .setStartTimestamp(end - took.toNanos(), TimeUnit.NANOSECONDS)
        .setAttribute(SpanAttributes.TERM, position.term())
        .setAttribute(SpanAttributes.INDEX, position.index())
        .startSpan()
        .end(end, TimeUnit.NANOSECONDS);
    span.setAttribute(SpanAttributes.TERM, position.term());
    span.setAttribute(SpanAttributes.INDEX, position.index());
  }

  @Override
  public void ended(@Nullable Throwable failure) {
    if (failure != null) {
      boolean refused = failure instanceof ProblemException;
      span.setAttribute(
          SpanAttributes.ERROR,
          refused
              ? ((ProblemException) failure).problem().kind().name()
              : failure.getClass().getName());
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }
}
