package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the lease that the call of a {@code completion: callback} job carries. */
final class CallbackCall {
  private static final Pattern TOKEN = Pattern.compile("(?:^|/leases/)(sdbl_[\\w.~-]+)$");

  private CallbackCall() {}

  /**
   * Returns the token of a lease address. The rest of the address is ignored: reports go to the
   * client's own nodes, so they can fail over, and a forged call cannot direct them elsewhere.
   */
  static String token(String addressOrToken) {
    Matcher token = TOKEN.matcher(addressOrToken.strip());
    if (!token.find()) {
      throw new WebhookException(
          "invalid lease: expected the value of the Scheduled-Lease header, or a token");
    }
    return token.group(1);
  }

  /** Returns the call in the form of a lease that a worker receives. */
  static JsonObject lease(WebhookCall call, byte[] body, WebhookHeaders headers) {
    String address = headers.find("Scheduled-Lease");
    if (address == null) {
      throw new WebhookException(
          "the call has no Scheduled-Lease header; set the job's completion to callback");
    }
    Map<String, @Nullable Object> lease = new HashMap<>();
    Map<?, ?> envelope = WebhookCall.envelope(body, call.jobId());
    lease.put("token", token(address));
    lease.put("job_id", call.jobId());
    lease.put("execution_id", call.id());
    lease.put("scheduled_at", call.scheduledAt().toString());
    lease.put("moved_from", headers.find("Scheduled-Moved-From"));
    lease.put("attempt", call.attempt());
    lease.put("data", call.payload());
    lease.put("max_log_bytes", AttemptDetails.MAX_BYTES);
    lease.put("after", envelope.get("after"));
    lease.put("traceparent", headers.find("traceparent"));
    try {
      lease.put("fence", Long.parseLong(headers.get("Scheduled-Fence")));
      String checkpoint = headers.find("Scheduled-Checkpoint");
      lease.put("checkpoint", checkpoint == null ? envelope.get("checkpoint") : decode(checkpoint));
    } catch (IllegalArgumentException e) {
      throw new WebhookException("invalid fence or checkpoint header: " + e.getMessage());
    }
    return JsonObject.of(lease);
  }

  private static @Nullable Object decode(String base64) {
    return JsonReader.read(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
  }
}
