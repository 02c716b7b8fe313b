package io.scheduleddb.client;

import io.scheduleddb.client.http.OpenTelemetrySpans;
import io.scheduleddb.client.json.JsonReader;
import io.scheduleddb.client.json.JsonWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An arbitrary API request, for operations that have no dedicated method in this client. A node
 * lists all operations at {@code GET /openapi.yaml}.
 *
 * <pre>{@code
 * ApiResponse calendar =
 *     client.send(ApiRequest.put("/calendars", "holidays").field("yearly", List.of("12-25")));
 * }</pre>
 *
 * <p>This class is mutable: each setter returns the same instance.
 */
public final class ApiRequest {
  private static final Set<String> SAFE = Set.of("GET", "HEAD", "PUT", "DELETE", "PATCH");

  private final String method;
  private final String path;
  private final StringBuilder query = new StringBuilder();
  private final Map<String, String> headers = new LinkedHashMap<>();
  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();
  private @Nullable Object body;
  private byte @Nullable [] bytes;
  private boolean isRepeatable;
  private boolean isMaybeMissing;
  private boolean isMinimal;
  private boolean waitsAtLeader;
  private String generatedIds = "0";
  private boolean mayHaveArrived;
  private @Nullable Duration timeLimit;
  private @Nullable Duration maxWait;

  /** Empty for no trace, and null for that of the thread that sends the request. */
  private @Nullable String traceparent;

  private ApiRequest(String method, String first, String... segments) {
    this.method = method;
    StringBuilder all = new StringBuilder(first);
    for (String segment : segments) {
      if (segment.isEmpty()) {
        throw new IllegalArgumentException("empty ID or name after " + all);
      }
      all.append('/').append(encoded(segment));
    }
    path = all.toString();
    isRepeatable = SAFE.contains(method);
  }

  /**
   * Creates a request with any HTTP method.
   *
   * @param path the start of the path, which is sent without encoding
   * @param segments further path segments, which are URL-encoded
   * @throws IllegalArgumentException if the path does not start with a slash, or a segment is empty
   */
  public static ApiRequest of(String method, String path, String... segments) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("path \"" + path + "\" must start with /");
    }
    return new ApiRequest(method, path, segments);
  }

  /** Creates a {@code GET} request; see {@link #of}. */
  public static ApiRequest get(String path, String... segments) {
    return of("GET", path, segments);
  }

  /** Creates a {@code POST} request; see {@link #of}. */
  public static ApiRequest post(String path, String... segments) {
    return of("POST", path, segments);
  }

  /** Creates a {@code PUT} request; see {@link #of}. */
  public static ApiRequest put(String path, String... segments) {
    return of("PUT", path, segments);
  }

  /** Creates a {@code PATCH} request; see {@link #of}. */
  public static ApiRequest patch(String path, String... segments) {
    return of("PATCH", path, segments);
  }

  /** Creates a {@code DELETE} request; see {@link #of}. */
  public static ApiRequest delete(String path, String... segments) {
    return of("DELETE", path, segments);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Adds a query parameter. A name may be repeated. */
  public ApiRequest parameter(String name, Object value) {
    query
        .append(query.length() == 0 ? '?' : '&')
        .append(encoded(name))
        .append('=')
        .append(encoded(value.toString()));
    return this;
  }

  /** Sets a header. */
  public ApiRequest header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  /**
   * Sets one field of the JSON body.
   *
   * @param value a map, a list, a string, a number, a boolean, or null
   */
  public ApiRequest field(String name, @Nullable Object value) {
    fields.put(name, value);
    return this;
  }

  /**
   * Sets the JSON body.
   *
   * @param value a map, a list, a string, a number or a boolean
   */
  public ApiRequest body(Object value) {
    body = value;
    return this;
  }

  /**
   * Sets the body from JSON text.
   *
   * @throws IllegalArgumentException if the text is not valid JSON
   */
  public ApiRequest bodyJson(String json) {
    return body(Objects.requireNonNull(JsonReader.read(json), "the body is null"));
  }

  /** Sets a body that is not JSON, such as a calendar of type {@code text/calendar}. */
  public ApiRequest body(String contentType, byte[] content) {
    bytes = content.clone();
    return header("Content-Type", contentType);
  }

  /**
   * Sets the idempotency key. If the request is repeated within 24 hours, the server applies it
   * only once and returns the same response. The client can therefore retry the request when a
   * response is lost.
   */
  public ApiRequest idempotencyKey(String key) {
    isRepeatable = true;
    return header("Idempotency-Key", key);
  }

  /**
   * Marks the request as safe to repeat. Otherwise, a {@code POST} without an idempotency key is
   * retried only if it certainly did not reach a node.
   */
  public ApiRequest repeatable() {
    isRepeatable = true;
    return this;
  }

  /** Sets the total time limit for all attempts on all nodes. The default is the client's limit. */
  public ApiRequest timeLimit(Duration limit) {
    timeLimit = ScheduledDbClient.Builder.positive(limit);
    return this;
  }

  ApiRequest with(RequestOption... options) {
    for (RequestOption option : options) {
      option.apply(this);
    }
    return this;
  }

  /** Generates an idempotency key unless the request has one. */
  ApiRequest once(Duration standardTimeLimit) {
    return headers.containsKey("Idempotency-Key")
        ? this
        : idempotencyKey(newKey(timeLimitOr(standardTimeLimit)));
  }

  /** Begins with the time, so that the server appends to its index instead of rewriting it. */
  private static String newKey(Duration timeLimit) {
    // The prefix specifies how long the server must keep the key.
    long seconds = Math.min(timeLimit.toSeconds(), Duration.ofDays(1).toSeconds());
    return "sdb-retry."
        + seconds
        + "s."
        + Long.toHexString(System.currentTimeMillis())
        + "-"
        + UUID.randomUUID();
  }

  /** Returns the idempotency key, or null if there is none. */
  @Nullable String key() {
    return headers.get("Idempotency-Key");
  }

  /** Sets whether the response may omit the created jobs. */
  ApiRequest minimal(boolean isPreferred) {
    isMinimal = isPreferred;
    return this;
  }

  boolean isMinimal() {
    return isMinimal;
  }

  /** Marks with a 0 or 1 per job the IDs that only this call's retries can repeat. */
  ApiRequest generatedIds(String flags) {
    generatedIds = flags;
    return this;
  }

  String generatedIds() {
    return generatedIds;
  }

  /** Sets the span that the request belongs to, on whichever thread it is sent. */
  ApiRequest traceparent(@Nullable String span) {
    traceparent = OpenTelemetrySpans.isTraceparent(span) ? span : "";
    return this;
  }

  @Nullable String traceparent() {
    return traceparent;
  }

  /** Treats status 404 as a normal response. */
  ApiRequest maybeMissing() {
    isMaybeMissing = true;
    return this;
  }

  boolean isMaybeMissing() {
    return isMaybeMissing;
  }

  /** Replaces the body with its serialized form. */
  ApiRequest serialized(byte[] content) {
    bytes = content;
    return this;
  }

  /** Returns whether no option other than the idempotency key has changed the request. */
  boolean hasOnlyIdempotencyKey() {
    return query.length() == 0 && timeLimit == null && headers.size() == (key() == null ? 0 : 1);
  }

  /** Records whether a node may already have applied the request as part of a batch. */
  void mayHaveArrived(boolean isPossible) {
    mayHaveArrived = isPossible;
  }

  boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  /** Returns whether the request is read-only. */
  boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  boolean isBatch() {
    return path.equals("/jobs/batch");
  }

  String method() {
    return method;
  }

  /**
   * Declares how long the server may hold the request. That time doesn't count toward the limit.
   */
  ApiRequest longPoll(Duration wait) {
    maxWait = wait;
    return this;
  }

  @Nullable Duration maxWait() {
    return maxWait;
  }

  /** Returns whether a missing response is suspect. It isn't during the application's own wait. */
  boolean detectsSilence() {
    return isRepeatable && (maxWait != null || !isLongPoll());
  }

  private boolean isLongPoll() {
    return target().replace('?', '&').contains("&wait=")
        || (body instanceof Map<?, ?> given ? given : fields).containsKey("wait");
  }

  /** Sets whether a request that waits goes to the leader. Its wait must then be short. */
  ApiRequest waitsAtLeader(boolean isAllowed) {
    waitsAtLeader = isAllowed;
    return this;
  }

  /**
   * Returns whether a silent node would cost the request only one short attempt. Other requests
   * stay on the client's own node, so that a frozen leader doesn't hold those of all clients.
   */
  boolean prefersLeader() {
    return isRepeatable && (waitsAtLeader || !isLongPoll());
  }

  String target() {
    return path + query;
  }

  Map<String, String> headers() {
    Map<String, String> all = new LinkedHashMap<>(headers);
    if (body != null || !fields.isEmpty()) {
      all.putIfAbsent("Content-Type", "application/json");
    }
    if (generatedIds.contains("1")) {
      all.put("Scheduled-Db-Generated-Ids", generatedIds);
    }
    if (isMinimal) {
      all.putIfAbsent("Prefer", "return=minimal");
    }
    return all;
  }

  boolean isRepeatable() {
    return isRepeatable;
  }

  Duration timeLimitOr(Duration standard) {
    return timeLimit == null ? standard : timeLimit;
  }

  byte @Nullable [] content() {
    if (bytes != null) {
      return bytes;
    }
    if (body != null && !fields.isEmpty()) {
      throw new IllegalArgumentException("a request cannot have both a body and fields");
    }
    return body == null && fields.isEmpty()
        ? null
        : JsonWriter.write(body == null ? fields : body).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
