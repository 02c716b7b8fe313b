package io.scheduleddb.link;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/// An HTTP/1.1 client for small requests to other nodes. Each request blocks a virtual thread. The
/// JDK's client passes a request between its threads about ten times, which under light load costs
/// more than everything else that the request does. A request is never repeated. Thread-safe.
final class PeerClient implements AutoCloseable {
  private final ThreadFactory threads = Thread.ofVirtual().name("link").factory();
  private final RequestTimeouts timeouts = new RequestTimeouts();
  private final PeerConnections connections;
  private final String authorization;

  /// @param line the method and the path, such as `GET /cluster/self`
  /// @param contentType empty if there is no body
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  record Request(String line, String contentType, byte[] body) {
    Request(String line) {
      this(line, "", new byte[0]);
    }
  }

  PeerClient(LinkOptions options) {
    connections = new PeerConnections(options);
    authorization =
        options.token() == null ? "" : "Authorization: Bearer " + options.token() + "\r\n";
  }

  /// Completes with a response whose body has at most `limit` bytes. Completing the future in any
  /// other way closes the request's connection. An invalid address fails it with a
  /// `PeerLinkException` before anything is sent.
  CompletableFuture<PeerResponse> send(
      String address, Request request, int limit, Duration timeout) {
    CompletableFuture<PeerResponse> response = new CompletableFuture<>();
    timeouts.add(response, timeout);
    threads.newThread(() -> exchange(address, encode(address, request), limit, response)).start();
    return response;
  }

  private void exchange(
      String address, byte[] request, int limit, CompletableFuture<PeerResponse> response) {
    try {
      PeerConnection connection = connections.take(address);
      AtomicBoolean isInUse = new AtomicBoolean(true);
      var _ =
          response.whenComplete((_, _) -> {
            if (isInUse.getAndSet(false)) {
              connection.close();
              connections.discard(address);
            }
          });
      PeerResponse received = connection.exchange(request, limit);
      if (isInUse.getAndSet(false)) {
        connections.release(connection);
      }
      response.complete(received);
    } catch (IOException | RuntimeException e) {
      response.completeExceptionally(e);
    }
  }

  private byte[] encode(String address, Request request) {
    StringBuilder head = new StringBuilder(256).append(request.line);
    head.append(" HTTP/1.1\r\nHost: ").append(address).append("\r\n").append(authorization);
    if (!request.contentType.isEmpty()) {
      head.append("Content-Type: ").append(request.contentType);
      head.append("\r\nContent-Length: ").append(request.body.length).append("\r\n");
    }
    byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    byte[] all = Arrays.copyOf(start, start.length + request.body.length);
    System.arraycopy(request.body, 0, all, start.length, request.body.length);
    return all;
  }

  /// Aborts all requests in flight.
  @Override
  public void close() {
    connections.close();
    timeouts.close();
  }
}
