package io.scheduleddb.client.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicReference;

/** The connections of one of the JDK's HTTP clients. They end when it is garbage collected. */
final class Connections {
  private final HttpClient http;
  private volatile boolean hasResponded;

  Connections(HttpClient http) {
    this.http = http;
  }

  /** Returns whether a connection has carried a response. Otherwise, none is idle. */
  boolean hasResponded() {
    return hasResponded;
  }

  /**
   * Sends a request. If the node is unavailable, the connection is closed, because a load balancer
   * chooses another node only for a new one.
   */
  Received send(HttpRequest request, boolean isStreamed) throws IOException, InterruptedException {
    AtomicReference<Received> closed = new AtomicReference<>();
    try {
      HttpResponse<ResponseBody> response =
          http.send(
              request,
              head ->
                  Received.isUnavailable(head.statusCode())
                      ? new ClosingSubscriber(head, closed::set)
                      : ResponseBody.handler(isStreamed).apply(head));
      hasResponded = true;
      return new Received(response.statusCode(), response.headers(), response.body());
    } catch (IOException e) {
      Received refusal = closed.get();
      if (refusal == null) {
        throw e;
      }
      return refusal;
    }
  }
}
