package io.scheduleddb.link;

import io.scheduleddb.api.http.ResponseBody;
import io.scheduleddb.api.http.ResponseHead;
import io.scheduleddb.api.http.ResponseReader;
import io.scheduleddb.api.http.StatusLine;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/// A blocking connection to another node, for one request at a time. It connects on first use. Any
/// thread may close it, which ends the request in flight.
final class PeerConnection implements AutoCloseable {
  private final String address;
  private final LinkOptions options;
  private final SocketChannel channel;
  private @Nullable OutputStream out;
  private @Nullable ResponseReader reader;
  private boolean keepsAlive;
  private long lastUsedNanos;

  PeerConnection(String address, LinkOptions options) throws IOException {
    this.address = address;
    this.options = options;
    channel = SocketChannel.open();
  }

  String address() {
    return address;
  }

  long lastUsedNanos() {
    return lastUsedNanos;
  }

  /// Sends the bytes of a request, and reads a response whose body has at most `limit` bytes.
  ///
  /// @throws ConnectException if nothing was sent, as does [HttpConnectTimeoutException]
  PeerResponse exchange(byte[] request, int limit) throws IOException {
    if (reader == null) {
      Socket socket = connect(PeerAddress.at(options.scheme(), address, ""));
      out = socket.getOutputStream();
      reader = new ResponseReader(socket.getInputStream());
    }
    Objects.requireNonNull(out).write(request);
    PeerResponse response = read(reader, limit);
    lastUsedNanos = System.nanoTime();
    return response;
  }

  private PeerResponse read(ResponseReader in, int limit) throws IOException {
    keepsAlive = false;
    in.begin();
    // A TLS alert has no line break, so look at the first byte before waiting for one.
    int first = in.peek();
    if (first != 'H') {
      throw first < 0
          ? new EOFException("the connection was closed")
          : new ProtocolException("invalid status line");
    }
    ResponseHead head = ResponseHead.read(StatusLine.read(in), in);
    ResponseBody body = ResponseBody.of(head, "POST", in);
    byte[] bytes = body.readAll(limit);
    keepsAlive = head.keepsAlive() && !head.isMalformed() && body.isComplete() && in.isEmpty();
    return new PeerResponse(
        head.status(), Objects.requireNonNullElse(head.contentType(), ""), bytes);
  }

  private Socket connect(URI node) throws IOException {
    Socket socket = channel.socket();
    InetSocketAddress target = new InetSocketAddress(node.getHost(), node.getPort());
    if (target.isUnresolved()) {
      throw new ConnectException("its name cannot be resolved");
    }
    try {
      socket.setTcpNoDelay(true);
      socket.connect(target, connectMillis());
    } catch (SocketTimeoutException e) {
      throw new HttpConnectTimeoutException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw (ConnectException) new ConnectException().initCause(e);
    }
    return options.tls() == null ? socket : secure(options.tls(), socket, node);
  }

  private int connectMillis() {
    return Math.toIntExact(options.limits().connect().toMillis());
  }

  /// The handshake has the connect timeout, because a frozen node's kernel still accepts
  /// connections.
  private Socket secure(SSLContext tls, Socket plain, URI node) throws IOException {
    String host = node.getHost().replace("[", "").replace("]", "");
    SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket(plain, host, node.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.setSoTimeout(connectMillis());
    try {
      socket.startHandshake();
    } catch (SocketTimeoutException e) {
      throw new HttpConnectTimeoutException("the TLS handshake timed out");
    }
    socket.setSoTimeout(0);
    return socket;
  }

  /// Returns, without blocking, whether another request can be sent. If the other node has closed
  /// the connection, a request would fail with an unknown outcome.
  boolean isReusable() {
    if (!keepsAlive) {
      return false;
    }
    try {
      channel.configureBlocking(false);
      boolean isQuiet = channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return isQuiet;
    } catch (IOException e) {
      return false;
    }
  }

  /// Closes the channel without a TLS `close_notify`, which could block.
  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // The descriptor is released regardless.
    }
  }
}
