package io.scheduleddb.tracing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Exports traces with OTLP over HTTP. Spans wait in a bounded queue, so an unavailable collector
/// loses spans but never slows the node.
public final class OtlpTracing implements Tracing {
  private static final String SCOPE = "io.scheduleddb";
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  /// Enough for half a second at about 8,000 spans per second. A full queue takes at most 4 MB.
  private static final int MAX_WAITING_SPANS = 4_096;

  private static final Duration EXPORT_DELAY = Duration.ofSeconds(1);

  /// The exporter logs its failures, and limits their rate. The field keeps the filter alive.
  private static final Logger EXPORTER_LOG =
      Logger.getLogger("io.opentelemetry.exporter.otlp.internal.HttpExporter");

  private final Clock clock = Clock.getDefault();
  private final Duration flushTimeout;
  private final SdkTracerProvider provider;
  private final Tracer tracer;
  private final Sampler sampler;

  /// @param flushTimeout how long [#close] waits for the remaining spans
  OtlpTracing(TracingOptions options, Duration flushTimeout) {
    this.flushTimeout = flushTimeout;
    EXPORTER_LOG.setFilter(OtlpTracing::shorten);
    sampler = sampler(options.sampling());
    PresetSpans presets = new PresetSpans(sampler);
    provider =
        SdkTracerProvider.builder()
            .setClock(clock)
            .setResource(resource(options))
            .setSampler(presets)
            .setIdGenerator(presets)
            .addSpanProcessor(
                BatchSpanProcessor.builder(exporter(options))
                    .setMaxQueueSize(MAX_WAITING_SPANS)
                    .setScheduleDelay(EXPORT_DELAY)
                    .build())
            .build();
    tracer = provider.get(SCOPE);
  }

  /// Starts the exporter without checking that the collector is reachable.
  public static OtlpTracing start(TracingOptions options) {
    return new OtlpTracing(options, FLUSH_TIMEOUT);
  }

  /// Turns an unreachable collector into a warning without a stack trace.
  private static boolean shorten(LogRecord entry) {
    if (entry.getThrown() != null) {
      entry.setMessage(entry.getMessage() + " (" + entry.getThrown() + ")");
      entry.setThrown(null);
    }
    entry.setLevel(Level.WARNING);
    return true;
  }

  private static OtlpHttpSpanExporter exporter(TracingOptions options) {
    OtlpHttpSpanExporterBuilder exporter =
        OtlpHttpSpanExporter.builder()
            .setEndpoint(options.endpoint().toString())
            .setTimeout(options.timeout());
    options.headers().forEach(exporter::addHeader);
    return exporter.build();
  }

  private static Resource resource(TracingOptions options) {
    AttributesBuilder attributes = Attributes.builder();
    options.resource().forEach(attributes::put);
    return Resource.getDefault().merge(Resource.create(attributes.build()));
  }

  private static Sampler sampler(TracingOptions.Sampling sampling) {
    return switch (sampling.kind()) {
      case ALWAYS_ON -> Sampler.alwaysOn();
      case ALWAYS_OFF -> Sampler.alwaysOff();
      case TRACEIDRATIO -> Sampler.traceIdRatioBased(sampling.ratio());
      case PARENTBASED_ALWAYS_ON -> Sampler.parentBased(Sampler.alwaysOn());
      case PARENTBASED_ALWAYS_OFF -> Sampler.parentBased(Sampler.alwaysOff());
      case PARENTBASED_TRACEIDRATIO ->
          Sampler.parentBased(Sampler.traceIdRatioBased(sampling.ratio()));
    };
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public Request request(
      String method, String route, String path, boolean tls, @Nullable TraceContext caller) {
    SpanBuilder span =
        tracer
            .spanBuilder(method + ' ' + route)
            .setSpanKind(SpanKind.SERVER)
            .setParent(TraceContexts.caller(caller))
            .setAttribute(SpanAttributes.METHOD, method)
            .setAttribute(SpanAttributes.ROUTE, route)
            .setAttribute(SpanAttributes.PATH, path)
            .setAttribute(SpanAttributes.SCHEME, tls ? "https" : "http");
    return new RequestSpan(span.startSpan());
  }

  @Override
  public Proposal proposal(Command command) {
    if (!REQUEST.isBound()) {
      return NONE.proposal(command);
    }
    Span span =
        tracer
            .spanBuilder("propose")
            .setParent(TraceContexts.parent(REQUEST.get()))
            .setAttribute(SpanAttributes.COMMAND, commandName(command))
            .startSpan();
    return new ProposalSpan(span, tracer, clock);
  }

  /// Returns the name of a command in `log.proto`, which users see in traces.
  private static String commandName(Command command) {
    Command unpinned = command instanceof Envelope it ? it.unpinned() : command;
    if (!(unpinned instanceof Envelope envelope)) {
      return unpinned.getClass().getSimpleName();
    }
    if (envelope.request() != null) {
      return "Audited";
    }
    return envelope.calendarIndex() != null ? "Reckoned" : "Conditional";
  }

  @Override
  public Granting granting(long slot, long epoch) {
    Span span =
        tracer
            .spanBuilder("grant")
            .setNoParent()
            .setAttribute(SpanAttributes.SLOT, slot)
            .setAttribute(SpanAttributes.EPOCH, epoch)
            .startSpan();
    return new GrantingSpan(span);
  }

  @Override
  public Sending sending(
      Job job,
      SlotEntry entry,
      long fence,
      @Nullable TraceContext granting,
      @Nullable TraceContext trigger) {
    return OtlpAttemptTrace.of(tracer, sampler, job, entry.due(), entry.attempt(), trigger)
        .sending(entry, fence, granting);
  }

  @Override
  public AttemptTrace attempt(Job job, Instant due, int attempt, @Nullable TraceContext trigger) {
    return OtlpAttemptTrace.of(tracer, sampler, job, due, attempt, trigger);
  }

  @Override
  public void close() {
    provider.shutdown().join(flushTimeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}
