package io.scheduleddb.client.http;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and sets OpenTelemetry's current span as a W3C {@code traceparent}. It uses reflection,
 * because the client doesn't depend on it, and the Java agent has the API under another name.
 */
public final class OpenTelemetrySpans {
  private static final Pattern TRACEPARENT =
      Pattern.compile("00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");
  private static final @Nullable OpenTelemetrySpans API = find();

  private final Method current;
  private final Method spanContext;
  private final Method isValid;
  private final Method traceId;
  private final Method spanId;
  private final Method isSampled;
  private final Method flagsFromHex;
  private final Method create;
  private final Method wrap;
  private final Method makeCurrent;
  private final Object emptyState;
  private final Object noSpan;

  private OpenTelemetrySpans(String prefix) throws ReflectiveOperationException {
    Class<?> span = Class.forName(prefix + "Span");
    Class<?> context = Class.forName(prefix + "SpanContext");
    Class<?> flags = Class.forName(prefix + "TraceFlags");
    Class<?> state = Class.forName(prefix + "TraceState");
    current = span.getMethod("current");
    spanContext = span.getMethod("getSpanContext");
    isValid = context.getMethod("isValid");
    traceId = context.getMethod("getTraceId");
    spanId = context.getMethod("getSpanId");
    isSampled = context.getMethod("isSampled");
    flagsFromHex = flags.getMethod("fromHex", CharSequence.class, int.class);
    create = context.getMethod("create", String.class, String.class, flags, state);
    wrap = span.getMethod("wrap", context);
    makeCurrent = span.getMethod("makeCurrent");
    emptyState = state.getMethod("getDefault").invoke(null);
    noSpan = span.getMethod("getInvalid").invoke(null);
  }

  private static @Nullable OpenTelemetrySpans find() {
    if (ModuleLayer.boot().findModule("io.scheduleddb.cli").isPresent()) {
      // The CLI has no spans, and would add the server's copy of the API to every node's AOT cache.
      return null;
    }
    for (String relocation : List.of("", "io.opentelemetry.javaagent.shaded.")) {
      try {
        return new OpenTelemetrySpans(relocation + "io.opentelemetry.api.trace.");
      } catch (ReflectiveOperationException | LinkageError absent) {
        // Tracing is optional.
      }
    }
    return null;
  }

  /** Returns whether the text is a traceparent that identifies a span. */
  public static boolean isTraceparent(@Nullable String text) {
    return text != null && TRACEPARENT.matcher(text).matches();
  }

  /** Returns this thread's span, or null if there is none. */
  public static @Nullable String current() {
    try {
      return API == null ? null : API.read();
    } catch (ReflectiveOperationException brokenTracer) {
      return null;
    }
  }

  /**
   * Runs an action in the given span, or outside any span. An instrumented HTTP client replaces a
   * request's {@code traceparent} with a child of its thread's span, which may be another caller's.
   */
  @SuppressWarnings("try") // The scope only needs to be closed.
  public static <T extends @Nullable Object> T callIn(
      @Nullable String traceparent, Callable<T> action) throws Exception {
    try (AutoCloseable scope = API == null ? null : API.enter(traceparent)) {
      return action.call();
    }
  }

  private @Nullable String read() throws ReflectiveOperationException {
    Object context = spanContext.invoke(current.invoke(null));
    if (!(boolean) isValid.invoke(context)) {
      return null;
    }
    String flags = (boolean) isSampled.invoke(context) ? "01" : "00";
    return "00-" + traceId.invoke(context) + "-" + spanId.invoke(context) + "-" + flags;
  }

  private @Nullable AutoCloseable enter(@Nullable String traceparent) {
    try {
      Object span = noSpan;
      if (traceparent != null && isTraceparent(traceparent)) {
        String[] parts = traceparent.split("-", -1);
        Object flags = flagsFromHex.invoke(null, parts[3], 0);
        span = wrap.invoke(null, create.invoke(null, parts[1], parts[2], flags, emptyState));
      }
      return (AutoCloseable) makeCurrent.invoke(span);
    } catch (ReflectiveOperationException brokenTracer) {
      return null;
    }
  }
}
