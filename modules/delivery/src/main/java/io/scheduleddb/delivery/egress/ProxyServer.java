package io.scheduleddb.delivery.egress;

import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.api.http.ResponseHead;
import io.scheduleddb.api.http.ResponseReader;
import io.scheduleddb.api.http.StatusLine;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// A proxy for outgoing calls.
///
/// @param host a name or an address; an IPv6 address has no brackets
/// @param credentials null if the proxy needs none
public record ProxyServer(
    Protocol protocol, String host, int port, @Nullable Credentials credentials) {

  /// The protocol between a node and the proxy.
  public enum Protocol {
    HTTP,
    HTTPS,
    SOCKS5
  }

  /// A user name and a password, without percent-encoding.
  public record Credentials(String user, String password) {
    /// Omits the password.
    @Override
    public String toString() {
      return user;
    }
  }

  /// Returns the value of `Proxy-Authorization`, or null if there are no credentials.
  public @Nullable String authorization() {
    if (credentials == null) {
      return null;
    }
    byte[] both = (credentials.user + ":" + credentials.password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  /// Returns whether a call needs a tunnel. Otherwise, the proxy itself receives the request.
  ///
  /// @param tls whether the call uses HTTPS
  public boolean tunnels(boolean tls) {
    return tls || protocol == Protocol.SOCKS5;
  }

  /// Opens a tunnel, after which `connection` leads to the receiver.
  public void tunnel(String receiverHost, int receiverPort, Socket connection) throws IOException {
    try {
      if (protocol == Protocol.SOCKS5) {
        new SocksHandshake(this, connection).connect(receiverHost, receiverPort);
      } else {
        connect(new Origin(true, receiverHost, receiverPort).toString(), connection);
      }
    } catch (EOFException e) {
      throw new IOException("the proxy " + this + " closed the connection", e);
    }
  }

  private void connect(String receiver, Socket connection) throws IOException {
    StringBuilder head = new StringBuilder("CONNECT " + receiver + " HTTP/1.1\r\n");
    head.append("Host: ").append(receiver).append("\r\n");
    if (credentials != null) {
      head.append("Proxy-Authorization: ").append(authorization()).append("\r\n");
    }
    OutputStream out = connection.getOutputStream();
    out.write(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
    out.flush();
    ResponseReader reader = new ResponseReader(connection.getInputStream());
    reader.begin();
    int status = ResponseHead.read(StatusLine.read(reader), reader).status();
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
