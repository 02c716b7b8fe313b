package io.scheduleddb.link;

import io.scheduleddb.api.cluster.PeerLinkException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.jspecify.annotations.Nullable;

/// Requests from operator commands to a specific node.
final class NodeRequests {
  private NodeRequests() {}

  /// Returns a `GET` request for `path` on the node at `address`. If `address` has a path of its
  /// own, `path` is appended to it.
  ///
  /// @param token the bearer token, or null to send none
  static HttpRequest.Builder get(URI address, String path, @Nullable String token) {
    String prefix = address.getPath().replaceFirst("/+$", "");
    HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve(prefix + path));
    return token == null ? request : request.header("Authorization", "Bearer " + token);
  }

  /// Returns the response, whatever its status. Throws a [PeerLinkException] if there is none.
  static HttpResponse<byte[]> send(
      HttpClient client, HttpRequest request, URI address, LinkOptions.Limits limits) {
    try {
      return client.send(
          request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), limits.documentBytes()));
    } catch (IOException e) {
      throw PeerResponses.failure(address.toString(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerLinkException("interrupted while waiting for " + address, true);
    }
  }
}
