package io.scheduleddb.delivery.egress;

import io.scheduleddb.api.proxy.AddressLiterals;
import io.scheduleddb.api.proxy.ProxyServer;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Asks a SOCKS5 proxy for a connection (RFC 1928), optionally with a password (RFC 1929). The
/// proxy resolves host names. The JDK's own SOCKS client doesn't work on a socket channel, and
/// takes its credentials from global state.
final class SocksHandshake {
  private static final byte VERSION = 5;
  private static final byte NO_AUTHENTICATION = 0;
  private static final byte PASSWORD = 2;
  private static final byte PASSWORD_VERSION = 1;
  private static final byte CONNECT = 1;
  private static final byte IPV4 = 1;
  private static final byte NAME = 3;
  private static final byte IPV6 = 4;

  private final ProxyServer proxy;
  private final DataInputStream in;
  private final OutputStream out;

  SocksHandshake(ProxyServer proxy, Socket connection) throws IOException {
    this.proxy = proxy;
    this.in = new DataInputStream(connection.getInputStream());
    this.out = connection.getOutputStream();
  }

  void connect(String host, int port) throws IOException {
    authenticate();
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(new byte[] {VERSION, CONNECT, 0});
    if (AddressLiterals.isLiteral(host)) {
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      request.write(address.length == 4 ? IPV4 : IPV6);
      request.writeBytes(address);
    } else {
      request.write(NAME);
      writeField(request, host);
    }
    request.write(port >> 8);
    request.write(port);
    request.writeTo(out);
    readReply();
  }

  private void authenticate() throws IOException {
    ProxyServer.Credentials credentials = proxy.credentials();
    out.write(
        credentials == null
            ? new byte[] {VERSION, 1, NO_AUTHENTICATION}
            : new byte[] {VERSION, 2, NO_AUTHENTICATION, PASSWORD});
    int method = readAfterVersion();
    if (method == NO_AUTHENTICATION) {
      return;
    }
    if (method != PASSWORD || credentials == null) {
      throw failure(credentials == null ? "requires authentication" : "doesn't accept a password");
    }
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write(PASSWORD_VERSION);
    writeField(request, credentials.user());
    writeField(request, credentials.password());
    request.writeTo(out);
    in.skipNBytes(1);
    if (in.readUnsignedByte() != 0) {
      throw failure("rejected the user name or password");
    }
  }

  private void writeField(ByteArrayOutputStream request, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > ProxyServer.MAX_SOCKS_FIELD_BYTES) {
      throw failure("accepts only names of up to " + ProxyServer.MAX_SOCKS_FIELD_BYTES + " bytes");
    }
    request.write(bytes.length);
    request.writeBytes(bytes);
  }

  /// Reads the whole reply, so that the next byte comes from the receiver.
  private void readReply() throws IOException {
    int status = readAfterVersion();
    if (status != 0) {
      throw failure("answered: " + meaning(status));
    }
    in.skipNBytes(1);
    int addressBytes =
        switch (in.readUnsignedByte()) {
          case IPV4 -> 4;
          case IPV6 -> 16;
          case NAME -> in.readUnsignedByte();
          default -> throw failure("sent a malformed reply");
        };
    in.skipNBytes(addressBytes + 2L);
  }

  private int readAfterVersion() throws IOException {
    if (in.readUnsignedByte() != VERSION) {
      throw failure("is not a SOCKS5 proxy");
    }
    return in.readUnsignedByte();
  }

  private static String meaning(int status) {
    return switch (status) {
      case 2 -> "its rules don't allow the connection";
      case 3 -> "the network is unreachable";
      case 4 -> "the host is unreachable";
      case 5 -> "the connection was refused";
      default -> "SOCKS error " + status;
    };
  }

  private IOException failure(String what) {
    return new IOException("the proxy " + proxy + " " + what);
  }
}
