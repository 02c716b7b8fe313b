package io.scheduleddb.testkit.receiver;

import java.time.Instant;
import java.util.Map;

/// One call as the receiver saw it.
///
/// @param at when the request headers had been read, by the receiver's clock
/// @param job the job id from the envelope, or empty if there is no envelope
/// @param due the value of `Scheduled-Time`
/// @param headers the headers, with lowercase names
/// @param status the response status, or 0 if there was no response
public record Received(
    Instant at,
    String path,
    String job,
    String webhookId,
    Instant due,
    int attempt,
    long fence,
    Map<String, String> headers,
    String body,
    int status) {

  public Received {
    headers = Map.copyOf(headers);
  }

  public boolean isOk() {
    return status / 100 == 2;
  }

  /// Returns the epoch second of `webhook-timestamp`, or of the arrival if that header is absent.
  public long sentSecond() {
    String sent = headers.get("webhook-timestamp");
    return sent == null ? at.getEpochSecond() : Long.parseLong(sent);
  }
}
