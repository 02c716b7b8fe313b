package io.scheduleddb.delivery.connection;

import io.scheduleddb.api.HttpUrl;

/// The destination of a connection. Calls with the same origin can share a connection.
///
/// @param host a name or an address; an IPv6 address has no brackets
public record Origin(boolean tls, String host, int port) {

  public static Origin of(HttpUrl url) {
    return new Origin(url.tls(), url.host(), url.port());
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
