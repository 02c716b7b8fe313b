package io.scheduleddb.consensus.address;

import java.net.InetAddress;

/// An address of the form `host:port`.
///
/// @param host a host name or an IP address, with IPv6 addresses in brackets
public record NodeAddress(String host, int port) {
  /// Parses `host:port`.
  ///
  /// @throws IllegalArgumentException if `text` has another form
  public static NodeAddress of(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw new IllegalArgumentException("\"" + text + "\" must be host:port");
    }
    return new NodeAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /// Returns whether the host is an IP address, which needs no lookup.
  public boolean isLiteral() {
    return host.startsWith("[") || host.matches("[0-9.]+");
  }

  /// Returns an address with the same port at `ip`.
  public NodeAddress at(InetAddress ip) {
    String text = ip.getHostAddress();
    return new NodeAddress(text.indexOf(':') < 0 ? text : "[" + text + "]", port);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
