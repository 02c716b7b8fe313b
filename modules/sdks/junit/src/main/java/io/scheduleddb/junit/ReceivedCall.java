package io.scheduleddb.junit;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.WebhookCall;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call recorded by a {@link CallReceiver}.
 *
 * @param method the HTTP method, such as {@code POST}
 * @param path the request path, including the query string
 * @param headers the headers, by case-insensitive name
 * @param body the request body
 * @param status the status of the response
 * @param webhook the parsed call
 */
public record ReceivedCall(
    String method,
    String path,
    Map<String, List<String>> headers,
    String body,
    int status,
    WebhookCall webhook) {

  /** Returns the ID of the job that made the call. */
  public String jobId() {
    return webhook.jobId();
  }

  /** Returns the scheduled time. */
  public Instant scheduledAt() {
    return webhook.scheduledAt();
  }

  /** Returns the attempt number, starting at 1. */
  public int attempt() {
    return webhook.attempt();
  }

  /** Returns the payload: a map, a list, a string, a number, a boolean, or null. */
  public @Nullable Object payload() {
    return webhook.payload();
  }

  /** Returns the payload as a JSON object. */
  public JsonObject fields() {
    return webhook.fields();
  }

  /** Returns a one-line summary for assertion messages. */
  @Override
  public String toString() {
    return "%s %s by job \"%s\", due at %s, attempt %d, answered with %d"
        .formatted(method, path, jobId(), scheduledAt(), attempt(), status);
  }
}
