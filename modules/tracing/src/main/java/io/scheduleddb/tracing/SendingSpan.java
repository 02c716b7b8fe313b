package io.scheduleddb.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.StatusCode;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.time.Instant;

/// The span of an attempt. OpenTelemetry's conventions for HTTP clients count a status of 400 or
/// higher as an error.
///
/// @param at when the attempt was due to start
record SendingSpan(Span span, Instant at) implements Tracing.Sending {

  static void describe(SpanBuilder span, Job job, SlotEntry entry, long fence) {
    if (job.spec().target() instanceof Target.Http http) {
      String url = http.url();
      RedactedUrl receiver =
          RedactedUrl.of(job.id().isNotification() ? NotificationMask.url(url) : url);
      if (receiver != null) {
        span.setAttribute(SpanAttributes.URL, receiver.url());
        span.setAttribute(SpanAttributes.SERVER, receiver.host());
        span.setAttribute(SpanAttributes.PORT, (long) receiver.port());
      }
      span.setAttribute(SpanAttributes.METHOD, http.method());
    }
    span.setAttribute(SpanAttributes.JOB, job.id().value());
    span.setAttribute(SpanAttributes.EXECUTION, entry.due().toString());
    span.setAttribute(SpanAttributes.ATTEMPT, (long) entry.attempt());
    span.setAttribute(SpanAttributes.SLOT, entry.slot());
    span.setAttribute(SpanAttributes.FENCE, fence);
  }

  @Override
  public TraceContext context() {
    return TraceContexts.of(span);
  }

  @Override
  public void ended(Attempt.Result result) {
    span.setAttribute(SpanAttributes.LATENESS, Duration.between(at, result.startedAt()).toMillis());
    if (result.httpStatus() > 0) {
      span.setAttribute(SpanAttributes.STATUS, (long) result.httpStatus());
    }
    ErrorType error = result.errorType();
    if (error != null) {
      boolean hasResponse = error == ErrorType.HTTP_ERROR;
      span.setAttribute(
          SpanAttributes.ERROR, hasResponse ? Integer.toString(result.httpStatus()) : error.text());
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }

  @Override
  public void lost(String node) {
    span.setAttribute(SpanAttributes.ERROR, "lost");
    span.setStatus(StatusCode.ERROR, node + " was lost while it made the call");
    span.end();
  }
}
