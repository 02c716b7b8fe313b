package io.scheduleddb.client.http;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a request. */
public sealed interface HttpResult {
  /**
   * A node responded.
   *
   * @param followsLostResponse whether an earlier attempt got no response and may have succeeded
   */
  record Response(
      URI node, int status, HttpHeaders headers, ResponseBody content, boolean followsLostResponse)
      implements HttpResult {
    /** Returns the body of a response that is not streamed. */
    public byte[] body() {
      return content.bytes();
    }
  }

  /**
   * No node served the request within the time limit.
   *
   * @param failures the last failure of each node, in the order tried
   * @param mayHaveArrived whether a node may have applied the request anyway
   * @param lastRefusal the last response that asked for a retry, or null if there was none
   */
  record Silence(
      List<Failure> failures,
      int tries,
      boolean mayHaveArrived,
      @Nullable Throwable cause,
      @Nullable Response lastRefusal)
      implements HttpResult {}

  /** The last failure of one node. */
  record Failure(URI node, String reason) {}
}
