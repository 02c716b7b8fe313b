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
  record Answer(URI node, int status, HttpHeaders headers, byte[] body, boolean followsLostResponse)
      implements HttpResult {}

  /**
   * No node served the request within the time limit.
   *
   * @param failures the last failure of each node, in the order tried
   * @param mayHaveArrived whether a node may have applied the request anyway
   */
  record Silence(
      List<Failure> failures, int tries, boolean mayHaveArrived, @Nullable Throwable cause)
      implements HttpResult {}

  /** The last failure of one node. */
  record Failure(URI node, String reason) {}
}
