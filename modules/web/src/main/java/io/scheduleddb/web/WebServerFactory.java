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
import io.scheduleddb.web.connection.ConnectionSelector;
import io.scheduleddb.web.connection.StallWatch;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ProblemWriter;
import io.scheduleddb.web.http.RequestHandler;
import io.scheduleddb.web.http.UndecodedBodies;
import org.jspecify.annotations.Nullable;

/// The settings of Helidon's server.
///
/// Nothing is discovered: no content encoding, access log, tracing or protocol besides HTTP/1.1
/// gets in because a jar happens to be there. A request body above the limit is still read up to
/// the limit of a batch and eight times more, so that its sender sees the reply instead of a reset.
final class WebServerFactory {
  /// Longest first line of a request. RFC 9110, 4.1, wants addresses of 8000 bytes to work;
  /// Helidon's default is half of that, too little for a list by many labels.
  private static final int FIRST_LINE_BYTES = 8192;

  /// Messages between nodes may always have 8 MB, and what goes with them.
  private static final long MESSAGE_BYTES = 9 << 20;

  private WebServerFactory() {}

  static WebServer server(
      WebOptions options, RequestHandler handler, StallWatch stalls, ConnectionDrain drain) {
    WebOptions.Limits limits = options.limits();
    return WebServer.builder()
        .tls(tls(options.tls()))
        .host(options.host())
        .port(options.port())
        .shutdownHook(false)
        .featuresDiscoverServices(false)
        .protocolsDiscoverServices(false)
        .addConnectionSelector(new ConnectionSelector(http1(limits), stalls, drain))
        .contentEncoding(new UndecodedBodies())
        .maxPayloadSize(Math.max(handler.bodies().batch() + 8L * limits.bodyBytes(), MESSAGE_BYTES))
        .maxTcpConnections(limits.connections())
        .connectionOptions(SocketOptions.builder().tcpNoDelay(true).build())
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
        .maxPrologueLength(FIRST_LINE_BYTES)
        .maxHeadersSize(limits.headerBytes())
        // Query reads it, and names the parameter that is wrong.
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

  /// The reply to what the server refuses before it gets to the routing.
  private static DirectHandler.TransportResponse refused(
      RequestHandler handler, Status status, String detail) {
    ApiResponse answer = ProblemWriter.transport(status, detail);
    handler.meters().decided(answer);
    var response = DirectHandler.TransportResponse.builder().status(answer.status());
    handler.common().forEach(response::header);
    return response.header(answer.type()).keepAlive(false).entity(answer.body().toBytes()).build();
  }

  /// Says what is wrong, and names the limits, which the server doesn't.
  private static String detail(Status status, @Nullable String message, WebOptions.Limits limits) {
    return switch (status.code()) {
      case 400 -> "this is not valid HTTP/1.1: " + fault(String.valueOf(message), limits);
      case 413 -> "the body is larger than any that is taken";
      case 414 -> "the first line is longer than the limit of " + FIRST_LINE_BYTES + " bytes";
      case 501 -> "Transfer-Encoding must be chunked, and nothing besides";
      case 505 ->
          "HTTP/1.1 is spoken here, and HTTP/1.0 without Transfer-Encoding: send Content-Length";
      default -> status.reasonPhrase();
    };
  }

  private static String fault(String message, WebOptions.Limits limits) {
    if (message.startsWith("Header size exceeded")) {
      return "its headers are larger than the limit of " + limits.headerBytes() + " bytes";
    }
    // What the server keeps to itself is about the first line.
    return message.contains("see server log")
        ? "its first line must be a method, an address with %XX for special characters, and HTTP/1.1"
        : message;
  }
}
