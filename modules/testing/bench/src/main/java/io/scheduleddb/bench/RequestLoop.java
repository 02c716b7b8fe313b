package io.scheduleddb.bench;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntFunction;

/// Repeats one request on several connections, with one request in flight per connection. It runs
/// on the caller's thread.
final class RequestLoop implements AutoCloseable {
  private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
  private static final int RESPONSE_LIMIT = 16_384;

  private final Selector selector = Selector.open();
  private final IntFunction<ByteBuffer> requests;
  private final int count;
  private final long stopNanos;
  private final long startNanos = System.nanoTime();
  private long[] micros = new long[1 << 16];
  private int sent;
  private int accepted;
  private int refused;
  private int inFlight;
  private String firstRefusal = "";

  /// The result of a run.
  ///
  /// @param seconds the time from the first request to the last response
  /// @param firstRefusal the first error response, or empty if there was none
  record Result(
      int accepted, int refused, double seconds, Percentiles latency, String firstRefusal) {}

  private static final class Connection {
    final ByteBuffer response = ByteBuffer.allocate(RESPONSE_LIMIT);
    ByteBuffer unsent = ByteBuffer.allocate(0);
    long sentNanos;
  }

  private RequestLoop(IntFunction<ByteBuffer> requests, int count, long seconds)
      throws IOException {
    this.requests = requests;
    this.count = count;
    this.stopNanos = startNanos + seconds * 1_000_000_000;
  }

  /// Posts `json` to `/jobs` repeatedly for `seconds`, spreading the connections across the nodes.
  static Result postFor(BenchCluster nodes, String json, int connections, long seconds)
      throws IOException {
    ByteBuffer request = request(json, nodes.authorization());
    try (RequestLoop poster =
        new RequestLoop(i -> request.duplicate(), Integer.MAX_VALUE, seconds)) {
      return poster.run(nodes.ports(), connections);
    }
  }

  private static ByteBuffer request(String json, String authorization) {
    String request =
        "POST /jobs HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
            + (authorization.isEmpty() ? "" : "Authorization: " + authorization + "\r\n")
            + "Content-Length: "
            + json.length()
            + "\r\n\r\n"
            + json;
    return ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
  }

  private void open(int port) throws IOException {
    SocketChannel channel =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.configureBlocking(false);
    Connection connection = new Connection();
    send(channel.register(selector, SelectionKey.OP_READ, connection), connection);
  }

  private Result run(List<Integer> ports, int connections) throws IOException {
    for (int i = 0; i < connections; i++) {
      open(ports.get(i % ports.size()));
    }
    while (inFlight > 0) {
      selector.select();
      Iterator<SelectionKey> keys = selector.selectedKeys().iterator();
      while (keys.hasNext()) {
        SelectionKey key = keys.next();
        keys.remove();
        serve(key, (Connection) key.attachment());
      }
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new Result(accepted, refused, seconds, new Percentiles(micros, accepted), firstRefusal);
  }

  private void serve(SelectionKey key, Connection connection) throws IOException {
    if (key.isWritable()) {
      write(key, connection);
      return;
    }
    if (((SocketChannel) key.channel()).read(connection.response) < 0) {
      throw new EOFException("the server closed a connection");
    }
    if (isComplete(connection.response)) {
      count(connection);
      inFlight--;
      if (sent < count && System.nanoTime() < stopNanos) {
        send(key, connection);
      }
    }
  }

  private void send(SelectionKey key, Connection connection) throws IOException {
    connection.response.clear();
    connection.unsent = requests.apply(sent++);
    connection.sentNanos = System.nanoTime();
    inFlight++;
    write(key, connection);
  }

  private static void write(SelectionKey key, Connection connection) throws IOException {
    ((SocketChannel) key.channel()).write(connection.unsent);
    key.interestOps(
        connection.unsent.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
  }

  /// Assumes that a response without `Content-Length` is chunked.
  private static boolean isComplete(ByteBuffer response) {
    int body = ByteSearch.headEnd(response, 0);
    if (body < 0) {
      return false;
    }
    int length = ByteSearch.value(response, 0, body, LENGTH);
    int end = response.position();
    return length >= 0
        ? end >= body + ByteSearch.number(response, length)
        : end >= body + 5 && response.get(end - 5) == '0' && response.get(end - 1) == '\n';
  }

  private void count(Connection connection) {
    if (connection.response.get(9) != '2') {
      refused++;
      if (refused == 1) {
        byte[] bytes = Arrays.copyOf(connection.response.array(), connection.response.position());
        firstRefusal = new String(bytes, StandardCharsets.UTF_8);
      }
      return;
    }
    if (accepted == micros.length) {
      micros = Arrays.copyOf(micros, accepted * 2);
    }
    micros[accepted++] = (System.nanoTime() - connection.sentNanos) / 1000;
  }

  @Override
  public void close() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
  }
}
