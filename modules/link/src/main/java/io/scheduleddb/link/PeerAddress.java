package io.scheduleddb.link;

import io.scheduleddb.api.cluster.PeerLinkException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Validates a node's HTTP address: `host:port`, with an IPv6 host in brackets.
///
/// Addresses come from settings, DNS and other nodes, and the token is sent to them. Therefore,
/// only a host and a port are accepted.
final class PeerAddress {
  private static final Pattern SHAPE =
      Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5})");

  private PeerAddress() {}

  /// Returns the URI of `path` on the node at `address`. Throws a [PeerLinkException], marked as
  /// not sent, if the address is invalid.
  ///
  /// @param scheme `http` or `https`
  static URI at(String scheme, String address, String path) {
    Matcher shape = SHAPE.matcher(address);
    int port = shape.matches() ? Integer.parseInt(shape.group(2)) : 0;
    if (port < 1 || port > 65_535) {
      throw bad(address);
    }
    URI uri;
    try {
      uri = URI.create(scheme + "://" + shape.group(1) + ":" + port + path);
    } catch (IllegalArgumentException e) {
      throw bad(address);
    }
    if (uri.getHost() == null) {
      // The host matches the pattern but is invalid, such as `a..b` or `1.2.3`.
      throw bad(address);
    }
    return uri;
  }

  /// Encodes a path segment.
  static String segment(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static PeerLinkException bad(String address) {
    String shown = address.length() > 100 ? address.substring(0, 100) + "…" : address;
    return new PeerLinkException("not an address of the form host:port: " + shown, false);
  }
}
