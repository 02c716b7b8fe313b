package io.scheduleddb.web.access;

import io.helidon.webserver.http.ServerRequest;
import java.net.InetSocketAddress;

/// Determines the address of a request's client.
final class ClientAddress {
  private ClientAddress() {}

  /// Returns the peer's IP address. Over TLS, Helidon's `host()` comes from a reverse DNS lookup,
  /// which the owner of the address controls.
  static String of(ServerRequest request) {
    return request.remotePeer().address() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress()
        : request.remotePeer().host();
  }
}
