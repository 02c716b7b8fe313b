package io.scheduleddb.api.delivery;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.LenientJsonScanner;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.Target;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;

/// Builds a request body: the payload, with or without its envelope.
public final class RequestBody {
  private static final Set<String> BARE = Set.of("GET", "HEAD", "DELETE");

  private static final Set<String> JSON =
      Set.of("application/json", "text/json", "application/x-json");

  private static final byte[] NO_BODY = {};

  private RequestBody() {}

  /// Returns the body for `delivery`, to be sent at `now`, or an empty array if there is none.
  public static byte[] of(Delivery delivery, String method, Instant now) {
    String payload = delivery.target().payload();
    if (method.equals("HEAD") || (payload == null && isBare(method))) {
      return NO_BODY;
    }
    return switch (delivery.target().body()) {
      case RAW -> payload == null ? NO_BODY : raw(delivery.target(), payload);
      case BASE64 -> payload == null ? NO_BODY : Base64.getDecoder().decode(payload);
      case ENVELOPE -> envelope(delivery, payload == null ? "null" : payload, now);
    };
  }

  /// Returns the payload unchanged, unless it is a JSON string and the content type isn't JSON. In
  /// that case, returns the string without its quotes and escapes. That is how a job sends a form,
  /// XML or plain text.
  private static byte[] raw(Target.Http target, String payload) {
    boolean text = payload.startsWith("\"") && !isJson(RequestHeaders.contentType(target));
    return (text ? LenientJsonScanner.unquote(payload) : payload).getBytes(StandardCharsets.UTF_8);
  }

  /// Returns whether a `Content-Type` value denotes JSON.
  private static boolean isJson(String type) {
    String name = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    return JSON.contains(name) || name.endsWith("+json");
  }

  /// Wraps the payload in the JSON envelope. Nothing needs escaping, because the payload and the
  /// checkpoint are already JSON and the other values can't contain special characters.
  private static byte[] envelope(Delivery delivery, String payload, Instant now) {
    CallSender.Callback callback = delivery.callback();
    String checkpoint = callback == null ? null : callback.checkpoint();
    String type = delivery.recurring() ? "recurring" : "one_time";
    NamespaceName namespace = delivery.job().namespace();
    String envelope =
        "{\"job_id\":\""
            + delivery.job().name()
            + (namespace.isDefault() ? "" : "\",\"namespace\":\"" + namespace)
            + "\",\"type\":\""
            + type
            + "\",\"timestamp\":"
            + now.getEpochSecond()
            + ",\"scheduled_at\":\""
            + JsonBuffer.format(delivery.due())
            + "\",\"attempt\":"
            + delivery.attempt()
            + (delivery.after() == null ? "" : ",\"after\":" + delivery.after())
            + ",\"data\":"
            + payload
            + (checkpoint == null ? "" : ",\"checkpoint\":" + checkpoint)
            + '}';
    return envelope.getBytes(StandardCharsets.UTF_8);
  }

  /// Returns whether `method` has a body only if the job has a payload.
  public static boolean isBare(String method) {
    return BARE.contains(method);
  }
}
