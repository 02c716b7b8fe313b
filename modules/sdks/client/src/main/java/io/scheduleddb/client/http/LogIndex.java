package io.scheduleddb.client.http;

import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The highest log index that this client has seen.
 *
 * <p>A local read can miss a write that the client made through another node. To prevent that, the
 * client sends this index, and the node waits until it has caught up. Other reads are linearizable
 * and need no index.
 */
final class LogIndex {
  private static final String HEADER = "Scheduled-Db-Index";

  private final AtomicLong seen = new AtomicLong(-1);

  long seen() {
    return seen.get();
  }

  void send(HttpCall call, HttpRequest.Builder request) {
    long known = seen.get();
    if (known >= 0 && isLocal(call)) {
      request.setHeader(HEADER, Long.toString(known));
    }
  }

  /**
   * Records the index from a response.
   *
   * @param before the highest index that the client had seen when it sent the request
   */
  void received(HttpCall call, HttpHeaders response, long before) {
    long now = response.firstValueAsLong(HEADER).orElse(-1);
    if (now < 0) {
      return;
    }
    if (now < before && !isLocal(call)) {
      // Only local reads can be stale, so a lower index means that the cluster was restored and has
      // a new log.
      seen.set(now);
    } else {
      seen.accumulateAndGet(now, Math::max);
    }
  }

  private static boolean isLocal(HttpCall call) {
    return call.target().contains("consistency=local")
        || call.target().contains("consistency=leader");
  }
}
