package io.scheduleddb.api.delivery;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds the request headers: the job's own, and those that identify the execution and the trace.
/// If a job sets one of those identifying headers, or a framing header such as `Content-Length`,
/// the job's value is ignored.
public final class RequestHeaders {
  /// The headers that control framing and routing, which only the HTTP client sets.
  private static final Set<String> FRAMING =
      Set.of(
          "host",
          "content-length",
          "transfer-encoding",
          "connection",
          "keep-alive",
          "proxy-connection",
          "te",
          "trailer",
          "upgrade",
          "expect");

  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  private static final String CONTENT_TYPE = "Content-Type";
  private static final String JSON = "application/json";
  private static final String BINARY = "application/octet-stream";

  private RequestHeaders() {}

  /// Returns all headers except the framing headers and the signature.
  ///
  /// @param userAgent the default `User-Agent`, or null for none
  /// @param authorization the header with a token that replaces the job's `Authorization`, if any
  public static List<Header> of(
      Delivery delivery,
      byte[] body,
      Instant now,
      @Nullable String userAgent,
      List<Header> authorization) {
    List<Header> headers = new ArrayList<>(authorization);
    boolean token = !headers.isEmpty();
    for (Header header : delivery.target().headers()) {
      boolean replaced = token && header.name().equalsIgnoreCase("Authorization");
      if (isToken(header.name()) && !isReserved(header.name()) && !replaced) {
        headers.add(header);
      }
    }
    if (body.length > 0) {
      addIfAbsent(headers, CONTENT_TYPE, contentType(delivery.target()));
    }
    if (userAgent != null) {
      addIfAbsent(headers, "User-Agent", userAgent);
    }
    addIfAbsent(headers, "Idempotency-Key", '"' + delivery.executionId() + '"');
    if (delivery.trace() != null) {
      headers.add(new Header("traceparent", delivery.trace().traceparent()));
    }
    headers.add(new Header("Scheduled-Time", JsonBuffer.format(delivery.due())));
    if (delivery.movedFrom() != null) {
      headers.add(new Header("Scheduled-Moved-From", JsonBuffer.format(delivery.movedFrom())));
    }
    headers.add(new Header("Scheduled-Attempt", Integer.toString(delivery.attempt())));
    headers.add(new Header("Scheduled-Fence", Long.toString(delivery.fence())));
    CallSender.Callback callback = delivery.callback();
    if (callback != null) {
      headers.add(new Header("Scheduled-Lease", callback.url()));
      boolean hasEnvelope = body.length > 0 && delivery.target().body() == Target.Body.ENVELOPE;
      if (callback.checkpoint() != null && !hasEnvelope) {
        byte[] json = callback.checkpoint().getBytes(StandardCharsets.UTF_8);
        headers.add(new Header("Scheduled-Checkpoint", Base64.getEncoder().encodeToString(json)));
      }
    }
    headers.addAll(webhook(delivery, now));
    return headers;
  }

  /// Returns the content type of the body.
  public static String contentType(Target.Http target) {
    for (Header header : target.headers()) {
      if (header.name().equalsIgnoreCase(CONTENT_TYPE)) {
        return header.value();
      }
    }
    return target.isBinary() ? BINARY : JSON;
  }

  /// Returns the Standard Webhooks 1.0 headers that the signature covers.
  private static List<Header> webhook(Delivery delivery, Instant now) {
    return List.of(
        new Header("webhook-id", delivery.executionId()),
        new Header("webhook-timestamp", Long.toString(now.getEpochSecond())));
  }

  /// Returns whether `text` is a valid header name or method (RFC 9110 §5.6.2).
  public static boolean isToken(String text) {
    return TOKEN.matcher(text).matches();
  }

  private static void addIfAbsent(List<Header> headers, String name, String value) {
    for (Header header : headers) {
      if (header.name().equalsIgnoreCase(name)) {
        return;
      }
    }
    headers.add(new Header(name, value));
  }

  private static boolean isReserved(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return FRAMING.contains(lower)
        || lower.equals("traceparent")
        || lower.equals("tracestate")
        || lower.startsWith("webhook-")
        || lower.startsWith("scheduled-");
  }
}
