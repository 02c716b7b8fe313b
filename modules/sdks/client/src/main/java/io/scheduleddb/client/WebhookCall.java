package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call received from a job, with or without the payload envelope. To read a signed call, use
 * {@link WebhookVerifier}.
 *
 * @param id the {@code webhook-id}, which is the same for every attempt; use it to deduplicate
 * @param jobId the ID of the job
 * @param scheduledAt the scheduled time
 * @param attempt the attempt number, starting at 1
 * @param payload a map, a list, a string, a number, a boolean, or null. If the body is not JSON,
 *     the payload is the body as text
 */
public record WebhookCall(
    String id, String jobId, Instant scheduledAt, int attempt, @Nullable Object payload) {
  private static final Set<String> ENVELOPE =
      Set.of("job_id", "type", "timestamp", "scheduled_at", "attempt", "data");

  /** Separates the namespace from the job ID in {@code webhook-id}. */
  private static final String SLASH = "%2F";

  /**
   * Reads a call without verifying its sender. Use this only if your nodes are the only clients
   * that can reach the receiver.
   *
   * @param body the raw request body
   * @param header a case-insensitive header lookup, such as a servlet's {@code request::getHeader}
   * @throws WebhookException if the request is not a Scheduled-DB call
   */
  public static WebhookCall read(byte[] body, Function<String, @Nullable String> header) {
    return read(body, new WebhookHeaders(header));
  }

  /**
   * Reads a call without verifying its sender.
   *
   * @param body the raw request body
   * @param headers maps case-insensitive names to a string or a list of strings
   * @throws WebhookException if the request is not a Scheduled-DB call
   */
  public static WebhookCall read(byte[] body, Map<String, ?> headers) {
    return read(body, WebhookHeaders.of(headers));
  }

  /**
   * Reads a call. Every field except the attempt number is taken from the signed parts of the
   * request.
   */
  static WebhookCall read(byte[] body, WebhookHeaders headers) {
    String id = headers.get("webhook-id");
    int at = id.lastIndexOf('@');
    try {
      // Dots in the ID arrive escaped, because a dot separates the parts of the signed content.
      String job = id.substring(0, Math.max(at, 0)).replace("%2E", ".");
      String jobId =
          job.substring(job.indexOf(SLASH) < 0 ? 0 : job.indexOf(SLASH) + SLASH.length());
      Instant due = Instant.ofEpochMilli(Long.parseLong(id.substring(at + 1)));
      int attempt = Integer.parseInt(headers.get("Scheduled-Attempt"));
      return new WebhookCall(
          id, jobId, due, attempt, payload(body, jobId, headers.find("Content-Type")));
    } catch (NumberFormatException e) {
      throw new WebhookException(
          "the call isn't from Scheduled-DB: its webhook-id is \"" + id + "\"");
    }
  }

  private static @Nullable Object payload(byte[] body, String jobId, @Nullable String type) {
    String text = new String(body, StandardCharsets.UTF_8);
    if (text.isEmpty()) {
      return null;
    }
    try {
      Object value = JsonReader.read(text);
      if (value instanceof Map<?, ?> fields && isEnvelope(fields, jobId)) {
        return fields.get("data");
      }
      return value;
    } catch (IllegalArgumentException e) {
      if (type != null && type.contains("json")) {
        throw new WebhookException("the body can't be read: " + e.getMessage());
      }
      return text;
    }
  }

  /** Returns the fields of a body's envelope, or none if the body has no envelope. */
  static Map<?, ?> envelope(byte[] body, String jobId) {
    try {
      return JsonReader.read(new String(body, StandardCharsets.UTF_8)) instanceof Map<?, ?> fields
              && isEnvelope(fields, jobId)
          ? fields
          : Map.of();
    } catch (IllegalArgumentException notJson) {
      return Map.of();
    }
  }

  private static boolean isEnvelope(Map<?, ?> fields, String jobId) {
    return fields.keySet().containsAll(ENVELOPE) && jobId.equals(fields.get("job_id"));
  }

  /**
   * Returns the outcomes and results of the jobs that this job depends on.
   *
   * @param body the raw request body from which this call was read
   */
  public List<Predecessor> predecessors(byte[] body) {
    return JsonObject.of(envelope(body, jobId)).objects("after").stream()
        .map(Predecessor::new)
        .toList();
  }

  /** Returns the job's namespace. */
  public String namespace() {
    int end = id.indexOf(SLASH);
    return end < 0 ? ScheduledDbClient.DEFAULT : id.substring(0, end);
  }

  /**
   * Returns the payload as a JSON object.
   *
   * @throws WebhookException if the payload is not an object
   */
  public JsonObject fields() {
    if (payload instanceof Map<?, ?> fields) {
      return JsonObject.of(fields);
    }
    throw new WebhookException("the payload of job \"" + jobId + "\" is not an object: " + payload);
  }

  /**
   * Returns the payload as an instance of {@code type}, or null if there is none.
   *
   * @throws IllegalArgumentException if the codec cannot convert the payload
   */
  public <T> @Nullable T payload(Class<T> type, PayloadCodec codec) {
    return Payloads.decode(payload, type, codec);
  }
}
