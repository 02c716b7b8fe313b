package io.scheduleddb.client.http;

import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A request that any node can serve.
 *
 * @param target the path and query, which are appended to a node's URL
 * @param body null if there is none
 * @param isRepeatable whether the request is safe to send more than once
 * @param detectsSilence whether an attempt without a response is repeated before the time limit
 * @param maxWait how long the server may hold a long poll, in addition to the time limit; null for
 *     other requests
 * @param prefersLeader whether to start at the leader, if that is known
 * @param isStreamed whether a successful response is returned before its body has arrived; the time
 *     limit then doesn't cover the body
 * @param timeLimit the limit for all attempts together
 * @param isOpen returns true for a response that is valid but incomplete, in which case the request
 *     must be resent
 */
public record HttpCall(
    String method,
    String target,
    Map<String, String> headers,
    byte @Nullable [] body,
    boolean isRepeatable,
    boolean detectsSilence,
    @Nullable Duration maxWait,
    boolean prefersLeader,
    boolean isStreamed,
    Duration timeLimit,
    Predicate<HttpResult.Response> isOpen) {

  /** Returns a request whose response is streamed. */
  public static HttpCall streamed(
      String method,
      String target,
      Map<String, String> headers,
      byte @Nullable [] body,
      boolean isRepeatable,
      Duration timeLimit) {
    return new HttpCall(
        method,
        target,
        headers,
        body,
        isRepeatable,
        false,
        null,
        false,
        true,
        timeLimit,
        response -> false);
  }

  Duration heldFor() {
    return maxWait == null ? Duration.ZERO : maxWait;
  }
}
