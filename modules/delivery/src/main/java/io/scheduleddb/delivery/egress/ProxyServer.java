package io.scheduleddb.delivery.egress;

import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.response.ResponseHead;
import io.scheduleddb.delivery.response.ResponseReader;
import io.scheduleddb.delivery.response.StatusLine;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// An HTTP proxy.
///
/// @param authorization the value of `Proxy-Authorization`, or null
public record ProxyServer(String host, int port, @Nullable String authorization) {
  private static final int USUAL_PORT = 80;

  /// Parses a URL such as `http://user:password@proxy:3128`. The scheme is optional.
  ///
  /// @throws IllegalArgumentException if the URL is invalid. Do not log the message, which may
  ///   contain the password
  static ProxyServer of(String url) {
    URI uri = URI.create(url.contains("://") ? url : "http://" + url);
    boolean bare = uri.getRawQuery() == null && uri.getRawPath().matches("/?");
    if (!"http".equalsIgnoreCase(uri.getScheme()) || uri.getHost() == null || !bare) {
      throw new IllegalArgumentException("not the URL of a proxy");
    }
    String user = uri.getUserInfo();
    return new ProxyServer(
        uri.getHost().replace("[", "").replace("]", ""),
        uri.getPort() < 0 ? USUAL_PORT : uri.getPort(),
        user == null
            ? null
            : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
  }

  /// Opens a `CONNECT` tunnel, after which `connection` leads to the receiver.
  ///
  /// @param receiver the receiver's host and port
  public void tunnel(String receiver, Socket connection) throws IOException {
    StringBuilder head = new StringBuilder("CONNECT " + receiver + " HTTP/1.1\r\n");
    head.append("Host: ").append(receiver).append("\r\n");
    if (authorization != null) {
      head.append("Proxy-Authorization: ").append(authorization).append("\r\n");
    }
    OutputStream out = connection.getOutputStream();
    out.write(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
    out.flush();
    ResponseReader reader = new ResponseReader(connection.getInputStream());
    reader.begin();
    int status;
    try {
      StatusLine line = StatusLine.read(reader);
      status = ResponseHead.read(line, reader).status();
    } catch (EOFException e) {
      throw new IOException("the proxy " + this + " closed the connection", e);
    }
    if (status / 100 != 2) {
      throw new IOException("the proxy " + this + " answered " + status);
    }
  }

  /// Omits the credentials.
  @Override
  public String toString() {
    return new Origin(false, host, port).toString();
  }
}
