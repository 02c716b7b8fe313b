package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import java.net.ConnectException;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when no node responds within the time limit, or when the waiting thread is interrupted.
 * The message lists the last failure of each node.
 */
public final class NoAnswerException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String DEFAULT_URL = "http://(localhost|127\\.0\\.0\\.1):8080/?";

  private final LinkedHashMap<URI, String> nodes;
  private final boolean mayHaveBeenDone;

  private NoAnswerException(
      String message,
      List<HttpResult.Failure> failures,
      boolean mayHaveBeenDone,
      @Nullable Throwable cause) {
    super(message, cause);
    this.nodes = new LinkedHashMap<>();
    failures.forEach(each -> nodes.put(each.node(), each.reason()));
    this.mayHaveBeenDone = mayHaveBeenDone;
  }

  static NoAnswerException of(ApiRequest request, HttpResult.Silence silence) {
    boolean mayHaveSucceeded =
        (silence.mayHaveArrived() || request.mayHaveArrived()) && !request.isRead();
    String nodes =
        silence.failures().stream()
            .map(each -> each.node() + ": " + each.reason())
            .collect(Collectors.joining("; "));
    String message =
        "no response to %s after %d %s (%s)%s%s"
            .formatted(
                request,
                silence.tries(),
                silence.tries() == 1 ? "attempt" : "attempts",
                nodes,
                mayHaveSucceeded ? ". It may have succeeded" : "",
                remedy(silence));
    return new NoAnswerException(message, silence.failures(), mayHaveSucceeded, silence.cause());
  }

  private static String remedy(HttpResult.Silence silence) {
    boolean isLocalNodeMissing =
        silence.cause() instanceof ConnectException
            && silence.failures().size() == 1
            && silence.failures().get(0).node().toString().matches(DEFAULT_URL);
    return isLocalNodeMissing ? ". To start a node, run \"scheduled-db\"" : "";
  }

  static NoAnswerException interrupted(InterruptedException cause) {
    return new NoAnswerException(
        "interrupted while waiting for a response; the request may still have succeeded",
        List.of(),
        true,
        cause);
  }

  /** Returns the last failure of each node that was tried. */
  public Map<URI, String> nodes() {
    return Collections.unmodifiableMap(nodes);
  }

  /**
   * Returns whether a node may have applied the request. If false, nothing changed. If true, repeat
   * the request with the same {@link RequestOption#idempotencyKey}, or read the current state.
   */
  public boolean mayHaveBeenDone() {
    return mayHaveBeenDone;
  }
}
