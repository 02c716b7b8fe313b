package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.UrlMask;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/// The request of an attempt, with its credentials masked. Stored secrets appear as their
/// references. It omits what depends on the node that makes the call: signatures, `User-Agent`,
/// `traceparent` and the framing headers.
///
/// @param body the body in base64 if `binary` is true, and otherwise as text; empty if there is
///   none
public record CallPreview(
    String method, String url, List<Target.Header> headers, String body, boolean binary) {
  public CallPreview {
    headers = List.copyOf(headers);
  }

  /// Builds the request of a delivery that starts at `startedAt`. A negative fence is omitted.
  public static CallPreview of(CallSender.Delivery delivery, Instant startedAt) {
    Target.Http target = delivery.target();
    String method = target.method().toUpperCase(Locale.ROOT);
    byte[] body = RequestBody.of(delivery, method, startedAt);
    boolean hasToken = target.proof().audience() != null || target.proof().oauth() != null;
    List<Target.Header> token =
        hasToken ? List.of(new Target.Header("Authorization", Target.Header.MASK)) : List.of();
    List<Target.Header> headers =
        RequestHeaders.of(delivery, body, startedAt, null, token).stream()
            .filter(header -> delivery.fence() >= 0 || !header.name().equals("Scheduled-Fence"))
            .map(header ->
                isCredential(header, target)
                    ? new Target.Header(header.name(), Target.Header.MASK)
                    : header)
            .toList();
    String text =
        target.isBinary()
            ? Base64.getEncoder().encodeToString(body)
            : new String(body, StandardCharsets.UTF_8);
    return new CallPreview(method, UrlMask.of(target.url()), headers, text, target.isBinary());
  }

  /// Only the job's own headers can be credentials; the generated `Idempotency-Key` isn't one.
  private static boolean isCredential(Target.Header header, Target.Http target) {
    return target.headers().contains(header) && header.isConfidential();
  }
}
