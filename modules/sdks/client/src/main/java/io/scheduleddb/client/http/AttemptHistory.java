package io.scheduleddb.client.http;

import java.net.URI;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the attempts that haven't served a request, and derives its result if none does. */
final class AttemptHistory {
  private final Map<URI, String> failures = new LinkedHashMap<>();
  private final Set<URI> permanentlyFailed = new HashSet<>();
  private int tries;
  private boolean mayHaveArrived;
  private @Nullable Throwable cause;

  /** The last response that was valid but incomplete. */
  private HttpResult.@Nullable Response incomplete;

  /** The last response in which a node reported an exceeded quota. */
  private HttpResult.@Nullable Response quota;

  /** The last response in which a node or proxy asked for a retry. */
  private HttpResult.@Nullable Response lastRefusal;

  void started() {
    tries++;
  }

  void refused(Received received, HttpResult.Response response) {
    failures.put(response.node(), RefusalText.of(response.status(), response.body()));
    lastRefusal = response;
    mayHaveArrived |= !received.isTooMany();
    if (received.isQuota()) {
      quota = response;
    }
  }

  void wasIncomplete(HttpResult.Response response) {
    incomplete = response;
  }

  /**
   * Records a failure.
   *
   * @param wasProbe whether only a probe was sent, and not the request
   */
  void failed(URI node, FailedAttempt failure, boolean wasProbe) {
    if (failure.isResponseTimeout()) {
      // An earlier error from this node is more informative than a timeout.
      failures.putIfAbsent(node, failure.reason());
    } else {
      failures.put(node, failure.reason());
    }
    mayHaveArrived |= failure.mayHaveArrived() && !wasProbe;
    if (failure.isPermanent()) {
      permanentlyFailed.add(node);
    }
    cause = failure.cause();
  }

  int tries() {
    return tries;
  }

  boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  /** Returns the number of URLs at which a retry is pointless. */
  int permanentFailures() {
    return permanentlyFailed.size();
  }

  HttpResult result() {
    HttpResult.Response last = incomplete == null && !mayHaveArrived ? quota : incomplete;
    if (last != null) {
      return last;
    }
    List<HttpResult.Failure> all =
        failures.entrySet().stream()
            .map(each -> new HttpResult.Failure(each.getKey(), each.getValue()))
            .toList();
    return new HttpResult.Silence(all, tries, mayHaveArrived, cause, lastRefusal);
  }
}
