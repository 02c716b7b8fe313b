package io.scheduleddb.link;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/// Reads the health of nodes, for operator commands. No token is required.
public final class HealthClient implements AutoCloseable {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final LinkOptions.Limits limits;
  private final HttpClient client;

  public HealthClient(LinkOptions options) {
    this.limits = options.limits();
    client = options.client().build();
  }

  /// Returns the health of the node at `address`, such as `http://localhost:8080`. Throws a
  /// [PeerLinkException] if there is no valid response.
  public NodeHealth ask(URI address) {
    byte[] health = get(address, "/health");
    byte[] checks = get(address, "/health/ready");
    try {
      return PeerJsonCodec.health(health, checks);
    } catch (IllegalArgumentException e) {
      throw PeerResponses.badResponse(
          address.toString(), "returned a response that is " + e.getMessage());
    }
  }

  /// Returns the body of a 200 or a 503. An unhealthy node responds with 503 and the reason.
  private byte[] get(URI address, String path) {
    HttpRequest request = NodeRequests.get(address, path, null).timeout(limits.self()).build();
    HttpResponse<byte[]> response = NodeRequests.send(client, request, address, limits);
    int status = response.statusCode();
    return status == OK || status == UNAVAILABLE
        ? response.body()
        : PeerResponses.body(address.toString(), response);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
