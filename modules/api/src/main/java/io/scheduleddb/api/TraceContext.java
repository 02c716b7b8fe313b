package io.scheduleddb.api;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Identifies a span of a trace, as propagated in the W3C Trace Context header `traceparent`.
/// Vendor data in `tracestate` is not kept.
///
/// @param trace 32 lowercase hexadecimal digits, not all zero
/// @param span 16 lowercase hexadecimal digits, not all zero
/// @param flags bit 0 is set if the trace is sampled
public record TraceContext(String trace, String span, byte flags) {
  private static final Pattern TRACE = Pattern.compile("(?!0{32})[0-9a-f]{32}");
  private static final Pattern SPAN = Pattern.compile("(?!0{16})[0-9a-f]{16}");
  private static final Pattern PARENT =
      Pattern.compile("(?!ff)[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");
  private static final int LENGTH = 55;
  private static final int SAMPLED = 1;

  public TraceContext {
    Invariant.check(TRACE.matcher(trace).matches(), "id of a trace", trace);
    Invariant.check(SPAN.matcher(span).matches(), "id of a span", span);
  }

  /// Parses a `traceparent`, or returns null if it is invalid. As the specification requires,
  /// invalid headers are ignored. If the version is later than 00, only the first four fields are
  /// read.
  public static @Nullable TraceContext parse(String traceparent) {
    boolean wellFormed = PARENT.matcher(traceparent).matches();
    if (!wellFormed || (traceparent.startsWith("00") && traceparent.length() != LENGTH)) {
      return null;
    }
    String trace = traceparent.substring(3, 35);
    String span = traceparent.substring(36, 52);
    return TRACE.matcher(trace).matches() && SPAN.matcher(span).matches()
        ? new TraceContext(trace, span, (byte) HexFormat.fromHexDigits(traceparent, 53, LENGTH))
        : null;
  }

  /// Returns whether the originator of the trace is recording it.
  public boolean isSampled() {
    return (flags & SAMPLED) != 0;
  }

  /// Returns the value of the `traceparent` header.
  public String traceparent() {
    return "00-" + trace + '-' + span + '-' + HexFormat.of().toHexDigits(flags);
  }
}
