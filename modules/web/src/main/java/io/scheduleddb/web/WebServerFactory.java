package io.scheduleddb.web;

import io.helidon.common.socket.SocketOptions;
import io.helidon.common.tls.Tls;
import io.helidon.common.tls.TlsClientAuth;
import io.helidon.http.DirectHandler;
import io.helidon.http.DirectHandler.EventType;
import io.helidon.http.Status;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http1.Http1Config;
import io.scheduleddb.web.connection.ConnectionDrain;
import io.scheduleddb.web.connection.ConnectionMemory;
import io.scheduleddb.web.connection.ConnectionSelector;
import io.scheduleddb.web.connection.StallWatch;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ProblemWriter;
import io.scheduleddb.web.http.RequestHandler;
import io.scheduleddb.web.http.UndecodedBodies;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Configures Helidon's server.
///
/// Service discovery is disabled, so a jar on the module path can't add a content encoding, an
/// access log, tracing or another protocol. An oversized request body is still read, so that the
/// client gets the error response instead of a connection reset. Reading stops at the batch limit
/// plus eight times the body limit.
final class WebServerFactory {
  /// The maximum length of the request line. RFC 9110, 4.1, recommends supporting URIs of 8000
  /// bytes. Helidon's default is half of that, which is too short for a filter with many labels.
  private static final int MAX_REQUEST_LINE_BYTES = 8192;

  /// Helidon's payload limit is at least this large, even if the configured body limit is small, so
  /// that the largest message between nodes (8 MB) fits with its framing.
  private static final long MESSAGE_BYTES = 9 << 20;

  private WebServerFactory() {}

  static WebServer server(
      WebOptions options, RequestHandler handler, StallWatch stalls, ConnectionDrain drain) {
    WebOptions.Limits limits = options.limits();
    ConnectionMemory memory =
        new ConnectionMemory(Runtime.getRuntime().maxMemory(), options.tls() != null);
    return WebServer.builder()
        .tls(tls(options.tls()))
        .host(options.host())
        .port(options.port())
        .shutdownHook(false)
        .featuresDiscoverServices(false)
        .protocolsDiscoverServices(false)
        .addConnectionSelector(new ConnectionSelector(http1(limits), stalls, drain, memory))
        .contentEncoding(new UndecodedBodies())
        .maxPayloadSize(Math.max(handler.bodies().batch() + 8L * limits.bodyBytes(), MESSAGE_BYTES))
        .maxTcpConnections(Math.min(limits.connections(), memory.maxConnections()))
        // Helidon's stream sockets have no write buffer, which saves 8 KB for every long poll. They
        // aren't used for TLS, because closing an SSLSocket waits for a write that has stalled.
        .useNio(options.tls() != null)
        // StallWatch limits reads instead. A long poll's connection is silent for a long time.
        .connectionOptions(
            SocketOptions.builder().tcpNoDelay(true).readTimeout(Duration.ZERO).build())
        .idleConnectionTimeout(limits.idleTimeout())
        .idleConnectionPeriod(limits.idleTimeout().dividedBy(4))
        .shutdownGracePeriod(limits.stopTimeout())
        .errorHandling(it -> it.includeEntity(true))
        .directHandlers(directHandlers(handler, limits))
        .routing(HttpRouting.builder().any(handler))
        .build();
  }

  private static Tls tls(WebOptions.@Nullable Tls options) {
    if (options == null) {
      return Tls.builder().enabled(false).build();
    }
    TlsClientAuth clients =
        switch (options.clients()) {
          case OFF -> options.nodes() ? TlsClientAuth.OPTIONAL : TlsClientAuth.NONE;
          case OPTIONAL -> TlsClientAuth.OPTIONAL;
          case REQUIRED -> TlsClientAuth.REQUIRED;
        };
    return Tls.builder().sslContext(options.context()).clientAuth(clients).build();
  }

  private static Http1Config http1(WebOptions.Limits limits) {
    return Http1Config.builder()
        .maxPrologueLength(MAX_REQUEST_LINE_BYTES)
        .maxHeadersSize(limits.headerBytes())
        // QueryParameters validates the query instead, and names the invalid parameter.
        .validatePrologue(false)
        .build();
  }

  private static DirectHandlers directHandlers(RequestHandler handler, WebOptions.Limits limits) {
    DirectHandlers.Builder handlers = DirectHandlers.builder();
    for (EventType event : EventType.values()) {
      handlers.addHandler(
          event,
          (request, type, status, headers, message) ->
              refused(handler, status, detail(status, message, limits)));
    }
    return handlers.build();
  }

  /// Builds the response to a request that Helidon rejects before routing.
  private static DirectHandler.TransportResponse refused(
      RequestHandler handler, Status status, String detail) {
    ApiResponse apiResponse = ProblemWriter.transport(status, detail);
    handler.meters().decided(apiResponse);
    var response = DirectHandler.TransportResponse.builder().status(apiResponse.status());
    handler.common().forEach(response::header);
    return response
        .header(apiResponse.type())
        .keepAlive(false)
        .entity(apiResponse.body().toBytes())
        .build();
  }

  /// Describes the error and names the exceeded limit, which Helidon's own messages omit.
  private static String detail(Status status, @Nullable String message, WebOptions.Limits limits) {
    return switch (status.code()) {
      case 400 -> "the request is not valid HTTP/1.1: " + fault(String.valueOf(message), limits);
      case 413 -> "the request body exceeds the maximum size";
      case 414 ->
          "the request line is longer than the limit of " + MAX_REQUEST_LINE_BYTES + " bytes";
      case 501 -> "Transfer-Encoding must be chunked; no other encoding is supported";
      case 505 ->
          "only HTTP/1.1 and HTTP/1.0 are supported; with HTTP/1.0, send Content-Length instead of Transfer-Encoding";
      default -> status.reasonPhrase();
    };
  }

  private static String fault(String message, WebOptions.Limits limits) {
    if (message.startsWith("Header size exceeded")) {
      return "its headers are larger than the limit of " + limits.headerBytes() + " bytes";
    }
    // Helidon withholds the details only for errors in the request line.
    return message.contains("see server log")
        ? "the request line must consist of a method, a percent-encoded path and HTTP/1.1"
        : message;
  }
}
