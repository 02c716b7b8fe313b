package io.scheduleddb.delivery.egress;

import io.scheduleddb.api.http.ResponseHead;
import io.scheduleddb.api.http.ResponseReader;
import io.scheduleddb.api.http.StatusLine;
import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.delivery.connection.Origin;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Asks a proxy for a connection to a receiver.
public final class ProxyTunnel {
  private ProxyTunnel() {}

  /// Opens a tunnel, after which `connection` leads to the receiver.
  public static void open(ProxyServer proxy, String host, int port, Socket connection)
      throws IOException {
    try {
      if (proxy.protocol() == ProxyServer.Protocol.SOCKS5) {
        new SocksHandshake(proxy, connection).connect(host, port);
      } else {
        connect(proxy, new Origin(true, host, port), connection);
      }
    } catch (EOFException e) {
      throw new IOException("the proxy " + proxy + " closed the connection", e);
    }
  }

  private static void connect(ProxyServer proxy, Origin receiver, Socket connection)
      throws IOException {
    StringBuilder head = new StringBuilder("CONNECT " + receiver + " HTTP/1.1\r\n");
    head.append("Host: ").append(receiver).append("\r\n");
    if (proxy.credentials() != null) {
      head.append("Proxy-Authorization: ").append(proxy.authorization()).append("\r\n");
    }
    OutputStream out = connection.getOutputStream();
    out.write(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
    out.flush();
    ResponseReader reader = new ResponseReader(connection.getInputStream());
    reader.begin();
    int status = ResponseHead.read(StatusLine.read(reader), reader).status();
    if (status / 100 != 2) {
      throw new IOException("the proxy " + proxy + " answered " + status);
    }
  }
}
